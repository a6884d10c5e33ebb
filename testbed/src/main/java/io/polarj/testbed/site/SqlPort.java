package io.polarj.testbed.site;

import io.polarj.server.config.StartException;
import io.polarj.testbed.support.Waits;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A client port of a cluster, with root's password. */
@NullMarked
public record SqlPort(String host, int port, String password) {
  /** A lost host closes no connections, so only its missing keepalive replies show the loss. */
  private static final String KEEPALIVE = "?tcpKeepIdle=3&tcpKeepInterval=1&tcpKeepCount=5";

  /** Lets clients use the binary protocol, and commands with several statements. */
  private static final String PROTOCOL = "&useServerPrepStmts=true&allowMultiQueries=true";

  public interface Work<T> {
    T run(Statement statement) throws SQLException;
  }

  public static SqlPort local(int port) {
    return new SqlPort("127.0.0.1", port, "");
  }

  /** One port on each of these hosts. */
  public static List<SqlPort> on(Site site, List<SiteHost> hosts, int port) {
    String password = site.rootPassword();
    return hosts.stream().map(host -> new SqlPort(host.address(), port, password)).toList();
  }

  /** Sets no socket timeout: the cluster must release the clients of a frozen primary itself. */
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://" + this + "/" + KEEPALIVE + PROTOCOL, "root", password);
  }

  public Connection connectWithDeadline() throws SQLException {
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
  public long number(String query) {
    return retry(statement -> number(statement, query));
  }

  public static long number(Statement statement, String query) throws SQLException {
    try (ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(row.getMetaData().getColumnCount());
    }
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
