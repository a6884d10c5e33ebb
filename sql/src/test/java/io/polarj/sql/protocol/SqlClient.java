package io.polarj.sql.protocol;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;

/** A JDBC session on a {@link ServerFixture}. */
public final class SqlClient implements AutoCloseable {
  private final Connection connection;

  public SqlClient(int port, String user) throws SQLException {
    connection =
        DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + port + "/test?user=" + user);
  }

  /** The driver closes the connection if a reply takes longer. */
  public void disconnectAfter(int millis) throws SQLException {
    connection.setNetworkTimeout(Runnable::run, millis);
  }

  public void run(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** The statement's error code, or 0 if it succeeds. */
  public int error(String sql) {
    try {
      run(sql);
      return 0;
    } catch (SQLException e) {
      return e.getErrorCode();
    }
  }

  /** Each row as its values, separated by spaces. */
  public List<String> rows(String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        StringJoiner row = new StringJoiner(" ");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  public String row(String query) throws SQLException {
    return rows(query).getFirst();
  }

  /** Waits until the query returns a row. */
  public void await(String query) throws SQLException {
    while (rows(query).isEmpty()) {
      LockSupport.parkNanos(2_000_000);
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
