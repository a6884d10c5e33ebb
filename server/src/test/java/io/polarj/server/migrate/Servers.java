package io.polarj.server.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine;

/** What the tests do on a server, which they name by its port. */
final class Servers {
  static final String PASSWORD = "it's \\ secret";
  static final String DATABASES = "shop,odd `name";

  /** The exit code of {@code polarj migrate}, and all that it has printed. */
  record Result(int code, String out) {
    String done() {
      assertThat(code).as(out).isZero();
      return out;
    }

    String failed() {
      assertThat(code).as(out).isEqualTo(1);
      return out;
    }
  }

  private Servers() {}

  static void run(int port, String... statements) {
    try (Client client = TestNode.connect(port)) {
      Arrays.stream(statements).forEach(client::execute);
    }
  }

  static List<String> column(int port, String query) {
    try (Client client = TestNode.connect(port)) {
      return client.column(query);
    }
  }

  static String value(int port, String query) {
    return column(port, query).getFirst();
  }

  /** The code with which the server refuses a statement. */
  static int error(int port, String statement) {
    try {
      run(port, statement);
      return 0;
    } catch (ServerError e) {
      return e.code();
    }
  }

  /** Runs a file of {@code resources/migration} after the given statements. */
  static void script(int port, String name, String... first) throws IOException {
    try (InputStream file = Servers.class.getResourceAsStream("/migration/" + name + ".sql")) {
      String[] statements = new String(file.readAllBytes(), StandardCharsets.UTF_8).split(";\n");
      run(
          port,
          Stream.concat(Arrays.stream(first), Arrays.stream(statements)).toArray(String[]::new));
    }
  }

  static BinlogPosition end(int source) {
    try (Client client = TestNode.connect(source)) {
      return BinlogPosition.endOfSource(client);
    }
  }

  static Map<String, String> status(int port) {
    try (Client client = TestNode.connect(port)) {
      return client.query("SHOW REPLICA STATUS").getFirst();
    }
  }

  static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      Retries.pause(Duration.ofMillis(50)); // Most conditions open a connection.
    }
  }

  /** Returns the error with which replication stops. */
  static String awaitStop(int port) {
    await(() -> status(port).get("Replica_SQL_Running").equals("No"));
    return problem(port);
  }

  /** The code and the text of the replica's error, or empty. */
  static String problem(int port) {
    Map<String, String> status = status(port);
    String side = status.get("Last_IO_Error").isEmpty() ? "Last_SQL_" : "Last_IO_";
    return status.get(side + "Error").isEmpty()
        ? ""
        : status.get(side + "Errno") + " " + status.get(side + "Error");
  }

  static void catchUp(int replica, int source) {
    BinlogPosition end = end(source);
    try (Target target = new Target(() -> connect(replica), new Retries(Duration.ZERO, _ -> {}))) {
      MigrationState.await(target, Duration.ofMinutes(4), state -> state.applied().includes(end));
    }
  }

  private static Connection connect(int port) {
    try {
      return TestNode.connect(port, "root", "");
    } catch (SQLException e) {
      throw new ServerError(false, e);
    }
  }

  static Result migrate(int port, String... arguments) {
    return migrate(port, new StringWriter(), arguments);
  }

  static Result migrate(int port, StringWriter out, String... arguments) {
    CommandLine command =
        new CommandLine(new MigrateCommand())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out));
    command.setExecutionExceptionHandler((e, _, _) -> {
      if (!(e instanceof StartException)) {
        throw e;
      }
      out.append(e.getMessage());
      return 1;
    });
    int code =
        command.execute(
            Stream.concat(Arrays.stream(arguments), Stream.of("--host=127.0.0.1", "--port=" + port))
                .toArray(String[]::new));
    return new Result(code, out.toString());
  }
}
