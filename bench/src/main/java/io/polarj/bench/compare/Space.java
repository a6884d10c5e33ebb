package io.polarj.bench.compare;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;

/** The space that one server needs for the benchmark's tables, after it has compacted them. */
record Space(String server, String engine, long bytes) {
  static Space measure(Target target, List<String> tables)
      throws SQLException, InterruptedException {
    return target.call(endpoint -> {
      try (Connection connection = endpoint.connect();
          Statement statement = connection.createStatement()) {
        String engine =
            value(
                statement,
                "SELECT ENGINE FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = '%s'"
                    .formatted(tables.getFirst()));
        String bytes =
            engine.equalsIgnoreCase("ROCKSDB")
                ? ofRocksDb(statement, tables)
                : ofTablespaces(statement, tables);
        return new Space(target.name(), engine, Long.parseLong(bytes));
      }
    });
  }

  /** MyRocks keeps many tables in one file, and reports the sizes of a file's parts. */
  private static String ofRocksDb(Statement statement, List<String> tables) throws SQLException {
    statement.execute("SET GLOBAL rocksdb_force_flush_memtable_now = 1");
    statement.execute("SET GLOBAL rocksdb_compact_cf = 'default'");
    return value(
        statement,
        """
        SELECT SUM(DATA_BLOCK_SIZE + INDEX_BLOCK_SIZE + FILTER_BLOCK_SIZE)
        FROM information_schema.ROCKSDB_SST_PROPS
        WHERE SST_NAME IN (
          SELECT SST_NAME FROM information_schema.ROCKSDB_INDEX_FILE_MAP
          JOIN information_schema.ROCKSDB_DDL USING (COLUMN_FAMILY, INDEX_NUMBER)
          WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN (%s))\
        """
            .formatted(list(tables, "'%s'")));
  }

  private static String ofTablespaces(Statement statement, List<String> tables)
      throws SQLException {
    for (String table : tables) {
      statement.execute("ALTER TABLE " + table + " FORCE");
    }
    boolean mariadb = value(statement, "SELECT VERSION()").contains("MariaDB");
    String view = mariadb ? "INNODB_SYS_TABLESPACES" : "INNODB_TABLESPACES";
    return value(
        statement,
        "SELECT SUM(ALLOCATED_SIZE) FROM information_schema.%s WHERE NAME IN (%s)"
            .formatted(view, list(tables, "CONCAT(DATABASE(), '/%s')")));
  }

  private static String list(List<String> tables, String pattern) {
    return tables.stream().map(pattern::formatted).collect(Collectors.joining(", "));
  }

  private static String value(Statement statement, String query) throws SQLException {
    try (ResultSet row = statement.executeQuery(query)) {
      if (!row.next() || row.getString(1) == null) {
        throw new SQLException("--space got no answer to " + query);
      }
      return row.getString(1);
    }
  }
}
