package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;

/** A connection with shorthands for tests. */
record SqlSession(Connection connection) implements AutoCloseable {
  static SqlSession open(String url) throws SQLException {
    return new SqlSession(DriverManager.getConnection(url));
  }

  /** Runs the statements and returns the last column of the last one's first row, or null. */
  String run(String... statements) {
    String value = null;
    for (String sql : statements) {
      try {
        value = execute(sql);
      } catch (SQLException e) {
        throw new AssertionError(sql, e);
      }
    }
    return value;
  }

  CompletableFuture<String> start(String sql) {
    return CompletableFuture.supplyAsync(() -> run(sql), work -> Thread.ofPlatform().start(work));
  }

  /** Asserts that the statement fails with this error code, and returns the message. */
  String fails(int code, String sql) {
    SQLException error = catchThrowableOfType(SQLException.class, () -> execute(sql));
    assertThat(error == null ? 0 : error.getErrorCode()).as("%s: %s", sql, error).isEqualTo(code);
    return error.getMessage();
  }

  private String execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
      return rows != null && rows.next()
          ? rows.getString(rows.getMetaData().getColumnCount())
          : null;
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
