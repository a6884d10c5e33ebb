package io.polarj.bench.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.mariadb.jdbc.Configuration;

/**
 * A database on a server that speaks the MySQL protocol, or in DuckDB. Options in the URL,
 * including {@code user} and {@code password}, override the other components.
 *
 * @param prepared whether statements are prepared on the server or sent as text
 * @param duckDb the database, if the URL is DuckDB's
 */
public record Endpoint(
    String url, String user, String password, boolean prepared, Optional<DuckDb> duckDb) {
  private static final String SCHEME = "jdbc:mariadb:";

  public Endpoint {
    // Every server is measured through the same driver.
    url = url.replaceFirst("^jdbc:mysql:", SCHEME);
  }

  public Endpoint(String url, String user, String password, boolean prepared) {
    this(url, user, password, prepared, Optional.empty());
  }

  public Connection connect() throws SQLException {
    return duckDb.isPresent() ? duckDb.get().connect() : open(properties());
  }

  /** Creates the database that the URL names, unless it exists. */
  public void createDatabase() throws SQLException {
    try {
      connect().close();
    } catch (SQLException e) {
      if (e.getErrorCode() != SqlErrors.UNKNOWN_DATABASE) {
        throw e;
      }
      Properties properties = properties();
      properties.setProperty("createDatabaseIfNotExist", "true");
      open(properties).close();
    }
  }

  /** Returns those of {@code tables} that exist in the database. */
  public List<String> existing(List<String> tables) throws SQLException {
    List<String> found = new ArrayList<>();
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SHOW TABLES")) {
      while (rows.next()) {
        found.add(rows.getString(1));
      }
    }
    found.retainAll(tables);
    return found;
  }

  private Connection open(Properties properties) throws SQLException {
    Configuration parsed = Configuration.parse(url);
    if (parsed == null || parsed.database() == null) {
      throw new SQLException(
          "'"
              + this
              + "' is not a JDBC URL with a database. Use "
              + SCHEME
              + "//HOST:PORT/DATABASE.");
    }
    return DriverManager.getConnection(url, properties);
  }

  private Properties properties() {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    properties.setProperty("password", password);
    properties.setProperty("useServerPrepStmts", Boolean.toString(prepared));
    // Clients prepare each statement once and keep it, so the driver's cache would only add cost.
    properties.setProperty("prepStmtCacheSize", "0");
    properties.setProperty("cachePrepStmts", "false");
    return properties;
  }

  /** The URL without its options, which may contain a password. */
  @Override
  public String toString() {
    return url.replaceFirst("[?;].*", "");
  }
}
