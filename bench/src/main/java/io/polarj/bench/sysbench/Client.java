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
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/**
 * One simulated user: a connection and its prepared statements. Runs and retries transactions. Not
 * thread-safe.
 */
final class Client implements TimedRun.Client {
  private final SysbenchWorkload workload;
  private final Tables tables;
  private final SplittableRandom random;
  private final Counts counts;
  private final Connection connection;
  private final Statement text;
  private final PreparedStatement begin;
  private final PreparedStatement commit;
  private final Map<OltpStatement, PreparedStatement[]> statements =
      new EnumMap<>(OltpStatement.class);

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
    for (OltpStatement sql : OltpStatement.values()) {
      statements.put(sql, new PreparedStatement[tables.count()]);
    }
  }

  @Override
  public void runTransaction() throws SQLException {
    long start = System.nanoTime();
    while (!tryTransaction(workload.test())) {
      counts.retried.increment();
    }
    counts.latencyMicros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
    counts.transactions.increment();
  }

  private boolean tryTransaction(OltpTest test) throws SQLException {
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
    counts.statement(OltpStatement.Kind.OTHER);
  }

  void commit() throws SQLException {
    commit.execute();
    counts.statement(OltpStatement.Kind.OTHER);
  }

  void point(int table) throws SQLException {
    PreparedStatement statement = statement(OltpStatement.POINT, table);
    statement.setInt(1, anyId());
    read(OltpStatement.POINT, statement);
  }

  void range(OltpStatement sql, int table) throws SQLException {
    PreparedStatement statement = statement(sql, table);
    int from = anyId();
    statement.setInt(1, from);
    statement.setInt(2, from + workload.rangeSize() - 1);
    read(sql, statement);
  }

  void updateIndexed(int table) throws SQLException {
    PreparedStatement statement = statement(OltpStatement.INDEX_UPDATE, table);
    statement.setInt(1, anyId());
    write(OltpStatement.INDEX_UPDATE, statement);
  }

  void updateNotIndexed(int table) throws SQLException {
    PreparedStatement statement = statement(OltpStatement.NON_INDEX_UPDATE, table);
    statement.setString(1, DigitText.c(random));
    statement.setInt(2, anyId());
    write(OltpStatement.NON_INDEX_UPDATE, statement);
  }

  void delete(int table, int id) throws SQLException {
    PreparedStatement statement = statement(OltpStatement.DELETE, table);
    statement.setInt(1, id);
    write(OltpStatement.DELETE, statement);
  }

  void insert(int table, int id) throws SQLException {
    PreparedStatement statement = statement(OltpStatement.INSERT, table);
    statement.setInt(1, id);
    statement.setInt(2, anyId());
    statement.setString(3, DigitText.c(random));
    statement.setString(4, DigitText.pad(random));
    write(OltpStatement.INSERT, statement);
  }

  /** Like sysbench, sends the insert as text, with id 0 so that the server generates the id. */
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
    counts.statement(OltpStatement.Kind.WRITE);
  }

  void insertRandom(int table, int rows) throws SQLException {
    StringJoiner sql =
        new StringJoiner("),(", "INSERT INTO " + tables.name(table + 1) + " VALUES (", ")");
    for (int row = 0; row < rows; row++) {
      sql.add(Tables.spreadRow(random.nextLong(Long.MAX_VALUE), random));
    }
    text.executeUpdate(sql.toString());
    counts.statement(OltpStatement.Kind.WRITE);
  }

  private PreparedStatement statement(OltpStatement sql, int table) throws SQLException {
    PreparedStatement[] ofTables = statements.get(sql);
    if (ofTables[table] == null) {
      ofTables[table] = connection.prepareStatement(sql.text(table + 1));
    }
    return ofTables[table];
  }

  private void read(OltpStatement sql, PreparedStatement statement) throws SQLException {
    try (ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        // The driver has parsed the row. Like sysbench, do not read the values.
      }
    }
    counts.statement(sql.kind());
  }

  private void write(OltpStatement sql, PreparedStatement statement) throws SQLException {
    statement.executeUpdate();
    counts.statement(sql.kind());
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
