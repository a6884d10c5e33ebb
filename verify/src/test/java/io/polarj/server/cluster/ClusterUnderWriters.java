package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.config.Settings;
import io.polarj.testbed.support.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * A multi-process cluster under a write load. The final check verifies that no acknowledged commit
 * is lost or torn, there are no phantom rows, all nodes have the same rows, and the stored data
 * passes {@code polarj check}.
 */
final class ClusterUnderWriters implements AutoCloseable {
  private static final int WRITERS = 4;
  private static final int COMMITS = 10;
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String SMALL =
      """
      volume.size = 512M
      chunk.size = 128M
      disk.size = 1G
      disk.wal.size = 32M
      buffer.pool.size = 32M
      replica.buffer.pool.size = 16M
      redo.file.size = 4M
      redo.age.max = 32M
      process.heap = 256M
      """;

  private final Path data;
  private final int port;
  private final int replicas;
  private final Process up;
  private final List<Writer> writers = new ArrayList<>();
  private int readyBefore;

  /** {@code settings} is appended to the base settings. */
  ClusterUnderWriters(Path data, int replicas, String settings) throws Exception {
    this.data = data;
    this.replicas = replicas;
    this.port = TestPorts.freeBase();
    Files.writeString(data.resolve(Settings.FILE), SMALL + settings);
    this.up = start("up.out", "up", "--readers", "" + replicas, "--port", "" + port, "--processes");
    try {
      await()
          .until(() -> {
            assertThat(up.isAlive()).as(output("up.out")).isTrue();
            return output("up.out").contains("\nready;");
          });
      createTables();
      for (int id = 1; id <= WRITERS; id++) {
        writers.add(new Writer(id, port));
      }
      writers.forEach(Writer::start);
      awaitCommits();
    } catch (Exception | AssertionError e) {
      try (this) {
        throw e;
      }
    }
  }

  /** Stops the writers, verifies the data and shuts the cluster down. */
  void endAndCheck() throws Exception {
    for (Writer writer : writers) {
      writer.end();
    }
    NavigableMap<String, List<String>> rows = contents(port);
    for (Writer writer : writers) {
      writer.check(rows);
    }
    for (int replica = 1; replica <= replicas; replica++) {
      int replicaPort = port + replica;
      await()
          .ignoreExceptionsInstanceOf(SQLException.class)
          .untilAsserted(() -> assertThat(contents(replicaPort).equals(rows)).isTrue());
    }
    run("down");
    assertThat(up.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(run("check")).contains("all is well");
  }

  /** Stops all processes and writers, even after a failure. */
  @Override
  public void close() throws Exception {
    if (up.isAlive()) {
      up.destroy(); // its roles exit with it
      if (!up.waitFor(60, TimeUnit.SECONDS)) {
        up.destroyForcibly();
      }
    }
    for (Writer writer : writers) {
      writer.end();
    }
  }

  static ConditionFactory await() {
    return Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(100));
  }

  // Processes.

  private Process start(String output, String... command) throws IOException {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--data", data.toString()));
    List<String> options = List.of("-Xmx512m", "-XX:MaxDirectMemorySize=1g");
    return new ProcessBuilder(JavaCommand.of(options, all))
        .redirectErrorStream(true)
        .redirectOutput(data.resolve(output).toFile())
        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
        .start();
  }

  private String output(String name) throws IOException {
    return Files.readString(data.resolve(name));
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(String... command) throws Exception {
    assertThat(exitCode(command)).as(output("command.out")).isZero();
    return output("command.out");
  }

  /** Runs a command that must exit with code 1, and returns its output. */
  String fail(String... command) throws Exception {
    assertThat(exitCode(command)).as(output("command.out")).isEqualTo(1);
    return output("command.out");
  }

  private int exitCode(String... command) throws Exception {
    Process process = start("command.out", command);
    assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
    return process.exitValue();
  }

  /** Keeps transactions in flight when a fault strikes. */
  private void burst() {
    writers.forEach(writer -> writer.burst(5 * COMMITS));
  }

  void kill(String role) throws IOException {
    burst();
    ProcessHandle process = find(role);
    readyBefore = timesReady(role);
    assertThat(process.destroyForcibly()).isTrue();
    await().until(() -> !process.isAlive());
  }

  /** Pauses the role's process with SIGSTOP. It keeps its memory, sockets and leases. */
  void stop(String role) throws Exception {
    burst();
    readyBefore = timesReady(role);
    signal("-STOP", role);
  }

  /** Resumes the role after {@link #stop}. */
  void resume(String role) throws Exception {
    signal("-CONT", role);
  }

  private void signal(String signal, String role) throws Exception {
    String pid = String.valueOf(find(role).pid());
    assertThat(new ProcessBuilder("kill", signal, pid).start().waitFor()).isZero();
  }

  /** Waits until the most recently killed or paused role is ready again. */
  void awaitReadyAgain(String role) {
    await().until(() -> timesReady(role) > readyBefore);
  }

  int timesReady(String role) throws IOException {
    return (int) log(role).lines().filter(line -> line.startsWith("ready ")).count();
  }

  String log(String role) throws IOException {
    return Files.readString(data.resolve("log").resolve(role + ".log"));
  }

  private ProcessHandle find(String role) {
    String[] words = role.split("-", -1);
    List<String> expected =
        words.length == 1
            ? List.of("role", words[0])
            : List.of("role", words[0], "--node", words[1]);
    List<ProcessHandle> found =
        up.descendants()
            .filter(process ->
                (String.join(" ", Programs.arguments(process)) + " ")
                    .contains(String.join(" ", expected) + " "))
            .toList();
    assertThat(found).as("processes of " + role).hasSize(1);
    return found.getFirst();
  }

  // SQL.

  private static Connection connect(int port) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:" + port + "/?connectTimeout=60000&socketTimeout=60000",
        "root",
        "");
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private void createTables() throws SQLException {
    execute("CREATE DATABASE app");
    execute("CREATE TABLE app.a (w INT, n INT, pad VARCHAR(200), PRIMARY KEY (w, n))");
    execute("CREATE TABLE app.b (w INT, n INT, pad VARCHAR(200), PRIMARY KEY (w, n), KEY (pad))");
    execute("CREATE TABLE app.newest (w INT PRIMARY KEY, n INT)");
    for (int id = 1; id <= WRITERS; id++) {
      execute("INSERT INTO app.newest VALUES (" + id + ", 0)");
    }
  }

  /** Returns all rows of every table, as sorted text. */
  private static NavigableMap<String, List<String>> contents(int port) throws SQLException {
    NavigableMap<String, List<String>> contents = new TreeMap<>();
    try (Connection connection = connect(port);
        Statement statement = connection.createStatement()) {
      try (ResultSet tables = statement.executeQuery("SHOW TABLES FROM app")) {
        while (tables.next()) {
          contents.put(tables.getString(1), new ArrayList<>());
        }
      }
      for (String table : contents.keySet()) {
        try (ResultSet rows = statement.executeQuery("SELECT * FROM app." + table)) {
          while (rows.next()) {
            StringBuilder text = new StringBuilder();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
              text.append(rows.getString(i)).append('|');
            }
            contents.get(table).add(text.toString());
          }
        }
        contents.get(table).sort(null);
      }
    }
    return contents;
  }

  /** Waits until every writer has made further commits. */
  void awaitCommits() {
    for (Writer writer : writers) {
      int before = writer.commits();
      writer.burst(COMMITS);
      await()
          .untilAsserted(() ->
              assertThat(writer.commits())
                  .as(writer.lastError())
                  .isGreaterThanOrEqualTo(before + COMMITS));
    }
  }
}
