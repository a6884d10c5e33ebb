package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.state.StoreException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Opens connections to PolarCtrl's database.
 *
 * @param shared whether other instances are waiting to take over. A connection then times out
 *     instead of hanging, and the server ends a transaction whose client has vanished, because its
 *     row lock would block every successor.
 */
record StoreConnector(String url, boolean shared) {
  private static final int NETWORK_TIMEOUT_SECONDS = 5;
  private static final int IDLE_TRANSACTION_SECONDS = 2;

  Connection connect() throws SQLException {
    DriverManager.getDriver(url); // Unlike getConnection, it fails without quoting the password.
    if (!shared) {
      return DriverManager.getConnection(url);
    }
    DriverManager.setLoginTimeout(NETWORK_TIMEOUT_SECONDS);
    Connection connection = DriverManager.getConnection(url);
    try (Statement statement = connection.createStatement()) {
      connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_SECONDS * 1000);
      statement.execute(idleTimeout(connection.getMetaData().getDatabaseProductName()));
      return connection;
    } catch (SQLException | RuntimeException e) {
      try (connection) {
        throw e;
      }
    }
  }

  private static String idleTimeout(String product) {
    return switch (product) {
      case "PostgreSQL" ->
          "SET idle_in_transaction_session_timeout = " + IDLE_TRANSACTION_SECONDS * 1000;
      case "MariaDB" -> "SET idle_transaction_timeout = " + IDLE_TRANSACTION_SECONDS;
      // Other databases keep such a transaction until their own timeouts end it.
      default -> "SELECT 1";
    };
  }

  void checkAccess(long clusterId) {
    try (Connection connection = connect()) {
      CtrlSchema.requireCluster(connection, clusterId);
    } catch (SQLException e) {
      // Class 08 is a connection failure, and class 57 a server that is starting or stopping.
      boolean unavailable = String.valueOf(e.getSQLState()).matches("(08|57).*");
      if (!unavailable || !hasDriver()) {
        throw cannotOpen(e);
      }
    }
  }

  private boolean hasDriver() {
    try {
      return DriverManager.getDriver(url) != null;
    } catch (SQLException e) {
      return false;
    }
  }

  StoreException cannotOpen(SQLException cause) {
    return new StoreException(
        "cannot open PolarCtrl's database " + this + ": " + cause.getMessage(), cause);
  }

  /** The URL without its parameters, which may include a password. */
  @Override
  public String toString() {
    return url.split("[?;]", 2)[0];
  }
}
