package io.polarj.server.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A disposable MariaDB with a binlog, on loopback. Its root has no password. */
final class PrivateMariadb implements AutoCloseable {
  private static final Path SERVER = Path.of("/usr/sbin/mariadbd");

  private final Map<String, String> environment;
  private final Process process;
  private final int port;

  /** {@code certificates} has the files that MySQL generates for TLS. */
  PrivateMariadb(Path directory, Path certificates) throws IOException, InterruptedException {
    this(
        directory,
        Map.of(),
        "--ssl-cert=" + certificates.resolve("server-cert.pem"),
        "--ssl-key=" + certificates.resolve("server-key.pem"));
  }

  /** The variables and the options are added to the server's environment and command line. */
  PrivateMariadb(Path directory, Map<String, String> environment, String... options)
      throws IOException, InterruptedException {
    this.environment = environment;
    assumeTrue(Files.isExecutable(SERVER), "mariadbd is not installed");
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Path log = Files.createDirectories(directory).resolve("log");
    List<String> common =
        List.of(
            "--no-defaults",
            "--datadir=" + directory.resolve("data"),
            "--tmpdir=" + directory,
            "--user=" + System.getProperty("user.name"),
            "--innodb-buffer-pool-size=32M",
            "--innodb-log-file-size=8M",
            "--innodb-flush-log-at-trx-commit=0",
            "--debug-no-sync");
    assertThat(
            start(
                    log,
                    "mariadb-install-db",
                    common,
                    "--auth-root-authentication-method=normal",
                    "--skip-test-db",
                    "--skip-name-resolve")
                .waitFor())
        .as(() -> read(log))
        .isZero();
    process =
        start(
            log,
            SERVER.toString(),
            Stream.concat(common.stream(), Stream.of(options)).toList(),
            "--port=" + port,
            "--bind-address=127.0.0.1",
            "--socket=s",
            "--skip-name-resolve",
            "--log-bin=binlog",
            "--binlog-format=ROW",
            "--server-id=1",
            "--character-set-server=utf8mb4");
    Servers.await(() -> read(log).contains("ready for connections") || !process.isAlive());
    assertThat(process.isAlive()).as(() -> read(log)).isTrue();
  }

  private Process start(Path log, String program, List<String> common, String... more)
      throws IOException {
    List<String> command =
        Stream.of(List.of(program), common, List.of(more)).flatMap(List::stream).toList();
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
