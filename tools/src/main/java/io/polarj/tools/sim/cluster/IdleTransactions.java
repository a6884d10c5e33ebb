package io.polarj.tools.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.tools.history.ClientThreads.Operation;
import io.polarj.tools.history.SqlPort;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * A client that pauses inside its transactions, and a rival that waits for its locks. A transaction
 * that continues after the pause must still have its changes, locks, savepoint and snapshot (P3). A
 * violation ends the client's thread, and with it the run.
 */
@NullMarked
final class IdleTransactions {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(2);
  private static final String SNAPSHOT = "SELECT SUM(n) FROM trial.counter";
  private static final String LOCKED = "SELECT SUM(n) FROM %s WHERE id >= 10 FOR UPDATE";

  private final String table;
  private final boolean mayFail;
  private final RandomStream random;
  private int carried;

  /** Creates the table. {@code mayFail}: whether the run has faults other than switchovers. */
  IdleTransactions(SqlPort port, String engine, boolean mayFail, RandomStream random) {
    this.mayFail = mayFail;
    this.random = random;
    table = "trial.idle_" + engine;
    port.execute(
        "CREATE TABLE IF NOT EXISTS "
            + table
            + " (id INT PRIMARY KEY, n BIGINT) ENGINE = "
            + engine);
    port.execute("INSERT IGNORE INTO " + table + " VALUES (1, 0), (2, 0), (10, 0)");
  }

  /** The number of transactions that have committed on another node than they began on. */
  int carried() {
    return carried;
  }

  Operation holder(Statement statement) {
    return checked(() -> {
      statement.execute("BEGIN");
      long node = number(statement, "SELECT @@server_id");
      long snapshot = number(statement, SNAPSHOT);
      long locked = number(statement, LOCKED);
      int amount = random.nextInt(3); // With 0, the transaction only locks.
      add(statement, 1, amount);
      statement.execute("SAVEPOINT s");
      add(statement, 1, amount);
      LockSupport.parkNanos(random.nextLong(MAX_PAUSE.toNanos()));
      statement.execute("ROLLBACK TO s");
      add(statement, 2, -amount);
      require("the locked rows", number(statement, LOCKED), locked);
      require("the snapshot", number(statement, SNAPSHOT), snapshot);
      require("the balance", number(statement, "SELECT SUM(n) FROM %s WHERE id < 3 FOR SHARE"), 0);
      boolean moved = number(statement, "SELECT @@server_id") != node;
      statement.execute("COMMIT");
      carried += moved ? 1 : 0;
    });
  }

  /** Changes a locked row, or inserts into a locked gap. */
  Operation rival(Statement statement) {
    return checked(() ->
        statement.execute(
            "INSERT INTO %s VALUES (%d, 1) ON DUPLICATE KEY UPDATE n = n + 1"
                .formatted(table, 10 + random.nextInt(100))));
  }

  private Operation checked(Operation operation) {
    return () -> {
      try {
        operation.run();
      } catch (SQLException e) {
        if (mayFail) {
          throw e;
        }
        throw new AssertionError("a switchover has failed a transaction on " + table + ": " + e, e);
      }
    };
  }

  private void add(Statement statement, int id, int amount) throws SQLException {
    statement.execute("UPDATE %s SET n = n + %d WHERE id = %d".formatted(table, amount, id));
  }

  private long number(Statement statement, String query) throws SQLException {
    try (ResultSet row = statement.executeQuery(query.replace("%s", table))) {
      row.next();
      return row.getLong(1);
    }
  }

  private void require(String what, long actual, long expected) {
    if (actual != expected) {
      throw new AssertionError(
          "%s of a transaction on %s: %d instead of %d".formatted(what, table, actual, expected));
    }
  }
}
