package io.polarj.bench.scale;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.server.cluster.JavaCommand;
import io.polarj.testbed.site.LocalHost;
import io.polarj.testbed.site.ProcessProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A temporary cluster with a process for each role and one replica. It is operated through the
 * commands that users run. Not thread-safe, except for SQL.
 */
final class ScaleCluster implements AutoCloseable {
  /** A command fails if its heap grows with the data. */
  private static final List<String> JVM_OPTIONS = List.of("-Xmx512m", "-XX:MaxDirectMemorySize=6g");

  private static final Duration WORK_LIMIT = Duration.ofHours(12);
  private static final Duration STATE_LIMIT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(10);

  private final Path root;
  private final int port;
  private final LocalHost host;

  ScaleCluster(Path root, int port, Map<String, String> settings) throws IOException {
    this.root = root;
    this.port = port;
    host =
        new LocalHost(root, settings, JVM_OPTIONS, "--processes", "--readers=1", "--port=" + port);
  }

  Path root() {
    return root;
  }

  Path data() {
    return host.data();
  }

  /** Returns when the primary and the replica serve. */
  void start() throws IOException {
    host.start();
    host.awaitReady(STATE_LIMIT);
  }

  /** Runs a {@code polarj} command on this cluster, and returns its output. */
  String command(String... arguments) throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of(arguments));
    line.add("--data=" + data());
    Process process =
        new ProcessBuilder(JavaCommand.of(JVM_OPTIONS, line))
            .redirectErrorStream(true)
            .redirectOutput(output(arguments[0]).toFile())
            .start();
    try {
      boolean succeeded = process.waitFor(WORK_LIMIT) && process.exitValue() == 0;
      String text = Files.readString(output(arguments[0]));
      if (!succeeded) {
        throw new IOException("`polarj " + String.join(" ", arguments) + "` failed:\n" + text);
      }
      return text;
    } finally {
      process.destroyForcibly();
    }
  }

  private Path output(String command) {
    return root.resolve(command + ".out");
  }

  /** The supervisor, and then the roles. */
  List<ProcessHandle> processes() {
    return host.processes();
  }

  /** The process of a database node that serves as "primary" or "replica". */
  ProcessHandle node(String role) throws IOException, InterruptedException {
    for (JsonNode node : new ObjectMapper().readTree(command("status", "--json")).path("nodes")) {
      for (ProcessHandle process : processes()) {
        if (node.path("role").asText().equals(role) && node.path("pid").asLong() == process.pid()) {
          return process;
        }
      }
    }
    throw new IOException("the cluster has no " + role);
  }

  ProcessHandle chunkServer() {
    return host.role("chunkserver");
  }

  ProcessProbe probe(ProcessHandle process) {
    return new ProcessProbe(process, output("probe"));
  }

  Endpoint primary() {
    return endpoint(port);
  }

  Endpoint replica() {
    return endpoint(port + 1);
  }

  private static Endpoint endpoint(int port) {
    return new Endpoint(
        "jdbc:mariadb://127.0.0.1:%s/scale?socketTimeout=%s".formatted(port, WORK_LIMIT.toMillis()),
        "root",
        "",
        false);
  }

  void execute(String... statements) throws SQLException {
    try (Connection connection = primary().connect();
        Statement session = connection.createStatement()) {
      for (String sql : statements) {
        session.execute(sql);
      }
    }
  }

  void expect(long expected, String query) throws SQLException {
    try (Connection connection = primary().connect();
        Statement session = connection.createStatement();
        ResultSet rows = session.executeQuery(query)) {
      String value = rows.next() ? rows.getString(1) : "no row";
      if (!Long.toString(expected).equals(value)) {
        throw new SQLException(query + " returned " + value + " instead of " + expected);
      }
    }
  }

  long durableLsn() throws SQLException {
    try (Connection connection = primary().connect();
        Statement session = connection.createStatement();
        ResultSet rows = session.executeQuery("SHOW GLOBAL STATUS LIKE 'Polarj_durable_lsn'")) {
      rows.next();
      return rows.getLong(2);
    }
  }

  /** Repeats a step that fails while the cluster changes its state. */
  static void await(Figures.Step step) throws IOException, SQLException, InterruptedException {
    long deadline = System.nanoTime() + STATE_LIMIT.toNanos();
    while (true) {
      try {
        step.run();
        return;
      } catch (IOException | SQLException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
      }
    }
  }

  /** Ends all processes with SIGKILL. */
  void kill() {
    host.kill();
  }

  @Override
  public void close() {
    host.close();
  }
}
