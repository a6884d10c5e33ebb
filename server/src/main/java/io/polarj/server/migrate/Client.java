package io.polarj.server.migrate;

import java.io.InputStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** A session on the source or on PolarJ. Fails with {@link ServerError}. Not thread-safe. */
final class Client implements AutoCloseable {
  interface RowHandler {
    void accept(ResultSet row) throws SQLException;
  }

  private interface Work<T> {
    T run(Statement statement) throws SQLException;
  }

  /** Makes a session return text as it is stored. */
  static final String UNCONVERTED_RESULTS = "SET character_set_results = NULL";

  /** The longest silence of a server. A scan for rare values can need much of it. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private static final int FETCH_ROWS = 256;

  private final Connection connection;
  private final boolean source;

  Client(Connection connection, boolean source) {
    this.connection = connection;
    this.source = source;
    try {
      timeout(TIMEOUT);
      execute(
          "SET time_zone = '+00:00', sql_mode = 'NO_AUTO_VALUE_ON_ZERO', sql_quote_show_create = 1, autocommit = 1,"
              + " net_write_timeout = 86400, wait_timeout = 604800, sql_select_limit = 9223372036854775807, "
              + (isMariadb() ? "max_statement_time" : "max_execution_time")
              + " = 0");
      // The server's global values are meant for the application.
      execute("SET sql_safe_updates = 0, sql_big_selects = 1, completion_type = NO_CHAIN");
      if (!source && !isMariadb()) {
        execute(
            "SET sql_auto_is_null = 0, explicit_defaults_for_timestamp = 1,"
                + " sql_require_primary_key = 0, sql_generate_invisible_primary_key = 0");
      } else if (source && !isMariadb()) {
        execute(
            "SET sql_auto_is_null = 0 /*!80003 , information_schema_stats_expiry = 0 */"
                + " /*!80030 , show_gipk_in_create_table_and_information_schema = 1 */");
      }
    } catch (ServerError e) {
      close();
      throw e;
    }
  }

  static String name(String name) {
    return "`" + name.replace("`", "``") + "`";
  }

  static String quote(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
  }

  static String quoteAll(Collection<String> texts) {
    return texts.stream().map(Client::quote).collect(Collectors.joining(", ", "(", ")"));
  }

  boolean isSource() {
    return source;
  }

  boolean isMariadb() {
    return with(_ -> connection.getMetaData().getDatabaseProductVersion().contains("MariaDB"));
  }

  /** Runs a statement that is silent for as long as it takes, such as an index build. */
  void executeLong(String sql) {
    withoutTimeout(() -> execute(sql));
  }

  /** Like {@link #executeLong}, for a statement that returns rows. */
  void scanLong(String sql, RowHandler handler) {
    withoutTimeout(() -> scan(sql, handler));
  }

  private void withoutTimeout(Runnable work) {
    timeout(Duration.ofDays(7));
    work.run();
    timeout(TIMEOUT);
  }

  void timeout(Duration limit) {
    with(_ -> {
      connection.setNetworkTimeout(Runnable::run, Math.toIntExact(limit.toMillis()));
      return null;
    });
  }

  void execute(String sql) {
    with(statement -> statement.execute(sql));
  }

  /** Returns the server's reason if it refuses the statement. */
  Optional<String> refusal(String sql) {
    try {
      execute(sql);
      return Optional.empty();
    } catch (ServerError e) {
      if (e.temporary()) {
        throw e;
      }
      return Optional.of(e.getMessage());
    }
  }

  /** The rows, with their values in order under the columns' labels. */
  List<SequencedMap<String, String>> query(String sql) {
    List<SequencedMap<String, String>> rows = new ArrayList<>();
    scan(
        sql,
        row -> {
          SequencedMap<String, String> values = new LinkedHashMap<>();
          for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.put(row.getMetaData().getColumnLabel(i), row.getString(i));
          }
          rows.add(values);
        });
    return rows;
  }

  /** The first value of each row. */
  List<String> column(String sql) {
    return query(sql).stream().map(row -> row.firstEntry().getValue()).toList();
  }

  String value(String sql) {
    return column(sql).getFirst();
  }

  /** A value of the first row, without conversion to the session's character set. */
  byte[] unconverted(String sql, String label) {
    List<byte[]> values = new ArrayList<>();
    withoutConversion(() -> scan(sql, row -> values.add(row.getBytes(label))));
    return values.getFirst();
  }

  /** Runs queries whose text arrives as it is stored. */
  void withoutConversion(Runnable queries) {
    execute(UNCONVERTED_RESULTS);
    try {
      queries.run();
    } finally {
      execute("SET character_set_results = utf8mb4");
    }
  }

  /** Streams the rows. */
  void scan(String sql, RowHandler handler) {
    with(statement -> {
      statement.setFetchSize(FETCH_ROWS);
      try (ResultSet rows = statement.executeQuery(sql)) {
        while (rows.next()) {
          handler.accept(rows);
        }
      }
      return null;
    });
  }

  /** PolarJ refuses the mode during an upgrade from release 0.4, and then each such date. */
  void allowInvalidDates() {
    var _ = refusal("SET sql_mode = CONCAT(@@sql_mode, ',ALLOW_INVALID_DATES')");
  }

  /** Runs LOAD DATA LOCAL and returns the number of stored rows. */
  long load(String sql, InputStream file) {
    return with(statement -> {
      statement.unwrap(org.mariadb.jdbc.Statement.class).setLocalInfileInputStream(file);
      return statement.executeLargeUpdate(sql);
    });
  }

  private <T> T with(Work<T> work) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      return work.run(statement);
    } catch (SQLException e) {
      throw new ServerError(source, e);
    }
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new ServerError(source, e);
    }
  }
}
