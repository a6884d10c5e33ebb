package io.polarj.verify.soak;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedRun;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.SplittableRandom;

/** Connects, leaves state in its session and disconnects, sometimes abruptly. Not thread-safe. */
record VisitingClient(SoakCluster cluster, SoakData data, SplittableRandom random)
    implements TimedRun.Client {
  @Override
  public void runTransaction() throws SQLException {
    Endpoint node = cluster.endpoints().get(random.nextInt(cluster.endpoints().size()));
    String table = "account_" + SoakData.anyEngine(random);
    try (Client client = new Client(node)) {
      client.run("SET @note = '" + SoakData.note(random) + "'", "BEGIN");
      client.runPrepared("SELECT note FROM " + table + " WHERE id = ?", data.anyAccount(random));
      if (node.equals(cluster.primary()) || node.equals(cluster.proxy())) {
        client.run(
            "DO GET_LOCK('lock" + random.nextLong() + "', 0)",
            "CREATE TEMPORARY TABLE abandoned (id INT)",
            "UPDATE " + table + " SET balance = balance + 1 WHERE id = " + data.anyAccount(random));
      }
      if (random.nextInt(3) == 0) {
        disconnectDuringQuery(client);
      }
    }
  }

  /** After a timeout, the driver closes its socket without COM_QUIT. */
  private static void disconnectDuringQuery(Client client) throws SQLException {
    Connection connection = client.connection();
    connection.setNetworkTimeout(Runnable::run, 1);
    try {
      client.run("SELECT SLEEP(0.05)");
    } catch (SQLException e) {
      if (!connection.isClosed()) {
        throw e;
      }
    }
  }

  @Override
  public void close() {}
}
