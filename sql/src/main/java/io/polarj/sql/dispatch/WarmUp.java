package io.polarj.sql.dispatch;

import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import io.polarj.sql.session.result.RowSink;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Runs typical statements on a scratch engine, to load and compile the code that they need. */
public final class WarmUp {
  private static final List<String> STATEMENTS =
      List.of(
          "SET NAMES utf8mb4, sql_mode = CONCAT(@@sql_mode, ',STRICT_TRANS_TABLES')",
          "SELECT @@read_only, @@transaction_isolation",
          "CREATE DATABASE d",
          "USE d",
          "CREATE TABLE t (id INT PRIMARY KEY AUTO_INCREMENT, k BIGINT, c VARCHAR(20), KEY (k))",
          "BEGIN",
          "INSERT INTO t (k, c) VALUES (1, 'a'), (2, 'b')",
          "INSERT INTO t VALUES (1, 1, 'a') ON DUPLICATE KEY UPDATE c = CONCAT(c, 'b')",
          "SELECT c FROM t WHERE id = 1 FOR UPDATE",
          "UPDATE t SET k = k + 1 WHERE id = 1",
          "SELECT c, SUM(k) FROM t WHERE id BETWEEN 1 AND 9 GROUP BY c ORDER BY c",
          "COMMIT",
          "BEGIN",
          "DELETE FROM t WHERE id = 2",
          "ROLLBACK");

  private static final long FIRST_FREE_ID = 3;
  private static final RowSink DISCARD = _ -> {};

  private WarmUp() {}

  /**
   * Ends with transactions, while {@code wantsMore} accepts their number so far, and returns that
   * number. The engine must be empty and writable.
   */
  public static int run(SqlEngine engine, IntPredicate wantsMore) {
    SessionServices services =
        new SessionServices(
            engine.engine(), new GlobalVariables(), new SessionRegistry(), SystemClock.INSTANCE, 0);
    inSession(services, engine, runner -> STATEMENTS.forEach(sql -> runner.execute(sql, DISCARD)));
    int done = 0;
    while (wantsMore.test(done)) {
      long id = FIRST_FREE_ID + done++;
      inSession(services, engine, runner -> commitTransaction(runner, id));
    }
    return done;
  }

  /** A successor begins without plans, so these statements must not find theirs in the cache. */
  private static void commitTransaction(StatementExecutor runner, long id) {
    String table = "t /* " + id + " */";
    runner.execute("USE d", DISCARD);
    runPrepared(runner, "BEGIN");
    runPrepared(runner, "INSERT INTO " + table + " (id, k, c) VALUES (?, ?, ?)", id, id, "a");
    runPrepared(runner, "SELECT k, c FROM " + table + " WHERE id = ? FOR UPDATE", id);
    runPrepared(runner, "UPDATE " + table + " SET k = k + 1, c = ? WHERE id = ?", "b", id);
    runPrepared(runner, "DELETE FROM " + table + " WHERE id = ?", id - 1);
    runPrepared(runner, "COMMIT");
  }

  private static void runPrepared(StatementExecutor runner, String sql, Object... parameters) {
    runner.execute(runner.prepare(sql), parameters, DISCARD);
  }

  private static void inSession(
      SessionServices services, SqlEngine engine, Consumer<StatementExecutor> work) {
    Session session = new Session(1, services, false);
    session.security().logInAsSystem();
    try {
      work.accept(new StatementExecutor(engine, session));
    } finally {
      session.close();
    }
  }
}
