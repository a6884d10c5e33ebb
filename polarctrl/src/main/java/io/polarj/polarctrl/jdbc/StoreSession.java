package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.store.StoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A connection to PolarCtrl's database that runs transactions, and reconnects to a server after an
 * error. On H2, {@code CHECKPOINT SYNC} follows each write, because a commit alone does not sync.
 */
final class StoreSession implements AutoCloseable {
  private static final int VALIDATION_SECONDS = 5;

  /** The statements of a transaction that changes the database. */
  interface Work {
    void run(Sql sql) throws SQLException;
  }

  /** The statements of a read-only transaction. */
  interface Query<T> {
    T run(Sql sql) throws SQLException;
  }

  private final StoreConnector connector;
  private final boolean h2;
  private Connection connection;

  /** Whether the connection has had an error, and may lead to a former primary. */
  private boolean stale;

  /** The connection starts in autocommit mode, which a {@link Takeover} needs. */
  StoreSession(StoreConnector connector) throws SQLException {
    this.connector = connector;
    this.connection = connector.connect();
    this.h2 = connector.url().startsWith("jdbc:h2:");
  }

  Connection connection() {
    return connection;
  }

  /** Whether a new connection can succeed where this one has failed. */
  boolean reconnects() {
    return !h2;
  }

  <T> T read(Query<T> query) throws SQLException {
    try {
      reconnect();
      T result = query.run(new Sql(connection));
      // An open transaction would block DDL on the server, even after this process has vanished.
      connection.commit();
      return result;
    } catch (SQLException e) {
      stale = true;
      throw e;
    }
  }

  void write(Work work) throws SQLException {
    reconnect();
    try {
      work.run(new Sql(connection));
      commit();
    } catch (StoreException e) {
      rollback(e);
      throw e;
    } catch (SQLException e) {
      rollback(e);
      stale = true;
      throw e;
    }
  }

  void commit() throws SQLException {
    connection.commit();
    if (h2) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("CHECKPOINT SYNC");
      }
    }
  }

  /** If the connection is broken, the server rolls back by itself. */
  private void rollback(Exception cause) {
    try {
      connection.rollback();
    } catch (SQLException e) {
      cause.addSuppressed(e);
    }
  }

  /** A database server may have been restarted since the last transaction. */
  private void reconnect() throws SQLException {
    if (reconnects() && (stale || !connection.isValid(VALIDATION_SECONDS))) {
      connection.close();
      connection = connector.connect();
      connection.setAutoCommit(false);
      stale = false;
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
