package io.polarj.bench.roundtrips;

import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SqlPort;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/** What {@link RoundTrips} measures. Each client runs on the host whose port it uses. */
@NullMarked
enum TimedOperation {
  COMMIT("commit", true, Site.PORT),
  PRIMARY_MISS("the primary's page miss", true, Site.PORT),
  REPLICA_MISS("a replica's page miss", false, Site.PORT + 1),
  REMOTE_STRICT_READ("strict read through another host's proxy", false, Site.PROXY_PORT),
  LOCAL_STRICT_READ("strict read through the proxy on the primary's host", true, Site.PROXY_PORT),
  CONNECTION("new connection through another host's proxy", false, Site.PROXY_PORT);

  /** With a kilobyte each, they are twice the buffer pools. */
  private static final int ROWS = 32_000;

  private static final int ROWS_PER_INSERT = 1_000;

  final String title;
  final boolean onPrimarysHost;
  final int port;

  TimedOperation(String title, boolean onPrimarysHost, int port) {
    this.title = title;
    this.onPrimarysHost = onPrimarysHost;
    this.port = port;
  }

  static void createTable(SqlPort primary) {
    primary.execute("CREATE DATABASE IF NOT EXISTS trips");
    primary.execute(
        "CREATE TABLE IF NOT EXISTS trips.t (id INT PRIMARY KEY, v INT, pad VARCHAR(1000))");
    for (int first = 0; first < ROWS; first += ROWS_PER_INSERT) {
      primary.execute(
          "INSERT IGNORE INTO trips.t WITH RECURSIVE n (i) AS (SELECT %d UNION ALL SELECT i + 1 FROM n WHERE i < %d) SELECT i, 0, REPEAT('x', 1000) FROM n"
              .formatted(first, first + ROWS_PER_INSERT - 1));
    }
  }

  /** Whether the time is divided by the pages that the node has read, instead of the executions. */
  boolean countsMisses() {
    return this == PRIMARY_MISS || this == REPLICA_MISS;
  }

  /** Clients have rows of their own, so that they wait for no lock. */
  void execute(SqlPort target, Statement statement, int client) throws SQLException {
    switch (this) {
      case COMMIT -> statement.execute("UPDATE trips.t SET v = v + 1 WHERE id = " + client);
      case PRIMARY_MISS, REPLICA_MISS ->
          select(statement, ThreadLocalRandom.current().nextInt(ROWS));
      case REMOTE_STRICT_READ, LOCAL_STRICT_READ -> select(statement, client);
      case CONNECTION -> logIn(target);
    }
  }

  private static void select(Statement statement, int id) throws SQLException {
    statement.execute("SELECT v FROM trips.t WHERE id = " + id);
  }

  /** Includes the one statement with which the driver sets up a session. */
  private static void logIn(SqlPort target) throws SQLException {
    target.connect().close();
  }
}
