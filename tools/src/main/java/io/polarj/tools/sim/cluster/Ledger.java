package io.polarj.tools.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.tools.history.ClientThreads.Operation;
import io.polarj.tools.history.SqlPort;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A table of accounts whose balances add up to zero in every snapshot, and the clients that move
 * money, report on it and change its definition. A wrong result ends the client's thread, and with
 * it the run.
 */
@NullMarked
final class Ledger {
  private static final int ACCOUNTS = 1000;
  private static final int ROWS_PER_TRANSFER = 8;
  private static final int DUPLICATE_COLUMN = 1060;
  private static final int DUPLICATE_INDEX = 1061;
  private static final int CANNOT_DROP = 1091;
  private static final List<String> DDL =
      List.of(
          "ALTER TABLE %s ADD COLUMN extra INT DEFAULT 7",
          "ALTER TABLE %s DROP COLUMN extra",
          "ALTER TABLE %s ADD INDEX by_note (note(8), balance)",
          "ALTER TABLE %s DROP INDEX by_note",
          "ALTER TABLE %s FORCE",
          "ANALYZE TABLE %s",
          "CREATE TABLE IF NOT EXISTS %1$s_copy LIKE %1$s",
          "DROP TABLE IF EXISTS %s_copy");

  private final String table;
  private final RandomStream random;

  /** Creates the table. */
  Ledger(SqlPort port, String engine, RandomStream random) {
    this.random = random;
    table = "trial.ledger_" + engine;
    port.execute(
        ("CREATE TABLE IF NOT EXISTS %s (id INT PRIMARY KEY, balance BIGINT NOT NULL DEFAULT 0,"
                + " note VARCHAR(2000) NOT NULL DEFAULT '', KEY by_balance (balance)) ENGINE = %s")
            .formatted(table, engine));
    port.execute(
        IntStream.range(0, ACCOUNTS)
            .mapToObj(id -> "(" + id + ")")
            .collect(Collectors.joining(",", "INSERT IGNORE INTO " + table + " (id) VALUES ", "")));
  }

  /** The notes change their size, which splits and merges pages. One transfer in ten rolls back. */
  Operation transfers(Statement statement) {
    return () -> {
      int amount = 1 + random.nextInt(100);
      statement.execute("BEGIN");
      add(statement, random.nextInt(ACCOUNTS / 2 - ROWS_PER_TRANSFER), amount);
      add(statement, ACCOUNTS / 2 + random.nextInt(ACCOUNTS / 2 - ROWS_PER_TRANSFER), -amount);
      statement.execute(random.chance(0.1) ? "ROLLBACK" : "COMMIT");
    };
  }

  private void add(Statement statement, int first, int amount) throws SQLException {
    int rows =
        statement.executeUpdate(
            "UPDATE %s SET balance = balance + %d, note = REPEAT('n', %d) WHERE id BETWEEN %d AND %d"
                .formatted(
                    table, amount, random.nextInt(2000), first, first + ROWS_PER_TRANSFER - 1));
    require("the updated rows", rows, ROWS_PER_TRANSFER);
  }

  /** Reads one snapshot on batches, and a while later through an index and by rows. */
  Operation reports(Statement statement) {
    return () -> {
      statement.execute("SET polarj_batch_execution = FORCED");
      statement.execute("START TRANSACTION READ ONLY");
      long first = checksum(statement, "IGNORE INDEX (by_balance)");
      LockSupport.parkNanos(random.nextLong(Duration.ofSeconds(2).toNanos()));
      statement.execute("SET polarj_batch_execution = OFF");
      require("a repeated read", checksum(statement, "FORCE INDEX (by_balance)"), first);
      statement.execute("COMMIT");
    };
  }

  /** Checks the totals, and returns a checksum of the balances. */
  long checksum(Statement statement, String hint) throws SQLException {
    try (ResultSet row =
        statement.executeQuery(
            "SELECT COUNT(*), SUM(balance), SUM(balance * id) FROM " + table + " " + hint)) {
      row.next();
      require("the number of accounts", row.getLong(1), ACCOUNTS);
      require("the sum of the balances", row.getLong(2), 0);
      return row.getLong(3);
    }
  }

  Operation definitions(Statement statement) {
    return () -> {
      try {
        statement.execute(DDL.get(random.nextInt(DDL.size())).formatted(table));
      } catch (SQLException e) {
        if (!List.of(DUPLICATE_COLUMN, DUPLICATE_INDEX, CANNOT_DROP).contains(e.getErrorCode())) {
          throw e;
        }
      }
    };
  }

  private void require(String what, long actual, long expected) {
    if (actual != expected) {
      throw new AssertionError(
          "%s in %s: %d instead of %d".formatted(what, table, actual, expected));
    }
  }
}
