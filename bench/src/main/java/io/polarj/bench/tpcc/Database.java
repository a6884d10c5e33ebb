package io.polarj.bench.tpcc;

import io.polarj.bench.jdbc.Endpoint;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * A connection without autocommit that prepares each statement once. A result set is valid until
 * its statement is executed again. Used by one thread.
 */
final class Database implements AutoCloseable {
  private final Connection connection;
  private final Map<String, PreparedStatement> statements = new HashMap<>();

  Database(Endpoint endpoint, Isolation isolation) throws SQLException {
    connection = endpoint.connect();
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET SESSION TRANSACTION ISOLATION LEVEL " + isolation.sql());
      connection.setAutoCommit(false);
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  /** The caller has turned autocommit off. */
  Database(Connection connection) {
    this.connection = connection;
  }

  ResultSet query(String sql, Object... parameters) throws SQLException {
    return bind(sql, parameters).executeQuery();
  }

  /** Returns the result positioned on its first row, which must exist. */
  ResultSet row(String sql, Object... parameters) throws SQLException {
    ResultSet rows = query(sql, parameters);
    if (!rows.next()) {
      throw missingRow(sql, parameters);
    }
    return rows;
  }

  /** Executes a statement that must affect at least one row. */
  void write(String sql, Object... parameters) throws SQLException {
    if (bind(sql, parameters).executeUpdate() == 0) {
      throw missingRow(sql, parameters);
    }
  }

  void commit() throws SQLException {
    connection.commit();
  }

  void rollback() throws SQLException {
    connection.rollback();
  }

  private PreparedStatement bind(String sql, Object[] parameters) throws SQLException {
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      statements.put(sql, statement);
    }
    for (int i = 0; i < parameters.length; i++) {
      // The typed setters avoid the driver's linear search for a codec.
      switch (parameters[i]) {
        case Integer number -> statement.setInt(i + 1, number);
        case String text -> statement.setString(i + 1, text);
        case BigDecimal number -> statement.setBigDecimal(i + 1, number);
        default -> statement.setObject(i + 1, parameters[i]);
      }
    }
    return statement;
  }

  private static SQLException missingRow(String sql, Object[] parameters) {
    return new SQLException(
        "The data is inconsistent: no row for \"%s\" with %s. Run 'check' for details."
            .formatted(sql.replace('\n', ' '), Arrays.toString(parameters)));
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
