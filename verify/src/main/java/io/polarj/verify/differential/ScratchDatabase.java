package io.polarj.verify.differential;

import io.polarj.verify.prepared.Binding;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;

/** A connection with a database of its own, which is dropped on close. */
final class ScratchDatabase implements AutoCloseable {
  /** The sorted rows of a query, or its error. */
  record Answer(List<String> rows, int error, String message) {
    private static final Pattern TRAILING_ZEROS =
        Pattern.compile("(?:\\.|(\\.\\d*[1-9]))0+(?!\\d)");

    boolean failed() {
      return error != 0;
    }

    /** The answer without the trailing zeros of fractions. */
    Answer trimmed() {
      return new Answer(
          rows.stream().map(row -> TRAILING_ZEROS.matcher(row).replaceAll("$1")).sorted().toList(),
          error,
          message);
    }
  }

  private final Connection connection;
  private final String name = "differential_" + UUID.randomUUID().toString().replace('-', '_');
  private String examinedCounters;
  private Boolean hasBatches;

  ScratchDatabase(String url) throws SQLException {
    Properties options = new Properties();
    options.setProperty("useServerPrepStmts", "true");
    options.setProperty("cachePrepStmts", "false");
    connection =
        DriverManager.getConnection(url.replaceFirst("^jdbc:mysql:", "jdbc:mariadb:"), options);
    try {
      execute(
          "SET NAMES utf8mb4 COLLATE utf8mb4_0900_ai_ci, time_zone = '+02:00', timestamp = 1700000000");
      execute("CREATE DATABASE " + name + " COLLATE utf8mb4_0900_ai_ci");
      connection.setCatalog(name);
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  Answer text(Query query, String table) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return rows(statement.executeQuery(query.text(table)));
    } catch (SQLException e) {
      return error(e);
    }
  }

  /** Whether the server has batch execution, which MySQL does not. */
  boolean hasBatches() throws SQLException {
    if (hasBatches == null) {
      hasBatches = !status("Polarj_batch_runs").isEmpty();
    }
    return hasBatches;
  }

  /** Like {@link #text}, with batches wherever the plan can have them. */
  Answer onBatches(Query query, String table) throws SQLException {
    execute("SET polarj_batch_execution = FORCED");
    try {
      return text(query, table);
    } finally {
      execute("SET polarj_batch_execution = DEFAULT");
    }
  }

  Answer update(Query query, String table) throws SQLException {
    try {
      execute(query.text(table));
      return new Answer(List.of(), 0, "");
    } catch (SQLException e) {
      return error(e);
    }
  }

  /**
   * The session's count of rows examined. For MySQL, this is the number of handler reads without
   * index condition pushdown, which would hide the entries that it rejects.
   */
  long rowsExamined() throws SQLException {
    if (examinedCounters == null) {
      boolean polarj = !status("Polarj_rows_examined").isEmpty();
      examinedCounters = polarj ? "Polarj_rows_examined" : "Handler_read%";
      if (!polarj) {
        execute("SET optimizer_switch = 'index_condition_pushdown=off'");
      }
    }
    return status(examinedCounters).stream()
        .mapToLong(row -> Long.parseLong(row.substring(row.indexOf('|') + 1)))
        .sum();
  }

  private List<String> status(String pattern) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return rows(statement.executeQuery("SHOW SESSION STATUS LIKE '" + pattern + "'")).rows();
    }
  }

  Answer prepared(Query query, String table, Binding binding) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query.withPlaceholders(table))) {
      binding.bind(statement, query.parameters());
      return rows(statement.executeQuery());
    } catch (SQLException e) {
      return error(e);
    }
  }

  private static Answer rows(ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (result.next()) {
      StringJoiner row = new StringJoiner("|");
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        row.add(result.getString(i) == null ? "NULL" : result.getString(i));
      }
      rows.add(row.toString());
    }
    return new Answer(rows.stream().sorted().toList(), 0, "");
  }

  /** An error of the driver or of the connection ends the run. */
  private static Answer error(SQLException e) throws SQLException {
    if (e.getErrorCode() <= 0) {
      throw e;
    }
    return new Answer(List.of(), e.getErrorCode(), e.getMessage());
  }

  @Override
  public void close() throws SQLException {
    try (connection) {
      execute("DROP DATABASE " + name);
    }
  }
}
