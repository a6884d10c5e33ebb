package io.polarj.polarctrl.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * The installed MariaDB as a test's process, with its own data directory and loopback port. The
 * user root has no password. It can be killed and restarted.
 */
final class MariadbServer implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Path directory;
  private final int port;
  private Process process;

  private MariadbServer(Path directory, int port) {
    this.directory = directory;
    this.port = port;
  }

  /** The first missing program, or null if both are installed. */
  static String missing() {
    return Stream.of("mariadbd", "mariadb-install-db")
        .filter(program -> find(program) == null)
        .findFirst()
        .orElse(null);
  }

  /** Server programs are often only on root's PATH. */
  private static Path find(String program) {
    String folders = System.getenv("PATH") + File.pathSeparator + "/usr/sbin";
    return Stream.of(folders.split(File.pathSeparator))
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst()
        .orElse(null);
  }

  static MariadbServer make(Path directory) throws IOException, InterruptedException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    MariadbServer server = new MariadbServer(directory, port);
    Process install = server.run("mariadb-install-db", "--auth-root-authentication-method=normal");
    assertThat(install.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(install.exitValue()).as(server.printed("mariadb-install-db")).isZero();
    server.start();
    return server;
  }

  void start() throws IOException {
    process =
        run(
            "mariadbd",
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--socket=" + directory.resolve("socket"),
            "--skip-name-resolve",
            "--innodb-buffer-pool-size=32M");
    Awaitility.await("MariaDB answers").atMost(PATIENCE).until(this::answers);
  }

  /** Sends SIGKILL. */
  void kill() throws InterruptedException {
    process.destroyForcibly();
    assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Override
  public void close() throws InterruptedException {
    kill();
  }

  /** Creates an empty database and returns its URL. */
  String emptyDatabase(String name) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url(""));
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE OR REPLACE DATABASE " + name);
    }
    return url(name);
  }

  private String url(String database) {
    return "jdbc:mariadb://127.0.0.1:" + port + "/" + database + "?user=root";
  }

  private boolean answers() throws IOException {
    assertThat(process.isAlive()).as(printed("mariadbd")).isTrue();
    try (Connection connection = DriverManager.getConnection(url(""))) {
      return connection.isValid(1);
    } catch (SQLException e) {
      return false;
    }
  }

  private Process run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(find(program).toString());
    command.add("--no-defaults");
    command.add("--datadir=" + directory.resolve("data"));
    command.add("--user=" + System.getProperty("user.name"));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(program).toFile())
        .start();
  }

  private String printed(String program) throws IOException {
    return Files.readString(directory.resolve(program));
  }
}
