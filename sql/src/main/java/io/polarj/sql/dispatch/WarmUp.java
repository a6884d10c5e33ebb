package io.polarj.sql.dispatch;

import io.polarj.engine.api.Engine;
import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionRegistry;
import io.polarj.sql.session.SessionServices;
import io.polarj.sql.session.result.RowSink;
import java.util.List;

/** Runs typical statements on a scratch engine, to load and initialize the code that they need. */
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

  private WarmUp() {}

  /** The engine must be empty and writable. */
  public static void run(Engine scratch) {
    Session session =
        new Session(
            1,
            new SessionServices(
                scratch, new GlobalVariables(), new SessionRegistry(), SystemClock.INSTANCE, 0),
            false);
    session.security().logInAsSystem();
    try {
      StatementExecutor runner =
          new StatementExecutor(new SqlEngine(scratch, ServerInfo.NONE), session);
      STATEMENTS.forEach(sql -> runner.execute(sql, (RowSink) _ -> {}));
    } finally {
      session.close();
    }
  }
}
