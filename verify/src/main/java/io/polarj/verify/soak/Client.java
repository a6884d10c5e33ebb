package io.polarj.verify.soak;

import io.polarj.bench.jdbc.Endpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;

/** A connection that opens on first use, and again after it has failed. Not thread-safe. */
final class Client implements AutoCloseable {
  private final Endpoint endpoint;
  private final Map<String, PreparedStatement> prepared = new HashMap<>();
  private Connection connection;

  Client(Endpoint endpoint) {
    this.endpoint = endpoint;
  }

  Connection connection() throws SQLException {
    if (connection == null || connection.isClosed()) {
      prepared.clear();
      connection = endpoint.connect();
    }
    return connection;
  }

  /** Sends each statement as text, and discards its result. */
  void run(String... statements) throws SQLException {
    for (String sql : statements) {
      try (Statement statement = connection().createStatement()) {
        statement.execute(sql);
      } catch (SQLException e) {
        throw withContext(sql, e);
      }
    }
  }

  /** Runs a statement that stays prepared for the life of the connection. */
  void runPrepared(String sql, Object... parameters) throws SQLException {
    try {
      Connection open = connection();
      if (!prepared.containsKey(sql)) {
        prepared.put(sql, open.prepareStatement(sql));
      }
      PreparedStatement statement = prepared.get(sql);
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      statement.execute();
    } catch (SQLException e) {
      throw withContext(sql, e);
    }
  }

  /** The first column of the first row, which must exist. */
  String value(String sql) throws SQLException {
    try (Statement statement = connection().createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      if (!rows.next()) {
        throw new SQLException("the result is empty");
      }
      return rows.getString(1);
    } catch (SQLException e) {
      throw withContext(sql, e);
    }
  }

  private SQLException withContext(String sql, SQLException e) {
    return new SQLException(
        "%s, from %s for: %.200s".formatted(e.getMessage(), endpoint, sql),
        e.getSQLState(),
        e.getErrorCode(),
        e);
  }

  @Override
  public void close() throws SQLException {
    if (connection != null) {
      connection.close();
    }
  }
}
