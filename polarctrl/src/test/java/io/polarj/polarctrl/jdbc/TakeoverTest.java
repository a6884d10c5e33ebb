package io.polarj.polarctrl.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several instances on one database. Each has an account, so that a test can cut one off. */
@Tag("slow")
final class TakeoverTest {
  private static final StoredNode NODE = new StoredNode(1, new Address("h", 1), "r");

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
  @AutoClose private Connection admin;

  private final class Instance implements StoreCandidate {
    private final String name;
    private final CompletableFuture<JdbcCtrlStore> store;
    private volatile boolean isolated;
    private volatile String owner = "";

    Instance(String name) throws SQLException {
      this.name = name;
      execute("CREATE USER " + name + " PASSWORD 'p' ADMIN");
      String login = url + ";USER=" + name + ";PASSWORD=p";
      store =
          CompletableFuture.supplyAsync(
              () -> JdbcCtrlStore.await(login, 1, this),
              work -> Thread.ofPlatform().daemon().start(work));
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public boolean isolated() {
      return isolated;
    }

    @Override
    public void ownerSeen(String seen) {
      owner = seen;
    }

    JdbcCtrlStore active() {
      await(() -> store.isDone() && store.join().current());
      return store.join();
    }
  }

  @BeforeEach
  void createDatabase() throws SQLException {
    admin = DriverManager.getConnection(url);
  }

  @Test
  void aStandbyNamesTheOwnerAndSucceedsItAfterAStop() throws SQLException {
    Instance standby;
    try (JdbcCtrlStore first = new Instance("a").active()) {
      first.saveNode(NODE);
      standby = new Instance("b");
      await(() -> standby.owner.equals("a"));
    }
    try (JdbcCtrlStore second = standby.active()) {
      assertThat(second.load().nodes()).containsExactly(NODE);
    }
  }

  @Test
  void anOwnerWithoutItsDatabaseStopsServingBeforeItsSuccessorStarts() throws SQLException {
    try (JdbcCtrlStore first = new Instance("a").active()) {
      cutOff("A");
      try (JdbcCtrlStore second = new Instance("b").store.join()) {
        assertThat(first.successor()).as("it cannot have read the row").isNull();
        assertThat(first.current()).isFalse();
        second.saveNode(NODE);
      }
    }
  }

  @Test
  void anIsolatedOwnerIsReplacedAlthoughItAnswers() throws SQLException {
    Instance owner = new Instance("a");
    try (JdbcCtrlStore first = owner.active()) {
      Instance standby = new Instance("b");
      owner.isolated = true;
      try (JdbcCtrlStore _ = standby.store.join()) {
        assertThat(first.current()).isFalse();
        assertThatThrownBy(() -> first.saveNode(NODE)).hasMessageContaining("taken over by b");
      }
    }
  }

  @Test
  void aWrongAccountOrClusterIsRefusedButAnAbsentServerIsNot() throws IOException {
    JdbcCtrlStore.open(url, 1).close();
    JdbcCtrlStore.checkAccess(url, 1);
    JdbcCtrlStore.checkAccess("jdbc:postgresql://127.0.0.1:" + closedPort() + "/absent", 1);
    assertThatThrownBy(() -> JdbcCtrlStore.checkAccess(url, 2)).hasMessageContaining("cluster 1");
    assertThatThrownBy(() -> JdbcCtrlStore.checkAccess(url + ";USER=x;PASSWORD=secret", 1))
        .isInstanceOf(StoreException.class)
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> JdbcCtrlStore.checkAccess("jdbc:none:db", 1))
        .hasMessageContaining("No suitable driver");
  }

  /** Takes the account's rights away, which fails every statement of its open connections. */
  private void cutOff(String user) throws SQLException {
    execute("ALTER USER " + user + " ADMIN FALSE");
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = admin.createStatement()) {
      statement.execute(sql);
    }
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
