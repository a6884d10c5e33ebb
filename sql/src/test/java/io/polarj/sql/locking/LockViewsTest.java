package io.polarj.sql.locking;

import static io.polarj.sql.locking.ScenarioRunner.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockViewsTest {
  private static final String BLOCKED = "UPDATE t SET v = 2 WHERE id = 1";

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private ServerFixture server;
  private Connection holder;
  private Connection waiter;
  private Connection monitor;
  private String holderId;
  private String waiterId;
  private Future<?> blocked;

  @BeforeEach
  void blockOneSessionOnAnother(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    String url = "jdbc:mysql://127.0.0.1:" + server.port() + "/test?user=root";
    holder = DriverManager.getConnection(url);
    waiter = DriverManager.getConnection(url);
    monitor = DriverManager.getConnection(url);
    holderId = rows(holder, "SELECT CONNECTION_ID()").getFirst().getFirst();
    waiterId = rows(waiter, "SELECT CONNECTION_ID()").getFirst().getFirst();
    rows(holder, "CREATE TABLE t (id INT PRIMARY KEY, v INT)");
    rows(holder, "INSERT INTO t VALUES (1, 0), (2, 0)");
    rows(holder, "BEGIN");
    rows(holder, "SELECT * FROM t WHERE id = 1 FOR SHARE");
    rows(waiter, "BEGIN");
    rows(waiter, "UPDATE t SET v = 2 WHERE id = 2");
    blocked = threads.submit(() -> rows(waiter, BLOCKED));
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !rows(monitor, "SELECT * FROM sys.innodb_lock_waits").isEmpty());
  }

  @AfterEach
  void stop() throws SQLException {
    holder.close();
    threads.close();
    waiter.close();
    monitor.close();
    server.close();
  }

  @Test
  void tablesShowWhoBlocksWhomAndHowToEndTheWait() throws Exception {
    assertThat(
            rows(
                monitor,
                """
                SELECT w.trx_mysql_thread_id, w.trx_state, w.trx_query, w.trx_rows_modified,
                       b.trx_mysql_thread_id, b.trx_state, b.trx_rows_locked, l.LOCK_MODE, l.LOCK_DATA
                FROM performance_schema.data_lock_waits e
                JOIN information_schema.innodb_trx w
                  ON w.trx_requested_lock_id = e.REQUESTING_ENGINE_LOCK_ID
                JOIN information_schema.innodb_trx b ON b.trx_id = e.BLOCKING_ENGINE_TRANSACTION_ID
                JOIN performance_schema.data_locks l ON l.ENGINE_LOCK_ID = e.BLOCKING_ENGINE_LOCK_ID
                """))
        .containsExactly(
            List.of(
                waiterId,
                "LOCK WAIT",
                BLOCKED,
                "1",
                holderId,
                "RUNNING",
                "1",
                "S,REC_NOT_GAP",
                "1"));
    assertThat(
            rows(
                monitor,
                "SELECT locked_table, waiting_pid, sql_kill_blocking_connection FROM sys.innodb_lock_waits"))
        .containsExactly(List.of("`test`.`t`", waiterId, "KILL " + holderId));

    rows(monitor, "KILL " + holderId);
    blocked.get(1, TimeUnit.MINUTES);
    rows(waiter, "COMMIT");
    assertThat(rows(monitor, "SELECT * FROM information_schema.INNODB_TRX")).isEmpty();
  }

  @Test
  void engineStatusKeepsTheLatestDeadlock() throws Exception {
    assertThat(engineStatus()).contains(BLOCKED).doesNotContain("DEADLOCK");
    assertThatThrownBy(() -> rows(holder, "DELETE FROM t WHERE id = 2"))
        .hasMessageContaining("Deadlock");
    blocked.get(1, TimeUnit.MINUTES);
    rows(waiter, "COMMIT");
    assertThat(engineStatus())
        .containsSubsequence(
            "LATEST DETECTED DEADLOCK",
            "thread id " + holderId,
            "DELETE FROM t WHERE id = 2",
            "index PRIMARY of table `test`.`t` lock_mode X,REC_NOT_GAP key (2)",
            BLOCKED,
            "lock_mode S,REC_NOT_GAP",
            "WE ROLL BACK TRANSACTION (1)");
  }

  private String engineStatus() throws SQLException {
    return rows(monitor, "SHOW ENGINE INNODB STATUS").getFirst().get(2);
  }
}
