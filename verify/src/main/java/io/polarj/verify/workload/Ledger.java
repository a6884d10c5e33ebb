package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.sql.error.SqlError;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.workload.ClientThreads.Operation;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A table of accounts whose balances add up to zero in every snapshot, and the clients that move
 * money, report on it and change its definition.
 */
@NullMarked
final class Ledger implements ClientGroup {
  private static final int ACCOUNTS = 1000;
  private static final int ROWS_PER_TRANSFER = 8;
  private static final int REPORT_SLOWDOWN = 2;
  private static final int DDL_SLOWDOWN = 8;
  private static final Duration MAX_REPORT = Duration.ofSeconds(2);

  /** A snapshot expires only if its replica misses a change of the primary for several seconds. */
  private static final int MAX_EXPIRIES = 3;

  /** The table, column or index exists, or is missing. */
  private static final Set<Integer> NOT_APPLICABLE = Set.of(1050, 1060, 1061, 1091);

  /** The client runs the first statement of a list that applies. */
  private static final List<List<String>> DDL =
      List.of(
          List.of(
              "ALTER TABLE %s ADD COLUMN extra INT DEFAULT 7", "ALTER TABLE %s DROP COLUMN extra"),
          List.of(
              "ALTER TABLE %s ADD INDEX by_note (note(8), balance)",
              "ALTER TABLE %s DROP INDEX by_note"),
          List.of("ALTER TABLE %s FORCE"),
          List.of("ANALYZE TABLE %s"),
          List.of("CREATE TABLE %1$s_copy LIKE %1$s", "DROP TABLE IF EXISTS %s_copy"));

  private final String engine;
  private final String table;
  private final RandomStream transfers;
  private final RandomStream reports;
  private final RandomStream definitions;

  /** When the newest acknowledged ALTER TABLE was sent. */
  private volatile long alteredNanos = System.nanoTime();

  /** The reports whose snapshots have expired since the last one that succeeded. */
  private int expiries;

  Ledger(String engine, RandomStream random) {
    this.engine = engine;
    table = "trial.ledger_" + engine;
    transfers = random.split("transfers");
    reports = random.split("reports");
    definitions = random.split("definitions");
  }

  @Override
  public void start(SqlPort port, Starter starter) {
    port.execute(
        ("CREATE TABLE IF NOT EXISTS %s (id INT PRIMARY KEY, balance BIGINT NOT NULL DEFAULT 0,"
                + " note VARCHAR(2000) NOT NULL DEFAULT '', KEY by_balance (balance)) ENGINE = %s")
            .formatted(table, engine));
    port.execute(
        IntStream.range(0, ACCOUNTS)
            .mapToObj(id -> "(" + id + ")")
            .collect(Collectors.joining(",", "INSERT IGNORE INTO " + table + " (id) VALUES ", "")));
    starter.start("transfer", 1, statement -> () -> transfer(statement));
    starter.start("report", REPORT_SLOWDOWN, statement -> () -> report(statement));
    starter.start("DDL", DDL_SLOWDOWN, this::redefinitions);
  }

  @Override
  public void check(SqlPort port) {
    var _ = port.retry(statement -> checksum(statement, ""));
  }

  /** The notes change their size, which splits and merges pages. One transfer in ten rolls back. */
  private void transfer(Statement statement) throws SQLException {
    int amount = 1 + transfers.nextInt(100);
    statement.execute("BEGIN");
    add(statement, transfers.nextInt(ACCOUNTS / 2 - ROWS_PER_TRANSFER), amount);
    add(statement, ACCOUNTS / 2 + transfers.nextInt(ACCOUNTS / 2 - ROWS_PER_TRANSFER), -amount);
    statement.execute(transfers.chance(0.1) ? "ROLLBACK" : "COMMIT");
  }

  private void add(Statement statement, int first, int amount) throws SQLException {
    int rows =
        statement.executeUpdate(
            "UPDATE %s SET balance = balance + %d, note = REPEAT('n', %d) WHERE id BETWEEN %d AND %d"
                .formatted(
                    table, amount, transfers.nextInt(2000), first, first + ROWS_PER_TRANSFER - 1));
    Anomaly.requireEqual("the updated rows of " + table, rows, ROWS_PER_TRANSFER);
  }

  /**
   * Reads one snapshot on batches, and a while later through an index and by rows. A transaction
   * that has read a table keeps its rows and its definition, and ALTER TABLE waits for it, unless
   * it is pre-empted (R5, R6).
   */
  private void report(Statement statement) throws SQLException {
    statement.execute("SET polarj_batch_execution = FORCED");
    statement.execute("START TRANSACTION READ ONLY");
    long balances = checksum(statement, "IGNORE INDEX (by_balance)");
    long lockedNanos = System.nanoTime();
    try {
      List<String> columns = columns(statement);
      ClientGroup.pauseUpTo(MAX_REPORT, reports);
      boolean overtaken = alteredNanos - lockedNanos > 0;
      statement.execute("SET polarj_batch_execution = OFF");
      Anomaly.requireEqual(
          "a repeated read of " + table, checksum(statement, "FORCE INDEX (by_balance)"), balances);
      Anomaly.requireEqual(
          "the columns of " + table + " in one transaction", columns(statement), columns);
      if (overtaken) {
        throw new Anomaly(
            "ALTER TABLE " + table + " has not waited for a transaction that reads it");
      }
    } catch (SQLException e) {
      if (e.getErrorCode() == SqlError.TABLE_DEF_CHANGED.code()) {
        requireExcuse(e);
      }
      throw e;
    }
    expiries = 0;
    statement.execute("COMMIT");
  }

  /** Error 1412 has three causes, which only its message tells apart. */
  private void requireExcuse(SQLException error) {
    String message = String.valueOf(error.getMessage());
    boolean excused =
        message.contains("Snapshot too old")
            ? ++expiries <= MAX_EXPIRIES
            : message.contains("pre-empted");
    if (!excused) {
      throw new Anomaly("a transaction cannot read " + table + " again", error);
    }
  }

  private List<String> columns(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("SELECT * FROM " + table + " WHERE id = 0")) {
      ResultSetMetaData columns = row.getMetaData();
      List<String> names = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        names.add(columns.getColumnName(i));
      }
      return names;
    }
  }

  /** Checks the totals, and returns a checksum of the balances. */
  private long checksum(Statement statement, String hint) throws SQLException {
    try (ResultSet row =
        statement.executeQuery(
            "SELECT COUNT(*), SUM(balance), SUM(balance * id) FROM " + table + " " + hint)) {
      row.next();
      Anomaly.requireEqual("the number of accounts in " + table, row.getInt(1), ACCOUNTS);
      Anomaly.requireEqual("the sum of the balances in " + table, row.getLong(2), 0L);
      return row.getLong(3);
    }
  }

  /** One statement in five pre-empts the replicas' readers after a second. */
  private Operation redefinitions(Statement statement) {
    return () -> {
      statement.execute(
          definitions.chance(0.2)
              ? "SET polarj_ddl_replica_policy = 'preempt', polarj_ddl_replica_timeout = 1"
              : "SET polarj_ddl_replica_policy = DEFAULT, polarj_ddl_replica_timeout = DEFAULT");
      for (String ddl : DDL.get(definitions.nextInt(DDL.size()))) {
        try {
          long sentNanos = System.nanoTime();
          statement.execute(ddl.formatted(table));
          if (ddl.startsWith("ALTER")) {
            alteredNanos = sentNanos;
          }
          return;
        } catch (SQLException e) {
          if (!NOT_APPLICABLE.contains(e.getErrorCode())) {
            throw e;
          }
        }
      }
    };
  }
}
