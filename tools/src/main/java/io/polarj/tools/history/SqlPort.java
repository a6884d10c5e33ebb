package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import io.polarj.tools.support.Waits;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** A client port of a cluster, with root's password. */
@NullMarked
public record SqlPort(String host, int port, String password) {
  /** A lost host closes no connections, so only its missing keepalive replies show the loss. */
  private static final String KEEPALIVE = "?tcpKeepIdle=3&tcpKeepInterval=1&tcpKeepCount=5";

  public interface Work<T> {
    T run(Statement statement) throws SQLException;
  }

  static SqlPort local(int port) {
    return new SqlPort("127.0.0.1", port, "");
  }

  /** Sets no socket timeout: the cluster must release the clients of a frozen primary itself. */
  Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://" + this + "/" + KEEPALIVE, "root", password);
  }

  Connection connectWithDeadline() throws SQLException {
    Connection connection = connect();
    connection.setNetworkTimeout(Runnable::run, (int) Waits.LIMIT.toMillis());
    return connection;
  }

  /** Repeats the work after errors, since a slow machine can cause a timeout or a failover. */
  public <T> T retry(Work<T> work) {
    return Waits.retry(
        "statements at " + this + " keep failing",
        () -> {
          try (Connection connection = connectWithDeadline();
              Statement statement = connection.createStatement()) {
            return work.run(statement);
          } catch (SQLException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
          }
        });
  }

  /** Runs an idempotent statement. */
  public void execute(String sql) {
    var _ = retry(statement -> statement.execute(sql));
  }

  /** The number in the last column of a query's first row. */
  long number(String query) {
    return retry(statement -> {
      try (ResultSet row = statement.executeQuery(query)) {
        row.next();
        return row.getLong(row.getMetaData().getColumnCount());
      }
    });
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
