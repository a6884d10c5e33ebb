package io.polarj.polarctrl.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;

/**
 * The versioned schema of PolarCtrl's database. An older database is migrated when it is opened,
 * one step per version, and a newer one is refused. The SQL is portable, except for the character
 * set of MariaDB and MySQL.
 */
final class CtrlSchema {
  /** Marks a step that adds a missing column. The table, the name and the type follow. */
  private static final String ADD_COLUMN = "+ ";

  /**
   * The default collation would equate 'db' and 'DB', and the default character set may be
   * incomplete.
   */
  private static final String ALL_CHARACTERS = " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";

  private static final Set<String> NEED_CHARACTER_SET = Set.of("MariaDB", "MySQL");

  /** The version of a database whose state was migrated. Older releases refuse it as too new. */
  private static final int MIGRATED = 1000;

  private static final List<List<String>> VERSIONS =
      List.of(
          List.of(
              "CREATE TABLE node (node INT NOT NULL PRIMARY KEY,"
                  + " host VARCHAR(255) NOT NULL, port INT NOT NULL,"
                  + " failure_domain VARCHAR(255) NOT NULL)",
              "CREATE TABLE volume (id BIGINT NOT NULL PRIMARY KEY,"
                  + " name VARCHAR(255) NOT NULL UNIQUE, size_bytes BIGINT NOT NULL,"
                  + " target_bytes BIGINT NOT NULL, chunk_bytes BIGINT NOT NULL,"
                  + " replicas INT NOT NULL, epoch BIGINT NOT NULL, writer VARCHAR(255) NOT NULL)",
              "CREATE TABLE chunk_replica (volume BIGINT NOT NULL,"
                  + " chunk INT NOT NULL, position INT NOT NULL, node INT NOT NULL,"
                  + " PRIMARY KEY (volume, chunk, position))"),
          List.of(
              ADD_COLUMN + "node admin VARCHAR(32) DEFAULT 'IN_SERVICE' NOT NULL",
              ADD_COLUMN + "node drain_total INT DEFAULT 0 NOT NULL",
              "CREATE TABLE chunk_plan (id BIGINT NOT NULL PRIMARY KEY,"
                  + " volume BIGINT NOT NULL, chunk INT NOT NULL, kind VARCHAR(32) NOT NULL,"
                  + " source_node INT NOT NULL, target_node INT NOT NULL,"
                  + " state VARCHAR(32) NOT NULL, cancelled INT NOT NULL,"
                  + " created_millis BIGINT NOT NULL, ended_millis BIGINT NOT NULL,"
                  + " outcome VARCHAR(1000) NOT NULL)",
              "CREATE TABLE leftover_replica (volume BIGINT NOT NULL,"
                  + " chunk INT NOT NULL, node INT NOT NULL, up_to_generation BIGINT NOT NULL,"
                  + " PRIMARY KEY (volume, chunk, node))"),
          List.of(
              ADD_COLUMN + "volume newest_snapshot INT DEFAULT 0 NOT NULL",
              ADD_COLUMN + "volume parent_volume BIGINT DEFAULT 0 NOT NULL",
              ADD_COLUMN + "volume parent_snapshot INT DEFAULT 0 NOT NULL",
              "CREATE TABLE volume_snapshot (volume BIGINT NOT NULL,"
                  + " snapshot INT NOT NULL, label VARCHAR(255) NOT NULL,"
                  + " state VARCHAR(32) NOT NULL, size_bytes BIGINT NOT NULL,"
                  + " created_millis BIGINT NOT NULL, restore_number INT NOT NULL,"
                  + " PRIMARY KEY (volume, snapshot))"),
          List.of(
              "CREATE TABLE volume_order (volume BIGINT NOT NULL PRIMARY KEY,"
                  + " kind VARCHAR(32) NOT NULL)"),
          List.of(ADD_COLUMN + "volume writer_request BIGINT DEFAULT 0 NOT NULL"),
          List.of(
              "CREATE TABLE db_primary (volume VARCHAR(255) NOT NULL PRIMARY KEY,"
                  + " term BIGINT NOT NULL, node VARCHAR(255) NOT NULL,"
                  + " incarnation BIGINT NOT NULL, after_epoch BIGINT NOT NULL)",
              "CREATE TABLE db_node (volume VARCHAR(255) NOT NULL, name VARCHAR(255) NOT NULL,"
                  + " phase VARCHAR(32) NOT NULL, incarnation BIGINT NOT NULL,"
                  + " pid BIGINT NOT NULL, sql_host VARCHAR(255) NOT NULL, sql_port INT NOT NULL,"
                  + " replication_host VARCHAR(255) NOT NULL, replication_port INT NOT NULL,"
                  + " PRIMARY KEY (volume, name))"));

  private CtrlSchema() {}

  /** Refuses the database of another cluster, or of a newer program. Returns the version found. */
  static int requireCluster(Connection connection, long clusterId) throws SQLException {
    create(
        connection,
        "CREATE TABLE cluster (cluster_id BIGINT NOT NULL PRIMARY KEY,"
            + " schema_version INT NOT NULL)");
    return version(connection, clusterId);
  }

  /** Creates or migrates the tables. Only the owner may call this. */
  static void prepare(Connection connection, long clusterId) throws SQLException {
    int found = requireCluster(connection, clusterId);
    if (found == MIGRATED) {
      throw new StoreMigratedException();
    }
    for (int version = found + 1; version <= VERSIONS.size(); version++) {
      for (String sql : VERSIONS.get(version - 1)) {
        step(connection, sql);
      }
    }
    // Not a version of the schema: only log mode fills the table, and release 0.2 ignores it.
    create(
        connection,
        "CREATE TABLE log_grant (volume VARCHAR(255) NOT NULL PRIMARY KEY, encoded TEXT NOT NULL)");
    // Likewise: it stays empty until format level 0.6, and release 0.5 ignores it.
    create(
        connection,
        "CREATE TABLE db_instance (name VARCHAR(255) NOT NULL PRIMARY KEY, encoded TEXT NOT NULL)");
    write(connection, clusterId, found);
  }

  static boolean migrated(Connection connection, long clusterId) throws SQLException {
    return version(connection, clusterId) == MIGRATED;
  }

  static void markMigrated(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate("UPDATE cluster SET schema_version = " + MIGRATED);
    }
  }

  /**
   * Runs a CREATE TABLE unless the table exists. Not every database supports {@code IF NOT EXISTS}.
   */
  static void create(Connection connection, String sql) throws SQLException {
    String table = sql.split(" ", 4)[2];
    if (hasTable(connection, table)) {
      return;
    }
    String product = connection.getMetaData().getDatabaseProductName();
    try (Statement statement = connection.createStatement()) {
      statement.execute(NEED_CHARACTER_SET.contains(product) ? sql + ALL_CHARACTERS : sql);
    } catch (SQLException e) {
      if (!connection.getAutoCommit() || !hasTable(connection, table)) {
        throw e;
      } // Otherwise a concurrently starting PolarCtrl has created it.
    }
  }

  static boolean hasTable(Connection connection, String table) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    try (ResultSet tables =
        database.getTables(connection.getCatalog(), connection.getSchema(), "%", null)) {
      while (tables.next()) {
        if (tables.getString("TABLE_NAME").equalsIgnoreCase(table)) {
          return true;
        }
      }
      return false;
    }
  }

  /** Every step is idempotent, because some databases commit each DDL statement separately. */
  private static void step(Connection connection, String sql) throws SQLException {
    if (!sql.startsWith(ADD_COLUMN)) {
      create(connection, sql);
      return;
    }
    try (Statement statement = connection.createStatement()) {
      String[] column = sql.substring(ADD_COLUMN.length()).split(" ", 3);
      if (!hasColumn(statement, column[0], column[1])) {
        statement.execute("ALTER TABLE " + column[0] + " ADD " + column[1] + " " + column[2]);
      }
    }
  }

  private static boolean hasColumn(Statement statement, String table, String column)
      throws SQLException {
    try (ResultSet none = statement.executeQuery("SELECT * FROM " + table + " WHERE 1 = 0")) {
      for (int i = 1; i <= none.getMetaData().getColumnCount(); i++) {
        if (none.getMetaData().getColumnName(i).equalsIgnoreCase(column)) {
          return true;
        }
      }
      return false;
    }
  }

  /** 0 for a new database. */
  private static int version(Connection connection, long clusterId) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT cluster_id, schema_version FROM cluster")) {
      if (!rows.next()) {
        return 0;
      }
      long foundCluster = rows.getLong(1);
      int found = rows.getInt(2);
      if (foundCluster != clusterId || (found > VERSIONS.size() && found != MIGRATED)) {
        throw new IllegalStateException(
            "PolarCtrl's database is of cluster "
                + foundCluster
                + ", schema "
                + found
                + "; this is cluster "
                + clusterId
                + ", schema "
                + VERSIONS.size()
                + ": give the right directory or cluster id, or use the newer program");
      }
      return found;
    }
  }

  private static void write(Connection connection, long clusterId, int found) throws SQLException {
    if (found == VERSIONS.size()) {
      return;
    }
    String sql =
        found == 0
            ? "INSERT INTO cluster (schema_version, cluster_id) VALUES (?, ?)"
            : "UPDATE cluster SET schema_version = ? WHERE cluster_id = ?";
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, VERSIONS.size());
      statement.setLong(2, clusterId);
      statement.executeUpdate();
    }
  }
}
