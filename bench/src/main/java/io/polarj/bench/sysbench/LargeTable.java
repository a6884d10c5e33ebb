package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.MultiRowInsert;
import io.polarj.bench.jdbc.TimedWorkload;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.CRC32;

/**
 * Bulk work on one sysbench table: load, full scan, DDL, UPDATE and DELETE. Each pass creates and
 * drops its own table. After each step, an untimed query compares the table with checksums that the
 * client computed while generating the rows.
 */
record LargeTable(int rows, Distribution distribution) implements TimedWorkload {
  private static final String TABLE = "sbtest_large";
  private static final int WARM_UP_ROWS = 100_000;
  private static final long EXTRA_DEFAULT = 7;

  @Override
  public String name() {
    return "large_table";
  }

  @Override
  public String description() {
    return "One sysbench table of %d rows, of which UPDATE changes %d".formatted(rows, rows / 4);
  }

  @Override
  public List<Dataset> datasets() {
    return List.of();
  }

  @Override
  public TimedWorkload warmUp() {
    return new LargeTable(Math.min(rows, WARM_UP_ROWS), distribution);
  }

  @Override
  public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(Tables.createStatement(TABLE));
      Pass pass = new Pass(statement, stopwatch, rows);
      pass.load(distribution, new SplittableRandom(seed));
      pass.scan();
      pass.addColumn();
      pass.createIndex();
      pass.update();
      pass.delete();
      statement.execute("DROP TABLE " + TABLE);
    }
  }

  private static final class Pass {
    private static final String CHECKSUMS =
        "SELECT COUNT(*), SUM(k), SUM(CRC32(c)), SUM(CRC32(pad)) FROM " + TABLE;

    private final Statement statement;
    private final Stopwatch stopwatch;
    private final long rows;
    private final long updatedRows;
    private long sumOfK;
    private long lengthOfC;
    private long checksumOfC;
    private long checksumOfPad;
    private long checksumOfUpdatedPad;

    Pass(Statement statement, Stopwatch stopwatch, int rows) {
      this.statement = statement;
      this.stopwatch = stopwatch;
      this.rows = rows;
      this.updatedRows = rows / 4;
    }

    void load(Distribution distribution, SplittableRandom random) throws SQLException {
      stopwatch.time(
          "load",
          () -> {
            insertRows(distribution, random);
            statement.execute("CREATE INDEX k ON " + TABLE + " (k)");
            return rows;
          });
      expect("load", query(CHECKSUMS), rows, sumOfK, checksumOfC, checksumOfPad);
    }

    private void insertRows(Distribution distribution, SplittableRandom random)
        throws SQLException {
      MultiRowInsert insert = new MultiRowInsert(statement, TABLE);
      for (long id = 1; id <= rows; id++) {
        int k = distribution.draw(random, (int) rows);
        String c = DigitText.c(random);
        String pad = DigitText.pad(random);
        insert.add(id + "," + k + ",'" + c + "','" + pad + "'");
        sumOfK += k;
        lengthOfC += c.length();
        checksumOfC += crc(c);
        checksumOfPad += crc(pad);
        checksumOfUpdatedPad +=
            crc(id <= updatedRows ? new StringBuilder(pad).reverse().toString() : pad);
      }
      insert.flush();
    }

    void scan() throws SQLException {
      String sql = "SELECT SUM(LENGTH(c)) FROM " + TABLE;
      expect("full scan", stopwatch.time("full scan", () -> query(sql)), lengthOfC);
    }

    void addColumn() throws SQLException {
      define("ADD COLUMN", "ADD COLUMN extra INT NOT NULL DEFAULT " + EXTRA_DEFAULT);
      expect("ADD COLUMN", query("SELECT SUM(extra) FROM " + TABLE), rows * EXTRA_DEFAULT);
    }

    void createIndex() throws SQLException {
      define("CREATE INDEX", "ADD INDEX k_extra (k, extra)");
      String sql =
          "SELECT COUNT(*), SUM(k), SUM(extra) FROM %s FORCE INDEX (k_extra) WHERE k > 0"
              .formatted(TABLE);
      expect("CREATE INDEX", query(sql), rows, sumOfK, rows * EXTRA_DEFAULT);
    }

    void update() throws SQLException {
      String sql = "UPDATE %s SET pad = REVERSE(pad) WHERE id <= %d".formatted(TABLE, updatedRows);
      expect("UPDATE", List.of(change("UPDATE", sql)), updatedRows);
      expect("UPDATE", query(CHECKSUMS), rows, sumOfK, checksumOfC, checksumOfUpdatedPad);
    }

    void delete() throws SQLException {
      expect("DELETE", List.of(change("DELETE", "DELETE FROM " + TABLE)), rows);
      expect("DELETE", query("SELECT COUNT(*) FROM " + TABLE), 0L);
    }

    /** The row count of DDL depends on the server's algorithm, so it is not the step's result. */
    private void define(String step, String clause) throws SQLException {
      stopwatch.time(
          step,
          () -> {
            statement.execute("ALTER TABLE " + TABLE + " " + clause);
            return clause;
          });
    }

    private long change(String step, String sql) throws SQLException {
      return stopwatch.time(step, () -> statement.executeLargeUpdate(sql));
    }

    private List<Long> query(String sql) throws SQLException {
      List<Long> values = new ArrayList<>();
      try (ResultSet result = statement.executeQuery(sql)) {
        while (result.next()) {
          for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
            values.add(result.getLong(column));
          }
        }
      }
      return values;
    }

    private static void expect(String step, List<Long> actual, Long... expected)
        throws SQLException {
      if (!actual.equals(List.of(expected))) {
        throw new SQLException(
            "wrong result after %s: expected %s, found %s. The table %s is kept for inspection."
                .formatted(step, List.of(expected), actual, TABLE));
      }
    }

    private static long crc(String text) {
      CRC32 crc = new CRC32();
      crc.update(text.getBytes(StandardCharsets.US_ASCII));
      return crc.getValue();
    }
  }
}
