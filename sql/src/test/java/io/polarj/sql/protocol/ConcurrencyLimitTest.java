package io.polarj.sql.protocol;

import static io.polarj.sql.protocol.StatementRulesTest.call;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue of a statement rule, and the times that the digest table reports. */
@NullMarked
@Tag("slow")
final class ConcurrencyLimitTest {
  private static final int LIMIT_REACHED = 1226;
  private static final String LOCKING = "SELECT v FROM t WHERE id = %d FOR UPDATE";

  private final ServerFixture server;
  private final SqlClient root;
  private final SqlClient blocker;
  private final List<SqlClient> clients = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  ConcurrencyLimitTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    root = client();
    blocker = client();
    root.run(
        "CREATE TABLE t (id INT PRIMARY KEY, v INT)",
        "INSERT t VALUES (1, 0), (2, 0), (3, 0)",
        call("limit_concurrency", LOCKING.formatted(1), 1, 2));
    blocker.run("BEGIN", "UPDATE t SET v = 1 WHERE id = 1");
  }

  @AfterEach
  void stop() throws SQLException {
    try (server;
        threads) {
      for (SqlClient client : clients) {
        client.close();
      }
    }
  }

  private SqlClient client() throws SQLException {
    clients.add(new SqlClient(server.port, "root"));
    clients.getLast().run("SET innodb_lock_wait_timeout = 600");
    return clients.getLast();
  }

  private Future<Integer> start(SqlClient client, String sql) {
    return threads.submit(() -> client.error(sql));
  }

  private void awaitRule(int running, int queued) throws SQLException {
    root.await(
        "SELECT 1 FROM information_schema.POLARJ_STATEMENT_RULES WHERE RUNNING = %d AND QUEUED = %d"
            .formatted(running, queued));
  }

  private void awaitRowLockWait() throws SQLException {
    root.await("SELECT 1 FROM performance_schema.data_lock_waits");
  }

  /** Starts the execution that has the only turn until {@link #blocker} ends its transaction. */
  private Future<Integer> occupy() throws SQLException {
    Future<Integer> running = start(client(), LOCKING.formatted(1));
    awaitRowLockWait();
    return running;
  }

  private Future<Integer> enqueue(SqlClient client, int place) throws SQLException {
    Future<Integer> queued = start(client, LOCKING.formatted(2));
    awaitRule(1, place);
    return queued;
  }

  @Test
  void queueIsBoundedAndServedInOrder() throws Exception {
    Future<Integer> running = occupy();
    SqlClient early = client();
    early.run("BEGIN");
    Future<Integer> first = enqueue(early, 1);
    Future<Integer> second = enqueue(client(), 2);
    assertThat(client().error(LOCKING.formatted(3))).isEqualTo(LIMIT_REACHED);
    assertThat(root.rows("SHOW PROCESSLIST").toString()).contains("Waiting for a statement rule");

    blocker.run("COMMIT");
    assertThat(List.of(running.get(), first.get())).containsOnly(0);
    awaitRowLockWait();
    early.run("COMMIT");
    assertThat(second.get()).isZero();
    awaitRule(0, 0);
    assertThat(times(LOCKING, "ROW_LOCK_SECONDS > 0, QUEUE_SECONDS > 0, COMMIT_SECONDS > 0"))
        .isEqualTo("1 1 0");
  }

  @Test
  void statementOfAClientThatHasGoneLeavesTheQueue() throws Exception {
    Future<Integer> running = occupy();
    SqlClient leaving = client();
    String id = leaving.row("SELECT CONNECTION_ID()");
    leaving.disconnectAfter(200);
    assertThat(leaving.error(LOCKING.formatted(2))).isNotZero();
    root.await(
        "SELECT COUNT(*) n FROM information_schema.PROCESSLIST WHERE ID = %s HAVING n = 0"
            .formatted(id));
    awaitRule(1, 0);
    blocker.run("COMMIT");
    assertThat(running.get()).isZero();
  }

  @Test
  void statementThatQueuesBehindItsOwnWaiterIsAdmitted() throws Exception {
    Future<Integer> running = occupy();
    assertThat(blocker.error(LOCKING.formatted(2))).isZero();
    blocker.run("COMMIT");
    assertThat(running.get()).isZero();
  }

  @Test
  void queuedStatementIsAdmittedWhenTheRunningOneNeedsItsLock() throws Exception {
    root.run(
        "CREATE PROCEDURE p(a INT, b INT) BEGIN"
            + " UPDATE t SET v = 5 WHERE id = a; UPDATE t SET v = 5 WHERE id = b; END",
        call("limit_concurrency", "CALL p(1, 2)", 1));
    SqlClient holder = client();
    holder.run("BEGIN", "UPDATE t SET v = 1 WHERE id = 2");
    Future<Integer> running = start(client(), "CALL p(1, 2)");
    awaitRowLockWait();
    Future<Integer> queued = start(holder, "CALL p(3, 3)");
    awaitRule(1, 1);

    blocker.run("COMMIT");
    assertThat(queued.get()).isZero();
    holder.run("COMMIT");
    assertThat(running.get()).isZero();
  }

  @Test
  void killAndTimeLimitsEndTheWait() throws Exception {
    Future<Integer> running = occupy();
    SqlClient client = client();
    String id = client.row("SELECT CONNECTION_ID()");
    client.run("BEGIN", "UPDATE t SET v = 9 WHERE id = 3");
    Future<Integer> queued = enqueue(client, 1);
    root.run("KILL QUERY " + id);
    assertThat(queued.get()).isEqualTo(1317);

    String sql = LOCKING.formatted(2);
    assertThat(client.error(sql.replace("SELECT", "SELECT /*+ MAX_EXECUTION_TIME(20) */")))
        .isEqualTo(3024);
    client.run("SET innodb_lock_wait_timeout = 1");
    assertThat(client.error(sql)).isEqualTo(LIMIT_REACHED);
    assertThat(client.row("SELECT v FROM t WHERE id = 3")).isEqualTo("9");
    awaitRule(1, 0);
    blocker.run("COMMIT");
    assertThat(running.get()).isZero();
    awaitRule(0, 0);
  }

  @Test
  void changeOfTheRuleReachesItsQueue() throws Exception {
    Future<Integer> running = occupy();
    String sql = LOCKING.formatted(1);
    Future<Integer> queued = enqueue(client(), 1);
    root.run(call("refuse", sql));
    assertThat(queued.get()).isEqualTo(1227);

    root.run(call("allow", sql));
    queued = enqueue(client(), 1);
    root.run(call("drop_rule", sql));
    assertThat(queued.get()).isZero();
    blocker.run("COMMIT");
    assertThat(running.get()).isZero();
  }

  @Test
  void recursiveCallUsesItsCallersTurn() throws SQLException {
    root.run(
        "SET max_sp_recursion_depth = 5",
        "CREATE PROCEDURE r(n INT) IF n > 0 THEN CALL r(0); END IF",
        call("limit_concurrency", "CALL r(1)", 1, 0));
    assertThat(root.error("CALL r(1)")).isZero();
  }

  @Test
  void limitHoldsUnderContention() throws Exception {
    String sql = "SELECT GET_LOCK('only', 0) + SLEEP(0.001), RELEASE_LOCK('only')";
    root.run(call("limit_concurrency", sql, 1));
    List<Future<Set<String>>> results = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      SqlClient client = client();
      results.add(
          threads.submit(() -> {
            Set<String> rows = new HashSet<>();
            for (int round = 0; round < 25; round++) {
              rows.add(client.row(sql));
            }
            return rows;
          }));
    }
    for (Future<Set<String>> result : results) {
      assertThat(result.get()).containsExactly("1 1");
    }
  }

  private String times(String sql, String columns) throws SQLException {
    return root.row(
        "SELECT %s FROM performance_schema.polarj_statement_times WHERE DIGEST = STATEMENT_DIGEST('%s')"
            .formatted(columns, sql.replace("%d", "1")));
  }

  @Test
  void eachWaitIsChargedToItsStatement() throws Exception {
    String waits = "ROW_LOCK_SECONDS > 0, METADATA_LOCK_SECONDS > 0, COMMIT_SECONDS > 0";
    Future<Integer> ddl = start(client(), "TRUNCATE t");
    root.await("SELECT 1 FROM performance_schema.metadata_locks WHERE LOCK_STATUS = 'PENDING'");
    blocker.run("COMMIT");
    assertThat(ddl.get()).isZero();
    assertThat(times("TRUNCATE t", "METADATA_LOCK_SECONDS > 0")).isEqualTo("1");
    assertThat(times("COMMIT", waits)).isEqualTo("0 0 1");
    assertThat(times("UPDATE t SET v = 1 WHERE id = 1", waits)).isEqualTo("0 0 0");

    root.run("DO SLEEP(0)", "DO SLEEP(0.5)", "DO BENCHMARK(20000, SHA2(RAND(), 512))");
    assertThat(times("DO SLEEP(1)", "CPU_SECONDS < TOTAL_SECONDS - 0.25")).isEqualTo("1");
    assertThat(times("DO BENCHMARK(1, SHA2(RAND(), 1))", "CPU_SECONDS > 0.001")).isEqualTo("1");
  }

  @Test
  void scanOfMoreThanTheBufferPoolIsChargedPageReads() throws SQLException {
    String scan = "SELECT SUM(CRC32(text)) FROM wide";
    root.run(
        "CREATE TABLE wide (id INT PRIMARY KEY, text LONGTEXT)",
        "INSERT wide WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 36)"
            + " SELECT i, REPEAT('x', 1000000) FROM n",
        scan);
    assertThat(times(scan, "PAGE_READ_SECONDS > 0")).isEqualTo("1");
    assertThat(times("BEGIN", "PAGE_READ_SECONDS")).matches("0(\\.0)?");
  }
}
