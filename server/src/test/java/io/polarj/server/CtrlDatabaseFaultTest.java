package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredNode;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PolarCtrl on a PostgreSQL server that becomes read-only or stops committing. */
@Tag("system")
@Tag("nightly")
final class CtrlDatabaseFaultTest {
  private static final String HOST = "127.0.0.1";
  private static final StoredNode NODE = new StoredNode(1, new Address("h", 1), "r");

  @TempDir Path root;
  private PostgresServer first;
  private PostgresServer second;

  private record Candidate(String name, boolean isolated) implements StoreCandidate {
    @Override
    public void ownerSeen(String owner) {}
  }

  @BeforeEach
  void start() throws Exception {
    first = new PostgresServer(root.resolve("first"), HOST, TestPorts.freeBase(), null);
  }

  @AfterEach
  void stop() throws Exception {
    first.stop();
    if (second != null) {
      second.stop();
    }
  }

  @Test
  void aPrimaryIsAppointedAfterASwitchoverAndStatusShowsTheOutage() throws Exception {
    second = new PostgresServer(root.resolve("second"), HOST, TestPorts.freeBase(), first);
    Path data = Files.createDirectory(root.resolve("data"));
    Files.writeString(
        data.resolve(Settings.FILE),
        "ctrl.database = jdbc:postgresql://%s,%s/postgres?user=polarj\n"
            .formatted(first.address(), second.address()));
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data, 1)) {
      first.set("default_transaction_read_only", "on");
      until(() -> status(data).contains("cannot write to its database"));
      String written = value(first, "SELECT pg_current_wal_lsn()");
      until(() ->
          value(second, "SELECT (pg_last_wal_replay_lsn() >= '" + written + "')::int").equals("1"));
      second.promote();

      until(() -> !status(data).contains("cannot write"));
      Tool.run("switchover", "--data", data.toString()).done();
    }
  }

  @Test
  void anOwnerThatCannotWriteLosesItsLeaseAndGivesUpAtItsNextSave() throws Exception {
    try (JdbcCtrlStore store = own()) {
      until(store::current);
      first.set("default_transaction_read_only", "on");
      until(() -> !store.current());

      assertThatThrownBy(() -> store.saveNode(NODE)).isInstanceOf(StoreException.class);
      assertThat(store.ended()).isTrue();
    }
  }

  @Test
  void blockedCommitsLeaveNoWaitingSessions() throws Exception {
    String waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
    try (JdbcCtrlStore store = own()) {
      first.set("synchronous_standby_names", "absent");
      until(() -> store.failure().isPresent());
      assertThatThrownBy(() -> store.saveNode(NODE)).isInstanceOf(StoreException.class);
    }
    assertThatThrownBy(this::own).hasMessageContaining("lock timeout");
    until(() -> value(first, waiting).equals("0"));

    first.set("synchronous_standby_names", "");
    until(() ->
        value(first, "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
            .equals("0"));
    try (JdbcCtrlStore store = own()) {
      store.saveNode(NODE);
      assertThat(store.load().nodes()).containsExactly(NODE);
    }
  }

  private JdbcCtrlStore own() {
    return JdbcCtrlStore.await(first.url("postgres"), 1, new Candidate("a", false));
  }

  private static String status(Path data) {
    return Tool.run("status", "--data", data.toString()).out();
  }

  private static String value(PostgresServer server, String query) throws SQLException {
    try (SqlSession sql = SqlSession.open(server.url("postgres"))) {
      return sql.run(query);
    }
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition);
  }
}
