package io.polarj.sql.reference;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.polarj.reference.MysqlRelease;
import io.polarj.reference.PrivateMysql;
import io.polarj.sql.lex.Identifiers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A disposable MySQL server that replicates from a source on loopback, where {@code root} has no
 * password. Not thread-safe.
 */
public final class PrivateReplica implements AutoCloseable {
  private static final Duration CATCH_UP_LIMIT = Duration.ofMinutes(4);
  private static final String USER_SCHEMAS =
      "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')";

  /** Each query ends with the column that names a database. */
  private static final List<String> DEFINITIONS =
      List.of(
          "SELECT schema_name, default_collation_name FROM information_schema.schemata WHERE schema_name",
          "SELECT table_schema, table_name, table_type FROM information_schema.tables WHERE table_schema",
          "SELECT table_schema, table_name, index_name, seq_in_index, column_name, non_unique FROM information_schema.statistics WHERE table_schema",
          "SELECT table_schema, table_name, constraint_name FROM information_schema.table_constraints WHERE table_schema",
          "SELECT table_schema, table_name, definer FROM information_schema.views WHERE table_schema",
          "SELECT routine_schema, routine_name, definer FROM information_schema.routines WHERE routine_schema",
          "SELECT trigger_schema, trigger_name, definer FROM information_schema.triggers WHERE trigger_schema",
          "SELECT event_schema, event_name, definer FROM information_schema.events WHERE event_schema");

  private final PrivateMysql mysql;

  private PrivateReplica(PrivateMysql mysql) {
    this.mysql = mysql;
  }

  /** Adds GTIDs to a server with the given options. It follows nothing yet. */
  public static PrivateReplica start(String... options) throws IOException {
    return start(MysqlRelease.DEFAULT, options);
  }

  public static PrivateReplica start(MysqlRelease release, String... options) throws IOException {
    Stream<String> own =
        Stream.of(
            "--server-id=2",
            "--gtid-mode=ON",
            "--enforce-gtid-consistency=ON",
            "--relay-log=relay");
    return new PrivateReplica(
        PrivateMysql.start(release, Stream.concat(own, Stream.of(options)).toArray(String[]::new)));
  }

  /** One of MySQL's client programs, which lie beside the {@code mysqld} on the PATH. */
  public static Path program(String name) throws IOException {
    for (String directory : System.getenv("PATH").split(":", -1)) {
      Path server = Path.of(directory, "mysqld");
      if (Files.isExecutable(server)) {
        return server.toRealPath().resolveSibling(name);
      }
    }
    throw new IOException(
        "Cannot find " + name + ". Install MySQL 8.4 and put mysqld on the PATH.");
  }

  public PrivateMysql mysql() {
    return mysql;
  }

  /** Starts to replicate by GTID. */
  public void follow(int sourcePort) throws SQLException {
    run(
        "STOP REPLICA",
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_USER = 'root', SOURCE_SSL = 0, SOURCE_AUTO_POSITION = 1, SOURCE_CONNECT_RETRY = 1, SOURCE_RETRY_COUNT = 1000, SOURCE_PORT = "
            + sourcePort,
        "START REPLICA");
  }

  /** Stops replicating, and drops the databases. */
  public void clear() throws SQLException {
    run("STOP REPLICA", "RESET REPLICA");
    try (Connection connection = connect(mysql.port());
        Statement statement = connection.createStatement()) {
      statement.execute("SET foreign_key_checks = 0");
      for (List<String> schema : rows(connection, DEFINITIONS.getFirst() + " " + USER_SCHEMAS)) {
        statement.execute("DROP DATABASE " + Identifiers.quote(schema.getFirst()));
      }
    }
  }

  public void run(String... statements) throws SQLException {
    try (Connection connection = connect(mysql.port());
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Waits for the source's current transactions. Throws the error if replication stops. */
  public void catchUp(int sourcePort) throws SQLException {
    try (Connection source = connect(sourcePort);
        Connection replica = connect(mysql.port())) {
      String wait =
          "SELECT WAIT_FOR_EXECUTED_GTID_SET('%s', 0.2)"
              .formatted(rows(source, "SELECT @@global.gtid_executed").getFirst().getFirst());
      long start = System.nanoTime();
      while (!rows(replica, wait).getFirst().getFirst().equals("0")) {
        requireRunning(replica);
        if (System.nanoTime() - start > CATCH_UP_LIMIT.toNanos()) {
          throw new SQLException("the replica did not catch up:\n" + mysql.log());
        }
      }
    }
  }

  private void requireRunning(Connection replica) throws SQLException {
    try (Statement statement = replica.createStatement();
        ResultSet status = statement.executeQuery("SHOW REPLICA STATUS")) {
      status.next();
      if (status.getString("Replica_IO_Running").equals("No")) {
        throw new SQLException(status.getString("Last_IO_Error"));
      }
      if (status.getString("Replica_SQL_Running").equals("No")) {
        // The status names only the worker that has the error.
        throw new SQLException(
            mysql
                .log()
                .lines()
                .filter(line -> line.contains("[ERROR]"))
                .toList()
                .reversed()
                .stream()
                .limit(2)
                .collect(Collectors.joining("\n")));
      }
    }
  }

  /** Catches up, and describes the definitions and rows that only one of the servers has. */
  public List<String> differences(int sourcePort) throws SQLException {
    catchUp(sourcePort);
    Map<List<String>, Integer> surplus = new LinkedHashMap<>();
    contents(sourcePort).forEach(row -> surplus.merge(row, 1, Integer::sum));
    contents(mysql.port()).forEach(row -> surplus.merge(row, -1, Integer::sum));
    return surplus.entrySet().stream()
        .filter(entry -> entry.getValue() != 0)
        .map(entry ->
            "only the %s has %.500s"
                .formatted(entry.getValue() > 0 ? "source" : "replica", entry.getKey()))
        .toList();
  }

  private static List<List<String>> contents(int port) throws SQLException {
    List<List<String>> contents = new ArrayList<>();
    try (Connection server = connect(port)) {
      for (String query : DEFINITIONS) {
        contents.addAll(rows(server, query + " " + USER_SCHEMAS));
      }
      for (List<String> name :
          rows(
              server,
              "SELECT table_schema, table_name FROM information_schema.tables WHERE table_type = 'BASE TABLE' AND table_schema "
                  + USER_SCHEMAS)) {
        String table = Identifiers.quote(name.get(0)) + "." + Identifiers.quote(name.get(1));
        StringJoiner query = new StringJoiner(", ", "SELECT ", " FROM " + table);
        List<List<String>> columns = rows(server, "SHOW COLUMNS FROM " + table);
        columns.forEach(column ->
            contents.add(List.of(table, column.get(0), logged(column.get(1)), column.get(2))));
        columns.forEach(column -> query.add(Identifiers.quote(column.get(0))));
        rows(server, query.toString()).forEach(row -> contents.add(List.of(table, row.toString())));
      }
    }
    return contents;
  }

  /** The binary log has BLOB in place of VECTOR. */
  private static String logged(String type) {
    return type.startsWith("vector(") ? "blob" : type;
  }

  private static List<List<String>> rows(Connection server, String query) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = server.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(text(result, i));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /** Strings are read as bytes, so that binary values survive. */
  private static String text(ResultSet result, int column) throws SQLException {
    return switch (result.getMetaData().getColumnType(column)) {
      case Types.BIT, Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
          result.getBytes(column) == null ? null : new String(result.getBytes(column), ISO_8859_1);
      default -> result.getString(column);
    };
  }

  private static Connection connect(int port) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:"
            + port
            + "/?user=root&tinyInt1isBit=false&yearIsDateType=false&sessionVariables=time_zone='+00:00'");
  }

  @Override
  public void close() {
    mysql.close();
  }
}
