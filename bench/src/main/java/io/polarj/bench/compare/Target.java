package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.ServerStatus;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A named server under test.
 *
 * @param writer changes the server's data while a timed workload runs
 */
record Target(String name, Endpoint endpoint, Optional<PacedWriter> writer) {
  /** The variables that show whether a comparison is fair: durability and cache size. */
  private static final Set<String> REPORTED_VARIABLES =
      Set.of(
          "version",
          "default_storage_engine",
          "rocksdb_block_cache_size",
          "rocksdb_default_cf_options",
          "rocksdb_max_total_wal_size",
          "rocksdb_flush_log_at_trx_commit",
          "innodb_buffer_pool_size",
          "innodb_redo_log_capacity",
          "innodb_log_file_size",
          "innodb_log_files_in_group",
          "innodb_doublewrite",
          "innodb_flush_log_at_trx_commit",
          "log_bin",
          "sync_binlog");

  /** An operation on a server. */
  interface Operation<T> {
    T apply(Endpoint endpoint) throws SQLException, InterruptedException;
  }

  Target(String name, Endpoint endpoint) {
    this(name, endpoint, Optional.empty());
  }

  boolean isDuckDb() {
    return endpoint.duckDb().isPresent();
  }

  /** Runs an operation, and adds the target's name to any error. */
  <T> T call(Operation<T> operation) throws SQLException, InterruptedException {
    try {
      return operation.apply(endpoint);
    } catch (SQLException e) {
      throw new SQLException(name + ": " + e.getMessage(), e.getSQLState(), e.getErrorCode(), e);
    }
  }

  ServerStatus status() throws SQLException, InterruptedException {
    if (isDuckDb()) {
      return new ServerStatus(Map.of());
    }
    return call(server -> {
      try (Connection connection = server.connect()) {
        return ServerStatus.read(connection);
      }
    });
  }

  String engine(String table) throws SQLException, InterruptedException {
    return call(server -> {
      try (Connection connection = server.connect();
          PreparedStatement query =
              connection.prepareStatement(
                  "SELECT ENGINE FROM information_schema.TABLES"
                      + " WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ?")) {
        query.setString(1, table);
        try (ResultSet rows = query.executeQuery()) {
          if (!rows.next()) {
            throw new SQLException("table " + table + " is missing. Load the data again.");
          }
          return rows.getString(1);
        }
      }
    });
  }

  /** Creates the target's database if necessary and reads the server's configuration. */
  Comparison.Server open() throws SQLException, InterruptedException {
    return call(server -> {
      if (isDuckDb()) {
        return new Comparison.Server(name, server.toString(), server.duckDb().get().settings());
      }
      server.createDatabase();
      Map<String, String> variables = new TreeMap<>();
      try (Connection connection = server.connect();
          Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery("SHOW VARIABLES")) {
        while (rows.next()) {
          variables.put(rows.getString(1), rows.getString(2));
        }
      }
      variables.keySet().retainAll(REPORTED_VARIABLES);
      return new Comparison.Server(name, server.toString(), variables);
    });
  }

  /** Closes a database that runs in this process. */
  void close() throws SQLException {
    if (isDuckDb()) {
      endpoint.duckDb().get().close();
    }
  }
}
