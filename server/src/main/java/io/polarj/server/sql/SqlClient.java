package io.polarj.server.sql;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.util.constants.ServerStatus;

/** Runs statements on one connection and prints their results, warnings and errors. */
final class SqlClient {
  private static final int FETCH_ROWS = 1000;

  /**
   * How results are printed.
   *
   * @param table tables and row counts for a reader, instead of tab-separated values
   */
  record Format(boolean table, boolean columnNames) {}

  private final Connection connection;
  private final Format format;
  private final PrintWriter out;
  private final PrintWriter err;

  SqlClient(Connection connection, Format format, PrintWriter out, PrintWriter err) {
    this.connection = connection;
    this.format = format;
    this.out = out;
    this.err = err;
  }

  /** A splitter that follows the session's sql_mode. */
  ScriptSplitter newSplitter() {
    return new ScriptSplitter(
        () -> (connection.getContext().getServerStatus() & ServerStatus.NO_BACKSLASH_ESCAPES) == 0);
  }

  /** Stops at the first statement that fails, and returns whether all succeeded. */
  boolean run(List<ScriptSplitter.Statement> statements) {
    for (ScriptSplitter.Statement statement : statements) {
      try {
        execute(statement);
      } catch (SQLException e) {
        report(
            "ERROR %d (%s) at line %d"
                .formatted(e.getErrorCode(), e.getSQLState(), statement.line()),
            e);
        return false;
      }
    }
    return true;
  }

  /** Cancels the running statement. Thread-safe. */
  void cancel() {
    try {
      connection.cancelCurrentQuery();
    } catch (SQLException e) {
      report("Cannot cancel the statement", e);
    }
  }

  boolean isConnected() {
    return !connection.isClosed();
  }

  private void execute(ScriptSplitter.Statement input) throws SQLException {
    long startNanos = System.nanoTime();
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.setFetchSize(FETCH_ROWS);
      boolean hasRows = statement.execute(input.sql());
      while (hasRows || statement.getLargeUpdateCount() >= 0) {
        long count =
            hasRows
                ? print(statement.getResultSet(), input.vertical())
                : statement.getLargeUpdateCount();
        if (format.table()) {
          out.printf(
              "%d %s%s (%.3f s)%n%n",
              count,
              count == 1 ? "row" : "rows",
              hasRows ? "" : " affected",
              (System.nanoTime() - startNanos) / 1e9);
        }
        hasRows = statement.getMoreResults();
      }
      if (format.table()) {
        for (SQLWarning next = statement.getWarnings();
            next != null;
            next = next.getNextWarning()) {
          report("Warning " + next.getErrorCode(), next);
        }
      }
    }
    out.flush();
  }

  private long print(ResultSet rows, boolean vertical) throws SQLException {
    ResultPrinter printer = new ResultPrinter(rows, out);
    if (vertical) {
      return printer.vertical();
    }
    return format.table()
        ? printer.table(format.columnNames())
        : printer.tabSeparated(format.columnNames());
  }

  private void report(String heading, SQLException e) {
    out.flush();
    err.println(heading + ": " + ResultPrinter.printable(serverMessage(e)));
    err.flush();
  }

  /** The message without the driver's prefix. */
  static String serverMessage(SQLException e) {
    return e.getMessage().replaceFirst("^\\(conn=\\d+\\) ", "");
  }
}
