package io.polarj.polarctrl.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.StoreException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract on the installed MariaDB. Skipped, with a message, if there is none. */
@Tag("heavy")
@Tag("nightly")
final class MariadbCtrlStoreTest extends JdbcCtrlStoreContract {
  @TempDir static Path directory;
  private static MariadbServer server;

  @BeforeAll
  static void start() throws Exception {
    String missing = MariadbServer.missing();
    assumeTrue(
        missing == null,
        missing
            + " is not installed: PolarCtrl's store is NOT tested on MariaDB"
            + " (Debian: apt-get install mariadb-server-core mariadb-client-core)");
    server = MariadbServer.make(directory);
  }

  @AfterAll
  static void stop() throws InterruptedException {
    if (server != null) {
      server.close();
    }
  }

  @Override
  String emptyDatabase() throws SQLException {
    return server.emptyDatabase("polarctrl");
  }

  @Test
  void anIdleStoreDoesNotBlockASchemaMigration() throws Exception {
    try (JdbcCtrlStore vanished = JdbcCtrlStore.open(url, 1);
        Connection newer = DriverManager.getConnection(url);
        Statement statement = newer.createStatement()) {
      vanished.load();
      statement.execute("SET lock_wait_timeout = 5");
      statement.execute("ALTER TABLE volume ADD COLUMN more INT DEFAULT 0 NOT NULL");
      assertThat(statement.execute("SELECT more FROM volume")).isTrue();
    }
  }

  @Test
  void aReadOnlyServerIsReportedUntilItTakesWritesAgain() throws Exception {
    VolumeInfo volume = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 41, "w");
    try (Connection admin = DriverManager.getConnection(url);
        Statement statement = admin.createStatement()) {
      statement.execute("CREATE OR REPLACE USER ctrl@'127.0.0.1'");
      statement.execute("GRANT ALL ON polarctrl.* TO ctrl@'127.0.0.1'");
      try (JdbcCtrlStore store = JdbcCtrlStore.open(url.replace("user=root", "user=ctrl"), 1)) {
        statement.execute("SET GLOBAL read_only = ON");
        await().atMost(Duration.ofMinutes(1)).until(() -> store.failure().isPresent());
        assertThatThrownBy(() -> store.saveVolume(volume)).hasMessageContaining("read-only");

        statement.execute("SET GLOBAL read_only = OFF");
        store.saveVolume(volume);
        await().atMost(Duration.ofMinutes(1)).until(() -> store.failure().isEmpty());
      }
    }
  }

  @Test
  void aBlockedSaveEndsWithALockTimeoutOnTheServer() throws Exception {
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1);
        Connection admin = DriverManager.getConnection(url);
        Statement statement = admin.createStatement()) {
      statement.execute("FLUSH TABLES WITH READ LOCK");
      assertThatThrownBy(() -> store.saveVolume(new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 41, "w")))
          .hasMessageContaining("Lock wait timeout");
    }
  }

  @Test
  void errorsDoNotRevealThePassword() {
    String wrong = url.replace("user=root", "user=nobody&password=secret");
    assertThatThrownBy(() -> JdbcCtrlStore.open(wrong, 1))
        .hasMessageContaining("Access denied")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> JdbcCtrlStore.open("jdbc:none://h/db?password=secret", 1))
        .hasMessage("cannot open PolarCtrl's database jdbc:none://h/db: No suitable driver");
  }

  @Test
  void theStoreReconnectsAfterTheServerWasKilled() throws Exception {
    VolumeInfo before = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 41, "w");
    VolumeInfo after = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 42, "w");
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      store.saveVolume(before);
      server.kill();
      assertThatThrownBy(() -> store.saveVolume(after)).isInstanceOf(StoreException.class);
      server.start();
      assertThat(store.load().volumes()).containsExactly(before);
      store.saveVolume(after);
      assertThat(store.load().volumes()).containsExactly(after);
    }
  }
}
