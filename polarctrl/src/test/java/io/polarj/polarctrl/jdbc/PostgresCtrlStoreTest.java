package io.polarj.polarctrl.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract on the installed PostgreSQL, with a data directory and a port of its own. */
@Tag("system")
final class PostgresCtrlStoreTest extends JdbcCtrlStoreContract {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final int NOBODY = 65534;

  /** PostgreSQL refuses to run as root. */
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  @TempDir static Path directory;
  private static Path programs;
  private static String serverUrl;

  @BeforeAll
  static void start() throws Exception {
    programs =
        newestVersion()
            .orElseThrow(() -> new AssertionError("install Debian's package postgresql"));
    Path data = Files.createDirectory(directory.resolve("data"));
    if (ROOT) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
      Files.setAttribute(data, "unix:uid", NOBODY);
    }
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    run("initdb", "--no-sync", "--auth=trust", "--username=polarj", "--no-locale", "-E", "UTF8");
    String options = "-F -h 127.0.0.1 -p " + port + " -c unix_socket_directories=''";
    run("pg_ctl", "start", "-w", "-l", data.resolve("server.log").toString(), "-o", options);
    serverUrl = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=polarj";
  }

  @AfterAll
  static void stop() throws Exception {
    if (serverUrl != null) {
      run("pg_ctl", "stop", "-w", "-m", "immediate");
    }
  }

  @Override
  String emptyDatabase() throws SQLException {
    try (Connection connection = DriverManager.getConnection(serverUrl);
        Statement statement = connection.createStatement()) {
      statement.execute("DROP SCHEMA public CASCADE");
      statement.execute("CREATE SCHEMA public");
    }
    return serverUrl;
  }

  /** Debian keeps the server's programs off the PATH. */
  private static Optional<Path> newestVersion() throws IOException {
    if (!Files.isDirectory(VERSIONS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }

  private static void run(String program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    if (ROOT) {
      command.addAll(
          List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
    }
    command.addAll(List.of(programs.resolve(program).toString(), "-D", directory + "/data"));
    command.addAll(List.of(arguments));
    Path output = directory.resolve(program + ".log");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.getRoot().toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s has ended", program).isTrue();
    assertThat(process.exitValue()).as(Files.readString(output)).isZero();
  }
}
