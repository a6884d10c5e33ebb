package io.polarj.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A PostgreSQL server for PolarCtrl's state. It ends with {@link #stop} or with its sandbox. */
final class PostgresServer {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final String NOBODY = "65534";

  private final Path directory;
  private final String host;
  private final int port;

  PostgresServer(Path directory, String host) throws IOException, InterruptedException {
    this(directory, host, 5432, null);
  }

  /** A streaming standby of {@code source}, unless that is null. */
  PostgresServer(Path directory, String host, int port, PostgresServer source)
      throws IOException, InterruptedException {
    this.directory = directory;
    this.host = host;
    this.port = port;
    Program.run("install", "-d", "-m", "700", "-o", NOBODY, directory.toString());
    Program.run("chmod", "a+x", directory.getParent().toString());
    if (source == null) {
      run(directory, "initdb", "--no-sync", "--auth=trust", "--username=polarj", "--no-locale");
      Files.writeString(
          directory.resolve("pg_hba.conf"),
          "host all polarj samenet trust\nhost replication polarj samenet trust\n");
    } else {
      run(
          directory,
          "pg_basebackup",
          "-NR",
          "-cfast",
          "-Upolarj",
          "-h" + source.host,
          "-p" + source.port);
    }
    String options = "-F -h " + host + " -p " + port + " -c unix_socket_directories=''";
    run(
        directory,
        "pg_ctl",
        "start",
        "-w",
        "-l",
        directory.resolve("server.log").toString(),
        "-o",
        options);
  }

  String address() {
    return host + ":" + port;
  }

  /** Changes a setting for all sessions, without closing them. */
  void set(String setting, String value) throws SQLException {
    try (SqlSession sql = SqlSession.open(url("postgres"))) {
      sql.run("ALTER SYSTEM SET " + setting + " = '" + value + "'");
      sql.run("SELECT pg_reload_conf()");
    }
  }

  void promote() throws IOException, InterruptedException {
    run(directory, "pg_ctl", "promote", "-w");
  }

  void stop() throws IOException, InterruptedException {
    run(directory, "pg_ctl", "stop", "-w", "-m", "immediate");
  }

  /** Creates a database and returns its URL. */
  String createDatabase(String name) throws SQLException {
    try (SqlSession sql = SqlSession.open(url("postgres"))) {
      sql.run("CREATE DATABASE " + name);
    }
    return url(name);
  }

  String url(String database) {
    return "jdbc:postgresql://" + address() + "/" + database + "?user=polarj";
  }

  /** PostgreSQL refuses to run as root. */
  private static void run(Path directory, String program, String... arguments)
      throws IOException, InterruptedException {
    List<String> prefix =
        List.of(
            "setpriv",
            "--reuid",
            NOBODY,
            "--regid",
            NOBODY,
            "--clear-groups",
            locate(program),
            "-D",
            directory.toString());
    Program.run(
        new ProcessBuilder(Stream.concat(prefix.stream(), Stream.of(arguments)).toList())
            .directory(directory.getRoot().toFile()));
  }

  /** Debian keeps the server's programs off the PATH. */
  private static String locate(String program) throws IOException {
    if (!Files.isDirectory(VERSIONS)) {
      return program;
    }
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions
          .map(version -> version.resolve("bin").resolve(program))
          .filter(Files::isExecutable)
          .max(Comparator.naturalOrder())
          .map(Path::toString)
          .orElse(program);
    }
  }
}
