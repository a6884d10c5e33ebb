package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import io.polarj.sql.error.SqlError;
import io.polarj.tools.history.ClientThreads.Operation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A row that one client increments through a proxy, with autocommit and in transactions in turn.
 */
@NullMarked
final class ProxyCounter {
  private final SqlPort primary;
  private final String row;
  private final CounterChecker checker;

  // Confined to the client's thread.
  private long connection;
  private boolean autocommit;

  /** Creates the row. */
  ProxyCounter(SqlPort primary, String host, Duration primaryWait) {
    this.primary = primary;
    row = "host = '" + host + "'";
    checker = new CounterChecker(primaryWait);
    primary.execute(
        "CREATE TABLE IF NOT EXISTS trial.counter (host VARCHAR(64) PRIMARY KEY, connection BIGINT, n BIGINT)");
    primary.execute("INSERT IGNORE INTO trial.counter VALUES ('" + host + "', 0, 0)");
  }

  CounterChecker checker() {
    return checker;
  }

  /** The row names its connection, so that a late command of an earlier one changes nothing. */
  Operation increments(Statement statement) throws SQLException {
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
      checker.failed(e, commits, Duration.ofNanos(System.nanoTime() - start));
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
  void check() {
    List<String> findings = checker.check(() -> primary.number(select()));
    if (!findings.isEmpty()) {
      throw new StartException(
          "anomalies of the counter with " + row + ":\n" + String.join("\n", findings));
    }
  }
}
