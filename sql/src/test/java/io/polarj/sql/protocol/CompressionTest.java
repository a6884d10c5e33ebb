package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.sql.protocol.auth.AuthPlugin;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Protocol compression with both JDBC drivers and MySQL's own client. */
@Tag("heavy")
class CompressionTest {
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerFixture.start(
            Files.createDirectory(directory.resolve("data")),
            AuthPlugin.SHA2,
            SelfSigned.context(directory));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysql sslMode=DISABLED",
        "mysql sslMode=REQUIRED&useServerPrepStmts=true",
        "mariadb sslMode=disable&useServerPrepStmts=true",
        "mariadb sslMode=trust"
      })
  void driversExchangeLargePacketsAndFiles(String driverAndOptions) throws Exception {
    String[] given = driverAndOptions.split(" ", 2);
    String url =
        "jdbc:%s://127.0.0.1:%d/test?useCompression=true&allowLoadLocalInfile=true&maxAllowedPacket=67108864&%s"
            .formatted(given[0], server.port, given[1]);
    try (Connection connection = DriverManager.getConnection(url, "ann", ServerFixture.PASSWORD);
        Statement statement = connection.createStatement();
        PreparedStatement echo = connection.prepareStatement("SELECT ?")) {
      assertThat(status(statement, "Compression_algorithm")).isEqualTo("zlib");
      for (int length : new int[] {0, 49, 70_000, (1 << 24) + 5}) {
        String text = "x".repeat(length);
        echo.setString(1, text);
        try (ResultSet row = echo.executeQuery()) {
          assertThat(row.next() && row.getString(1).equals(text)).as("%d bytes", length).isTrue();
        }
      }
      assertThat(Long.parseLong(status(statement, "Bytes_sent"))).isBetween(1000L, 1_000_000L);
      statement.execute("CREATE TEMPORARY TABLE t (n INT, noise TEXT)");
      assertThat(
              statement.executeUpdate("LOAD DATA LOCAL INFILE '" + noisyFile() + "' INTO TABLE t"))
          .isEqualTo(5000);
    }
  }

  private static String status(Statement statement, String name) throws SQLException {
    try (ResultSet row = statement.executeQuery("SHOW STATUS LIKE '" + name + "'")) {
      assertThat(row.next()).isTrue();
      return row.getString(2);
    }
  }

  private static Path noisyFile() throws IOException {
    return Files.write(
        directory.resolve("rows.txt"),
        IntStream.range(0, 5000)
            .mapToObj(n -> n + "\t" + UUID.nameUUIDFromBytes(new byte[n]))
            .toList());
  }

  @Tag("system")
  @ParameterizedTest
  @CsvSource({"zlib, DISABLED, 6", "zstd, DISABLED, 7", "zstd, REQUIRED, 7"})
  void mysqlClientUsesEitherAlgorithm(String algorithm, String tls, int level) throws Exception {
    String script =
        """
        SHOW STATUS LIKE 'Compression\\_%%';
        CREATE TEMPORARY TABLE t (n INT, noise TEXT);
        LOAD DATA LOCAL INFILE '%s' INTO TABLE t;
        SELECT * FROM t ORDER BY n;
        SELECT CONCAT('%s', 'y') AS v;
        """
            .formatted(noisyFile(), "x".repeat(17 << 20));
    List<String> lines =
        mysql(
            script,
            "--compression-algorithms=" + algorithm,
            "--zstd-compression-level=7",
            "--ssl-mode=" + tls);
    assertThat(lines.subList(0, 2))
        .containsExactly("Compression_algorithm\t" + algorithm, "Compression_level\t" + level);
    assertThat(lines.subList(2, 5002)).isEqualTo(Files.readAllLines(noisyFile()));
    assertThat(lines.getLast().length()).isEqualTo((17 << 20) + 1);
  }

  @Test
  void algorithmThatTheVariableOmitsIsNotOffered() throws SQLException {
    server.define("protocol_compression_algorithms", "zstd,uncompressed");
    try (Connection connection =
            DriverManager.getConnection(server.mariadbUrl("useCompression=true"));
        Statement statement = connection.createStatement()) {
      assertThat(status(statement, "Compression")).isEqualTo("OFF");
    } finally {
      server.define("protocol_compression_algorithms", "zlib,zstd,uncompressed");
    }
  }

  /** The client that is installed beside MySQL 8.4's mysqld. */
  private static List<String> mysql(String script, String... options) throws Exception {
    Optional<Path> mysqld =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .map(folder -> Path.of(folder, "mysqld"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(mysqld.isPresent(), "mysqld is not installed");
    Path client = mysqld.get().toRealPath().resolveSibling("mysql");
    assumeTrue(Files.isExecutable(client), "the mysql client of MySQL 8.4 is not installed");
    List<String> command =
        new ArrayList<>(
            List.of(
                client.toString(),
                "--no-defaults",
                "-h127.0.0.1",
                "-P" + server.port,
                "-uroot",
                "-N",
                "--local-infile",
                "--max-allowed-packet=64M",
                "test"));
    command.addAll(List.of(options));
    Process process =
        new ProcessBuilder(command)
            .redirectInput(Files.writeString(directory.resolve("script.sql"), script).toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%.300s", output).isZero();
    return output.lines().toList();
  }
}
