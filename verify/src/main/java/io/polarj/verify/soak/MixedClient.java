package io.polarj.verify.soak;

import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.bench.jdbc.TimedRun;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.HdrHistogram.Recorder;

/**
 * Runs queries and DML on the primary, a replica and the proxy. Its connections last for the whole
 * run, which exposes state that accumulates in a session. Not thread-safe.
 */
final class MixedClient implements TimedRun.Client {
  static final int COUNT = 8;

  private interface Operation {
    void run() throws SQLException;
  }

  private final SoakData data;
  private final SplittableRandom random;
  private final Recorder latencyMicros;
  private final Client primary;
  private final Client replica;
  private final Client proxy;
  private final List<Operation> mix = new ArrayList<>();

  MixedClient(
      SoakCluster cluster,
      SoakData data,
      int number,
      SplittableRandom random,
      Recorder latencyMicros) {
    this.data = data;
    this.random = random;
    this.latencyMicros = latencyMicros;
    primary = new Client(cluster.primary());
    replica = new Client(cluster.replica(number));
    proxy = new Client(cluster.proxy());
    add(30, this::pointRead);
    add(10, this::rangeRead);
    add(8, this::newStatement);
    add(2, this::readDocument);
    add(30, this::transfer);
    add(5, this::rollBack);
    add(12, this::advanceQueue);
    add(2, this::writeDocument);
    add(1, this::temporaryTable);
  }

  private void add(int percent, Operation operation) {
    IntStream.range(0, percent).forEach(_ -> mix.add(operation));
  }

  @Override
  public void runTransaction() throws SQLException {
    long start = System.nanoTime();
    try {
      mix.get(random.nextInt(mix.size())).run();
    } catch (SQLException e) {
      primary.run("ROLLBACK");
      proxy.run("ROLLBACK");
      if (e.getErrorCode() != SqlErrors.DEADLOCK) {
        throw e;
      }
    }
    latencyMicros.recordValue((System.nanoTime() - start) / 1000);
  }

  private void pointRead() throws SQLException {
    reader().runPrepared("SELECT * FROM " + table("account") + " WHERE id = ?", account());
  }

  private void rangeRead() throws SQLException {
    String range =
        random.nextBoolean()
            ? "id >= " + account() + " ORDER BY id LIMIT 50"
            : "branch = " + random.nextInt(SoakData.BRANCHES) + " LIMIT 5";
    reader().run("SELECT id, note FROM " + table("account") + " WHERE " + range);
  }

  /**
   * The alias gives the statement a digest and a plan of its own. DDL keeps outdating these plans.
   * The plan caches would otherwise take an hour to fill.
   */
  private void newStatement() throws SQLException {
    String sql = "SELECT id + 1 AS " + newName() + " FROM " + table("altered") + " WHERE id = ";
    if (random.nextBoolean()) {
      reader().value(sql + random.nextInt(SoakData.ALTERED_ROWS));
    } else {
      try (PreparedStatement statement = reader().connection().prepareStatement(sql + "?")) {
        statement.setInt(1, random.nextInt(SoakData.ALTERED_ROWS));
        statement.execute();
      }
    }
  }

  private void readDocument() throws SQLException {
    reader()
        .value(
            "SELECT body FROM "
                + table("document")
                + " WHERE CRC32(body) = crc AND id = "
                + random.nextInt(SoakData.DOCUMENTS));
  }

  private void transfer() throws SQLException {
    Client client = writer();
    int amount = random.nextInt(1, 100);
    client.run("BEGIN");
    credit(client, -amount);
    credit(client, amount);
    client.run("COMMIT");
    data.countTransfer();
  }

  private void rollBack() throws SQLException {
    Client client = writer();
    String savepoint = newName();
    client.run("BEGIN", "SAVEPOINT " + savepoint);
    credit(client, 1);
    client.run("DELETE FROM " + table("account") + " WHERE id = " + account());
    client.run(random.nextBoolean() ? "ROLLBACK" : "ROLLBACK TO " + savepoint, "COMMIT");
  }

  private void credit(Client client, int amount) throws SQLException {
    client.runPrepared(
        "UPDATE "
            + table("account")
            + " SET balance = balance + ?, transfers = transfers + 1, branch = ?, note = ?"
            + " WHERE id = ?",
        amount,
        random.nextInt(SoakData.BRANCHES),
        SoakData.note(random),
        account());
  }

  private void advanceQueue() throws SQLException {
    String queue = table("queue");
    writer()
        .run(
            "BEGIN",
            "INSERT INTO " + queue + " (note) VALUES ('" + SoakData.note(random) + "')",
            "DELETE FROM " + queue + " ORDER BY id LIMIT 1",
            "COMMIT");
  }

  private void writeDocument() throws SQLException {
    byte[] body = new byte[random.nextInt(48 << 10)];
    random.nextBytes(body);
    CRC32 crc = new CRC32();
    crc.update(body);
    writer()
        .runPrepared(
            "REPLACE INTO " + table("document") + " VALUES (?, ?, ?)",
            random.nextInt(SoakData.DOCUMENTS),
            crc.getValue(),
            body);
  }

  private void temporaryTable() throws SQLException {
    String name = newName();
    primary.run(
        "CREATE TEMPORARY TABLE " + name + " (id INT PRIMARY KEY, note TEXT)",
        "INSERT INTO " + name + " VALUES (1, 'a'), (2, REPEAT('b', 20000))",
        "DROP TEMPORARY TABLE " + name);
  }

  private Client reader() {
    return List.of(primary, replica, proxy).get(random.nextInt(3));
  }

  private Client writer() {
    return random.nextInt(4) == 0 ? proxy : primary;
  }

  private String table(String kind) {
    return kind + "_" + SoakData.anyEngine(random);
  }

  private int account() {
    return data.anyAccount(random);
  }

  private String newName() {
    return "n" + HexFormat.of().toHexDigits(random.nextLong());
  }

  @Override
  public void close() throws SQLException {
    try (primary;
        replica) {
      proxy.close();
    }
  }
}
