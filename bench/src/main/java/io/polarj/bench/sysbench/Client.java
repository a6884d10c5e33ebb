// One simulated user: a connection, its prepared statements, and the running of transactions with
// their retries. Used by one
// thread.
package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.bench.jdbc.TimedRun;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** A client of the server under test. */
final class Client implements TimedRun.Client {
  private final SysbenchWorkload workload;
  private final Tables tables;
  private final SplittableRandom random;
  private final Counts counts;
  private final Connection connection;
  private final Statement text;
  private final PreparedStatement begin;
  private final PreparedStatement commit;
  private final Map<SqlOf, PreparedStatement[]> statements = new EnumMap<>(SqlOf.class);

  Client(SysbenchWorkload workload, Endpoint endpoint, SplittableRandom random, Counts counts)
      throws SQLException {
    this.workload = workload;
    tables = workload.dataset();
    this.random = random;
    this.counts = counts;
    connection = endpoint.connect();
    text = connection.createStatement();
    begin = connection.prepareStatement("BEGIN");
    commit = connection.prepareStatement("COMMIT");
    for (SqlOf sql : SqlOf.values()) {
      statements.put(sql, new PreparedStatement[tables.count()]);
    }
  }

  @Override
  public void runTransaction() throws SQLException {
    long start = System.nanoTime();
    while (!tried(workload.test())) {
      counts.retried.increment();
    }
    counts.latencyMicros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
    counts.transactions.increment();
  }

  private boolean tried(OltpTest test) throws SQLException {
    try {
      test.transaction(this);
      return true;
    } catch (SQLException e) {
      if (!SqlErrors.isRetryable(e)) {
        throw e;
      }
      text.execute("ROLLBACK");
      return false;
    }
  }

  int anyTable() {
    return random.nextInt(tables.count());
  }

  int anyId() {
    return tables.distribution().draw(random, tables.rows());
  }

  void begin() throws SQLException {
    begin.execute();
    counts.statement(SqlOf.Kind.OTHER);
  }

  void commit() throws SQLException {
    commit.execute();
    counts.statement(SqlOf.Kind.OTHER);
  }

  void point(int table) throws SQLException {
    PreparedStatement statement = statement(SqlOf.POINT, table);
    statement.setInt(1, anyId());
    read(SqlOf.POINT, statement);
  }

  void range(SqlOf sql, int table) throws SQLException {
    PreparedStatement statement = statement(sql, table);
    int from = anyId();
    statement.setInt(1, from);
    statement.setInt(2, from + workload.rangeSize() - 1);
    read(sql, statement);
  }

  void updateIndexed(int table) throws SQLException {
    PreparedStatement statement = statement(SqlOf.INDEX_UPDATE, table);
    statement.setInt(1, anyId());
    write(SqlOf.INDEX_UPDATE, statement);
  }

  void updateNotIndexed(int table) throws SQLException {
    PreparedStatement statement = statement(SqlOf.NON_INDEX_UPDATE, table);
    statement.setString(1, DigitText.c(random));
    statement.setInt(2, anyId());
    write(SqlOf.NON_INDEX_UPDATE, statement);
  }

  void delete(int table, int id) throws SQLException {
    PreparedStatement statement = statement(SqlOf.DELETE, table);
    statement.setInt(1, id);
    write(SqlOf.DELETE, statement);
  }

  void insert(int table, int id) throws SQLException {
    PreparedStatement statement = statement(SqlOf.INSERT, table);
    statement.setInt(1, id);
    statement.setInt(2, anyId());
    statement.setString(3, DigitText.c(random));
    statement.setString(4, DigitText.pad(random));
    write(SqlOf.INSERT, statement);
  }

  /**
   * The insert test sends text, and 0 for the id so that the server numbers the row: as sysbench
   * does.
   */
  void insertText(int table) throws SQLException {
    text.executeUpdate(
        "INSERT INTO sbtest"
            + (table + 1)
            + " (id, k, c, pad) VALUES (0, "
            + anyId()
            + ", '"
            + DigitText.c(random)
            + "', '"
            + DigitText.pad(random)
            + "')");
    counts.statement(SqlOf.Kind.WRITE);
  }

  private PreparedStatement statement(SqlOf sql, int table) throws SQLException {
    PreparedStatement[] ofTables = statements.get(sql);
    if (ofTables[table] == null) {
      ofTables[table] = connection.prepareStatement(sql.text(table + 1));
    }
    return ofTables[table];
  }

  private void read(SqlOf sql, PreparedStatement statement) throws SQLException {
    try (ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        // The driver has decoded the row's bounds; sysbench does not look at the values either.
      }
    }
    counts.statement(sql.kind());
  }

  private void write(SqlOf sql, PreparedStatement statement) throws SQLException {
    statement.executeUpdate();
    counts.statement(sql.kind());
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
