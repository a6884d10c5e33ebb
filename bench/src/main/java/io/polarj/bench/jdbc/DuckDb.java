package io.polarj.bench.jdbc;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A DuckDB database inside the benchmark's process. It stays open, and so keeps its cache, from the
 * first connection until {@link #close}. PolarJ does not ship the driver, so this class loads it
 * from the user's jar and calls its own methods by reflection. Thread-safe.
 */
@NullMarked
public final class DuckDb implements AutoCloseable {
  public static final String SCHEME = "jdbc:duckdb:";

  /** The Maven coordinates of the driver that the tests use. */
  public static final String ARTIFACT = "org.duckdb:duckdb_jdbc:2.0.0.1";

  /** A driver's native library cannot be unloaded, so each jar is loaded once. */
  private static final Map<Path, Driver> DRIVERS = new HashMap<>();

  private final Driver driver;
  private final String url;
  private @Nullable Connection database;

  /** Loads the driver, but does not open or create the database yet. */
  public DuckDb(Path jar, String url) throws IOException {
    this.driver = driver(jar.toRealPath());
    this.url = url;
  }

  private static synchronized Driver driver(Path jar) throws IOException {
    Driver driver = DRIVERS.get(jar);
    if (driver == null) {
      ClassLoader loader =
          new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
      try {
        driver =
            loader
                .loadClass("org.duckdb.DuckDBDriver")
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance();
      } catch (ReflectiveOperationException e) {
        throw new IOException(jar + " is not DuckDB's JDBC driver", e);
      }
      DRIVERS.put(jar, driver);
    }
    return driver;
  }

  synchronized Connection connect() throws SQLException {
    if (database == null) {
      Properties settings = new Properties();
      // By default, DuckDB downloads an extension when a statement or a path needs it.
      settings.setProperty("autoinstall_known_extensions", "false");
      settings.setProperty("autoload_known_extensions", "false");
      database = driver.connect(url, settings);
    }
    return (Connection) call(method(database, "duplicate"), database);
  }

  /** The version and the limits that affect a comparison. */
  public Map<String, String> settings() throws SQLException {
    Map<String, String> settings = new TreeMap<>();
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT name, value FROM duckdb_settings() WHERE name IN ('memory_limit', 'threads')"
                    + " UNION ALL SELECT 'version', version()")) {
      while (rows.next()) {
        settings.put(rows.getString(1), rows.getString(2));
      }
    }
    return settings;
  }

  /**
   * Fills a table through the appender, then writes it in its compressed form. One table is filled
   * at a time, because a checkpoint fails while another transaction writes.
   */
  synchronized void append(String table, Iterator<List<@Nullable Object>> rows)
      throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      Object appender = call(method(connection, "createAppender", String.class), connection, table);
      Method beginRow = method(appender, "beginRow");
      Method endRow = method(appender, "endRow");
      Method appendNull = method(appender, "appendNull");
      Map<Class<?>, Method> appendByType = new HashMap<>();
      while (rows.hasNext()) {
        call(beginRow, appender);
        for (Object value : rows.next()) {
          if (value == null) {
            call(appendNull, appender);
            continue;
          }
          Method append = appendByType.get(value.getClass());
          if (append == null) {
            append = method(appender, "append", value.getClass());
            appendByType.put(value.getClass(), append);
          }
          call(append, appender, value);
        }
        call(endRow, appender);
      }
      // Unlike close, flush reports errors.
      call(method(appender, "flush"), appender);
      call(method(appender, "close"), appender);
      statement.execute("CHECKPOINT");
    }
  }

  private static Method method(Object receiver, String name, Class<?>... parameters)
      throws SQLException {
    try {
      return receiver.getClass().getMethod(name, parameters);
    } catch (NoSuchMethodException e) {
      throw new SQLException(
          "this version of DuckDB's driver lacks " + e.getMessage() + ". Use " + ARTIFACT + ".", e);
    }
  }

  private static Object call(Method method, Object receiver, Object... arguments)
      throws SQLException {
    try {
      return method.invoke(receiver, arguments);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw e.getCause() instanceof SQLException cause
          ? cause
          : new SQLException("DuckDB's driver failed in " + method.getName(), e);
    }
  }

  @Override
  public synchronized void close() throws SQLException {
    if (database != null) {
      database.close();
    }
  }
}
