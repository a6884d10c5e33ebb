package io.polarj.sql.corpus;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.value.type.NumericTypes;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders a server's responses as text: the column names and rows, the affected rows and the
 * generated key, or the error, followed by the warnings. Each named session has one connection, and
 * all use a newly created database.
 */
public final class Answers implements AutoCloseable {
  /** A comment with the bytes to send for LOAD DATA LOCAL. */
  private static final Pattern FILE = Pattern.compile("/\\* file:(.*)\\*/");

  private final String url;
  private final String database;
  private final boolean prepared;
  private final Map<String, Connection> sessions = new LinkedHashMap<>();
  private String firstStatement;

  /** {@code url} must end with a slash. {@code prepared} selects the binary protocol. */
  Answers(String url, String user, String database, boolean prepared) throws SQLException {
    this.url = url + "%s?" + user + "&useServerPrepStmts=" + prepared;
    this.database = database;
    this.prepared = prepared;
    try (Connection c = DriverManager.getConnection(this.url.formatted(""));
        Statement s = c.createStatement()) {
      s.execute("DROP DATABASE IF EXISTS " + database);
      s.execute("CREATE DATABASE " + database + " CHARACTER SET utf8mb4");
    }
  }

  /** Sets a statement that each session runs after the driver has set it up. */
  Answers beginningWith(String sql) {
    firstStatement = sql;
    return this;
  }

  private Connection session(String name) throws SQLException {
    Connection known = sessions.get(name);
    if (known == null) {
      known = DriverManager.getConnection(url.formatted(database));
      sessions.put(name, known);
      if (firstStatement != null) {
        try (Statement statement = known.createStatement()) {
          statement.execute(firstStatement);
        }
      }
    }
    return known;
  }

  public List<String> to(Example example) throws SQLException {
    Connection connection = session(example.session());
    List<String> lines = new ArrayList<>();
    try (Statement statement = run(connection, example.sql(), lines)) {
      if (statement != null) {
        ResultSet rows = statement.getResultSet();
        if (rows != null) {
          print(rows, example.types(), lines);
        } else {
          lines.add(changes(statement));
        }
        if (statement.getWarnings() != null) {
          warnings(connection, lines);
        }
      }
    }
    return lines;
  }

  /** Returns the executed statement, or null after adding its error to {@code lines}. */
  private Statement run(Connection connection, String sql, List<String> lines) throws SQLException {
    Statement statement = null;
    Matcher file = FILE.matcher(sql);
    boolean sendsFile = file.find();
    try {
      if (prepared && !sendsFile) {
        PreparedStatement p = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS);
        statement = p;
        p.execute();
      } else {
        statement = connection.createStatement();
        if (sendsFile) {
          statement
              .unwrap(org.mariadb.jdbc.Statement.class)
              .setLocalInfileInputStream(
                  new ByteArrayInputStream(
                      file.group(1).translateEscapes().getBytes(StandardCharsets.ISO_8859_1)));
        }
        statement.execute(sql, Statement.RETURN_GENERATED_KEYS);
      }
      return statement;
    } catch (SQLException e) {
      if (statement != null) {
        statement.close();
      }
      if (e.getErrorCode() == 0 || e.getErrorCode() == -1) {
        throw e;
      }
      lines.add("error " + e.getErrorCode() + " " + e.getSQLState() + ": " + message(e));
      return null;
    }
  }

  private static String message(SQLException e) {
    return oneLine(e.getMessage().replaceFirst("^\\(conn=\\d+\\) ", ""));
  }

  private static String changes(Statement statement) throws SQLException {
    String text = "rows " + statement.getUpdateCount();
    try (ResultSet keys = statement.getGeneratedKeys()) {
      return keys.next() && keys.getLong(1) != 0 ? text + ", key " + keys.getLong(1) : text;
    }
  }

  private static void warnings(Connection connection, List<String> lines) throws SQLException {
    try (Statement s = connection.createStatement();
        ResultSet rows = s.executeQuery("SHOW WARNINGS")) {
      while (rows.next()) {
        lines.add(
            rows.getString(1).toLowerCase(java.util.Locale.ROOT)
                + " "
                + rows.getInt(2)
                + ": "
                + oneLine(rows.getString(3)));
      }
    }
  }

  private void print(ResultSet rows, boolean types, List<String> lines) throws SQLException {
    ResultSetMetaData columns = rows.getMetaData();
    StringJoiner names = new StringJoiner(" | ");
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      String name = oneLine(columns.getColumnLabel(i));
      names.add(types ? name + " " + type(columns, i) : name);
    }
    lines.add(names.toString());
    while (rows.next()) {
      StringJoiner row = new StringJoiner(" | ");
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        row.add(value(rows, columns, i));
      }
      lines.add(row.toString());
    }
  }

  private static String type(ResultSetMetaData columns, int i) throws SQLException {
    return columns.getColumnTypeName(i)
        + "("
        + columns.getPrecision(i)
        + (columns.getScale(i) == 0 ? "" : "," + columns.getScale(i))
        + ")"
        + (columns.isNullable(i) == ResultSetMetaData.columnNoNulls ? " NOT NULL" : "");
  }

  private String value(ResultSet rows, ResultSetMetaData columns, int i) throws SQLException {
    String type = columns.getColumnTypeName(i);
    if (type.contains("BINARY") || type.endsWith("BLOB") || type.equals("BIT")) {
      byte[] bytes = rows.getBytes(i);
      return bytes == null ? "NULL" : "0x" + HexFormat.of().formatHex(bytes);
    }
    String value = rows.getString(i);
    if (prepared && value != null && (type.equals("DOUBLE") || type.equals("FLOAT"))) {
      // The server sent a binary value, which the driver formatted.
      boolean single = type.equals("FLOAT");
      return ValueText.of(
          single ? rows.getFloat(i) : rows.getDouble(i),
          NumericTypes.approximate(single ? TypeKind.FLOAT : TypeKind.DOUBLE, columns.getScale(i)));
    }
    return value == null ? "NULL" : oneLine(value);
  }

  private static String oneLine(String text) {
    return text.replace("\\", "\\\\")
        .replace("\n", "\\n")
        .replace("\r", "\\r")
        .replace("\0", "\\0");
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : sessions.values()) {
      connection.close();
    }
  }
}
