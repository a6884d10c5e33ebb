package io.polarj.sql.corpus;

import static java.util.stream.Collectors.joining;

import java.sql.Blob;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A connection that runs queries with one driver and protocol, and returns what JDBC reports. */
@NullMarked
final class JdbcClient implements AutoCloseable {
  /** A table with one row of every {@link Operand}, and its empty twin. */
  static final String FILLED = "t";

  static final String EMPTY = "no_rows";

  private static final int MAX_SHOWN = 100;

  enum Driver {
    MYSQL_TEXT("mysql", ""),
    MYSQL_PREPARED("mysql", "&useServerPrepStmts=true&emulateUnsupportedPstmts=false"),
    MARIADB_TEXT("mariadb", ""),
    MARIADB_PREPARED("mariadb", "&useServerPrepStmts=true&cachePrepStmts=false");

    private final String scheme;
    private final String options;

    Driver(String scheme, String options) {
      this.scheme = scheme;
      this.options = options;
    }
  }

  /**
   * A result column. Without a value in the first row, {@code valueClass} is the announced class.
   */
  record Report(
      String valueClass,
      String value,
      String typeName,
      boolean signed,
      int precision,
      int scale,
      int displaySize) {
    @Override
    public String toString() {
      return "%s(%d,%d) of width %d%s: %s %s"
          .formatted(
              typeName, precision, scale, displaySize, signed ? ", signed" : "", valueClass, value);
    }
  }

  private final Connection connection;

  /** Connects to the server on loopback, and creates the tables in a new database. */
  JdbcClient(Driver driver, int port, String database) throws SQLException {
    connection =
        DriverManager.getConnection(
            "jdbc:%s://127.0.0.1:%d/?user=root%s".formatted(driver.scheme, port, driver.options));
    String columns =
        Operand.COLUMNS.stream().map(c -> c.name() + " " + c.type()).collect(joining(", "));
    String row = Operand.COLUMNS.stream().map(Operand::value).collect(joining(", "));
    run(
        List.of(
            "DROP DATABASE IF EXISTS " + database,
            "CREATE DATABASE " + database + " CHARSET utf8mb4"));
    connection.setCatalog(database);
    run(
        List.of(
            "SET time_zone = '+01:00', timestamp = 1700000000, max_execution_time = 60000",
            "CREATE TABLE " + FILLED + " (" + columns + ")",
            "CREATE TABLE " + EMPTY + " LIKE " + FILLED,
            "INSERT INTO " + FILLED + " VALUES (" + row + ")"));
  }

  private void run(List<String> statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Runs the statements, and reports the columns of the last one. */
  List<Report> query(List<String> statements) throws SQLException {
    run(statements.subList(0, statements.size() - 1));
    try (PreparedStatement statement = connection.prepareStatement(statements.getLast());
        ResultSet rows = statement.executeQuery()) {
      ResultSetMetaData columns = rows.getMetaData();
      boolean hasRow = rows.next();
      List<Report> reports = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        Object value = hasRow ? value(rows, i) : null;
        reports.add(
            new Report(
                value == null || value instanceof Exception
                    ? columns.getColumnClassName(i).replace("[B", "byte[]")
                    : value.getClass().getTypeName(),
                text(value),
                columns.getColumnTypeName(i),
                columns.isSigned(i),
                columns.getPrecision(i),
                columns.getScale(i),
                columns.getColumnDisplaySize(i)));
      }
      while (hasRow) {
        hasRow = rows.next();
      }
      return reports;
    }
  }

  /** The class and text of each cell that describes the tables, a key and a procedure. */
  List<String> catalog() throws SQLException {
    String parameters =
        Operand.COLUMNS.stream().map(c -> c.name() + " " + c.type()).collect(joining(", "));
    run(
        List.of(
            "CREATE TABLE parent (id INT PRIMARY KEY, name VARCHAR(9) DEFAULT 'x', KEY (name(3)))",
            "CREATE TABLE child (id INT, CONSTRAINT k FOREIGN KEY (id) REFERENCES parent (id))",
            "CREATE PROCEDURE all_types(" + parameters + ") BEGIN END"));
    DatabaseMetaData data = connection.getMetaData();
    String database = connection.getCatalog();
    List<String> cells = new ArrayList<>();
    addCells(data.getTables(database, null, "parent", null), "TABLE_NAME", cells);
    addCells(data.getColumns(database, null, FILLED, "%"), "COLUMN_NAME", cells);
    addCells(data.getColumns(database, null, "parent", "%"), "COLUMN_NAME", cells);
    addCells(data.getPrimaryKeys(database, null, "parent"), "PK_NAME", cells);
    addCells(data.getIndexInfo(database, null, "parent", false, true), "INDEX_NAME", cells);
    addCells(data.getImportedKeys(database, null, "child"), "FK_NAME", cells);
    addCells(data.getProcedureColumns(database, null, "all_types", "%"), "COLUMN_NAME", cells);
    return cells;
  }

  private static void addCells(ResultSet rows, String key, List<String> cells) throws SQLException {
    try (rows) {
      ResultSetMetaData columns = rows.getMetaData();
      while (rows.next()) {
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          Object value = value(rows, i);
          String type = value == null ? "" : value.getClass().getSimpleName();
          cells.add(
              "%s.%s: %s %s"
                  .formatted(rows.getString(key), columns.getColumnLabel(i), type, text(value)));
        }
      }
    }
  }

  /** A driver's refusal, of a zero date for example, is a result like any other. */
  private static @Nullable Object value(ResultSet rows, int column) {
    try {
      return rows.getObject(column);
    } catch (SQLException | DateTimeException | IllegalArgumentException refusal) {
      return refusal;
    }
  }

  private static String text(@Nullable Object value) throws SQLException {
    return switch (value) {
      case null -> "NULL";
      case Exception refusal -> refusal.getClass().getName();
      case Blob blob -> text(blob.getBytes(1, (int) blob.length()));
      case byte[] bytes ->
          "0x" + HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, MAX_SHOWN));
      case String text when text.length() > MAX_SHOWN -> text.substring(0, MAX_SHOWN);
      default -> value.toString();
    };
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
