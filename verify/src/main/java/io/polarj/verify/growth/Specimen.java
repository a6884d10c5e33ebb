package io.polarj.verify.growth;

import io.polarj.server.PolarJ;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Commands;
import io.polarj.testbed.support.Waits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The cluster that is measured: a primary, a replica and a proxy, in this process. The operations
 * use the schema {@code app}, and a {@link Dimension} adds what they should not notice.
 */
@NullMarked
final class Specimen implements AutoCloseable {
  static final int ROWS = 1000;
  private static final int PROXY_OFFSET = 99;

  interface Step {
    void run(Specimen specimen) throws IOException, SQLException;
  }

  private final Path data;
  private final int port;
  private final List<Connection> idle = new ArrayList<>();
  private Cluster cluster;
  private Connection session;

  /** Increases whenever another engine becomes the primary, whose counters begin at zero. */
  private long primaries;

  private int unique;

  Specimen(Path data, int port) throws SQLException {
    this.data = data;
    this.port = port;
    cluster = start();
    try {
      session = proxy().connect();
      sql(
          "CREATE DATABASE app",
          "CREATE DATABASE bulk",
          "CREATE TABLE app.item (id INT PRIMARY KEY, k INT, v INT, KEY (k))",
          "INSERT INTO app.item SELECT n, n % 100, 0 FROM " + numbers(0, ROWS),
          "CREATE TABLE app.scratch LIKE app.item",
          "CREATE TABLE app.ranged (id INT PRIMARY KEY, v INT)"
              + " PARTITION BY RANGE (id) (PARTITION p0 VALUES LESS THAN (1))",
          "INSERT INTO app.ranged VALUES (0, 0)");
    } catch (SQLException e) {
      cluster.close();
      throw e;
    }
  }

  private Cluster start() {
    return new ClusterStart(data, 1, port, false)
        .run(_ -> {}, Optional.empty(), RoleHosting.THREADS);
  }

  /** A derived table with the column {@code n}, for at most 1,000 numbers. */
  static String numbers(long from, long to) {
    return "(WITH RECURSIVE s (n) AS (SELECT %d UNION ALL SELECT n + 1 FROM s WHERE n + 1 < %d) SELECT n FROM s) s"
        .formatted(from, to);
  }

  SqlPort primary() {
    return SqlPort.local(port);
  }

  SqlPort proxy() {
    return SqlPort.local(port + PROXY_OFFSET);
  }

  /** A number that no earlier call has returned. */
  int unique() {
    return ++unique;
  }

  /** Runs the statements in one lasting session through the proxy, and reads their rows. */
  void sql(String... statements) throws SQLException {
    try (Statement statement = session.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  int idleConnections() {
    return idle.size();
  }

  void openIdleConnection() throws SQLException {
    idle.add(proxy().connect());
    try (Statement statement = idle.getLast().createStatement()) {
      statement.execute("SELECT v FROM app.item WHERE id = 1");
    }
  }

  /** Runs a {@code polarj} command on the cluster, and returns what it has printed. */
  String command(String line) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(line.split(" ", -1)));
    arguments.add("--data=" + data);
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = System.out;
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      int code =
          Commands.run(PolarJ.forCommand(arguments.getFirst()), arguments.toArray(String[]::new));
      String text = printed.toString(StandardCharsets.UTF_8);
      if (code != 0) {
        throw new IOException("`polarj " + line + "` exited with " + code + ":\n" + text);
      }
      return text;
    } finally {
      System.setOut(out);
    }
  }

  void get(String path) throws IOException {
    URLConnection request =
        URI.create("http://127.0.0.1:" + ClusterIdentity.require(data).adminPort() + path)
            .toURL()
            .openConnection();
    request.setReadTimeout(Math.toIntExact(Waits.LIMIT.toMillis()));
    try (InputStream body = request.getInputStream()) {
      body.transferTo(OutputStream.nullOutputStream());
    }
  }

  void switchOver() throws IOException {
    command("switchover");
    primaries++;
  }

  /** The idle clients do not connect again. */
  void restart() throws SQLException {
    close();
    cluster = start();
    session = proxy().connect();
    primaries++;
  }

  /** Waits until the replica has applied all commits, and purge has nothing left. */
  void settle() throws SQLException {
    sql("SELECT v FROM app.item WHERE id = 1");
    Waits.until(() -> "purge does not finish", () -> status("Innodb_history_list_length") == 0);
  }

  /** The count of the current primary, under a key that no other primary has. */
  Map<Long, Long> pageAccesses() {
    return Map.of(primaries, status("Innodb_buffer_pool_read_requests"));
  }

  private long status(String name) {
    return primary()
        .retry(statement -> {
          try (ResultSet row = statement.executeQuery("SHOW GLOBAL STATUS LIKE '" + name + "'")) {
            row.next();
            return row.getLong(2);
          }
        });
  }

  @Override
  public void close() throws SQLException {
    try (Cluster _ = cluster) {
      session.close();
      for (Connection connection : idle) {
        connection.close();
      }
      idle.clear();
    }
  }
}
