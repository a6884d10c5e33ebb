package io.polarj.verify.workload;

import io.polarj.sql.error.SqlError;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.workload.ClientThreads.Operation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * A row that one client increments through a proxy, with autocommit and in transactions in turn.
 */
@NullMarked
final class ProxyCounter {
  private final String row;
  private final CounterChecker checker;

  // Confined to the client's thread.
  private long connection;
  private boolean autocommit;
  private BooleanSupplier proxyMayEnd = () -> false;

  /** Creates the row. A violation of P1 is an {@link Anomaly}. */
  ProxyCounter(SqlPort proxy, Duration primaryWait) {
    row = "proxy = '" + proxy + "'";
    checker =
        new CounterChecker(
            primaryWait,
            finding -> {
              throw new Anomaly("the counter at " + proxy + ": " + finding);
            });
    proxy.execute(
        "CREATE TABLE IF NOT EXISTS trial.counter (proxy VARCHAR(64) PRIMARY KEY, connection BIGINT, n BIGINT)");
    proxy.execute("INSERT IGNORE INTO trial.counter VALUES ('" + proxy + "', 0, 0)");
  }

  /**
   * The row names its connection, so that a late command of an earlier one changes nothing. {@code
   * mayEnd} tells whether a fault excuses the loss of this connection.
   */
  Operation increments(Statement statement, BooleanSupplier mayEnd) throws SQLException {
    proxyMayEnd = mayEnd;
    connection++;
    statement.execute(
        "UPDATE trial.counter SET connection = GREATEST(connection, %d) WHERE %s"
            .formatted(connection, row));
    checker.reconnected(number(statement.executeQuery(select() + " FOR UPDATE")));
    statement.execute("SET @connection = " + connection);
    return () -> {
      while (!tryIncrement(statement)) {
        execute(statement, "ROLLBACK", false);
      }
    };
  }

  /** Returns false after a lost transaction. */
  private boolean tryIncrement(Statement statement) throws SQLException {
    autocommit = !autocommit;
    try {
      if (!autocommit) {
        execute(statement, "BEGIN", false);
      }
      execute(
          statement,
          "UPDATE trial.counter SET n = LAST_INSERT_ID(n + 1) WHERE connection = @connection AND "
              + row,
          autocommit);
      long value = number(statement.getGeneratedKeys());
      if (!autocommit) {
        execute(statement, "COMMIT", true);
      }
      checker.incremented(value);
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() == SqlError.DEADLOCK.code()) {
        return false;
      }
      throw e;
    }
  }

  private void execute(Statement statement, String sql, boolean commits) throws SQLException {
    long start = System.nanoTime();
    try {
      statement.execute(sql, Statement.RETURN_GENERATED_KEYS);
    } catch (SQLException e) {
      checker.failed(
          e, commits, Duration.ofNanos(System.nanoTime() - start), proxyMayEnd.getAsBoolean());
      throw e;
    }
  }

  /** A missing value counts as -1, which the checker reports. */
  private static long number(ResultSet rows) throws SQLException {
    try (rows) {
      return rows.next() ? rows.getLong(1) : -1;
    }
  }

  private String select() {
    return "SELECT n FROM trial.counter WHERE " + row;
  }

  /** The client must be suspended. */
  void check(SqlPort primary) {
    checker.check(primary.number(select()));
  }

  @Override
  public String toString() {
    return checker.toString();
  }
}
