package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.store.StoreException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Opens connections to PolarCtrl's database.
 *
 * <p>On a database server, every wait has a limit. Lock waits end before the client gives up,
 * because a server keeps the waiting session of a client that has disconnected.
 *
 * @param shared whether other instances are waiting to take over. The server then ends a
 *     transaction whose client has vanished, because its row lock would block every successor.
 */
record StoreConnector(String url, boolean shared) {
  private static final int SHARED_TIMEOUT_SECONDS = 5;
  private static final int SINGLE_TIMEOUT_SECONDS = 15;
  private static final int IDLE_TRANSACTION_SECONDS = 2;

  /** A successor must outwait the open transaction of a lost host. */
  private static final int LOCK_TIMEOUT_SECONDS = IDLE_TRANSACTION_SECONDS + 1;

  Connection connect() throws SQLException {
    DriverManager.getDriver(url); // Unlike getConnection, it fails without quoting the password.
    Connection connection = DriverManager.getConnection(url, defaults());
    try (Statement statement = connection.createStatement()) {
      for (String limit : limits(connection.getMetaData().getDatabaseProductName())) {
        statement.execute("SET " + limit);
      }
      return connection;
    } catch (SQLException | RuntimeException e) {
      try (connection) {
        throw e;
      }
    }
  }

  /** Driver properties that the URL can override. */
  private Properties defaults() {
    int seconds = shared ? SHARED_TIMEOUT_SECONDS : SINGLE_TIMEOUT_SECONDS;
    Properties defaults = new Properties();
    if (url.startsWith("jdbc:postgresql:")) {
      defaults.setProperty("targetServerType", "primary");
      defaults.setProperty("hostRecheckSeconds", "1");
      defaults.setProperty("connectTimeout", String.valueOf(seconds));
      defaults.setProperty("socketTimeout", String.valueOf(seconds));
    } else if (url.matches("jdbc:(mariadb|mysql):.*")) {
      defaults.setProperty("connectTimeout", String.valueOf(seconds * 1000));
      defaults.setProperty("socketTimeout", String.valueOf(seconds * 1000));
    }
    return defaults;
  }

  /** Other databases keep their own limits. */
  private List<String> limits(String product) {
    List<String> limits = new ArrayList<>();
    if (product.equals("PostgreSQL")) {
      limits.add("lock_timeout = " + LOCK_TIMEOUT_SECONDS * 1000);
      if (shared) {
        limits.add("idle_in_transaction_session_timeout = " + IDLE_TRANSACTION_SECONDS * 1000);
      }
    } else if (product.equals("MariaDB") || product.equals("MySQL")) {
      limits.add("innodb_lock_wait_timeout = " + LOCK_TIMEOUT_SECONDS);
      limits.add("lock_wait_timeout = " + LOCK_TIMEOUT_SECONDS);
      if (shared && product.equals("MariaDB")) {
        limits.add("idle_transaction_timeout = " + IDLE_TRANSACTION_SECONDS);
      }
    }
    return limits;
  }

  void checkAccess(long clusterId) {
    try (Connection connection = connect()) {
      CtrlSchema.requireCluster(connection, clusterId);
    } catch (SQLException e) {
      // Class 08 is a connection failure, and class 57 a server that is starting or stopping.
      // Class 25 and the error code 1290 mean that it is read-only, as during its switchover.
      boolean unavailable =
          String.valueOf(e.getSQLState()).matches("(08|25|57).*") || e.getErrorCode() == 1290;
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
