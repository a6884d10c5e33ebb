package io.polarj.sql.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the declarations of the system tables with those of MySQL 8.4. */
@Tag("system")
@Tag("nightly")
class SystemTablesOnMysqlTest {
  private static final String MYSQL_TABLES =
      """
       WHERE table_schema IN ('information_schema', 'mysql', 'performance_schema', 'sys')
         AND UPPER(table_name) NOT LIKE 'POLARJ%' AND UPPER(table_name) NOT LIKE 'XENGINE%'\
      """;

  @TempDir static Path directory;
  private static PrivateMysql mysql;
  private static ServerFixture server;
  private static Connection reference;
  private static Connection own;

  @BeforeAll
  static void start() throws IOException, SQLException {
    mysql = PrivateMysql.start();
    server = ServerFixture.start(directory);
    reference = DriverManager.getConnection(mysql.url("mariadb"));
    own = DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + server.port() + "/?user=root");
  }

  @AfterAll
  static void stop() throws SQLException {
    own.close();
    reference.close();
    server.close();
    mysql.close();
  }

  private static List<String> values(Connection connection, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  /** PolarJ lacks utf8mb3_tolower_ci, and MySQL reports a precision of 905 in PROFILING. */
  @Test
  void columnsHaveTheSameNamesOrderAndTypes() throws SQLException {
    String query =
        """
        SELECT CONCAT_WS(' ', table_schema, table_name, ordinal_position, column_name,
          REPLACE(column_type, 'decimal(905,0)', 'decimal(9,6)'), is_nullable,
          REPLACE(collation_name, 'tolower', 'general'), IF(table_schema = 'mysql', column_default, ''))
        FROM information_schema.columns\
        """
            + MYSQL_TABLES;
    assertThat(values(own, query))
        .hasSizeGreaterThan(3000)
        .containsExactlyInAnyOrderElementsOf(values(reference, query));
  }

  @Test
  void tablesHaveTheSameType() throws SQLException {
    String query =
        "SELECT CONCAT_WS(' ', table_schema, table_name, table_type) FROM information_schema.tables"
            + MYSQL_TABLES;
    assertThat(values(own, query))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(values(reference, query));
  }

  @Test
  void tablesOfMysqlHaveTheSamePrimaryKeys() throws SQLException {
    String query =
        """
        SELECT CONCAT_WS(' ', table_name, seq_in_index, column_name)
        FROM information_schema.statistics WHERE table_schema = 'mysql' AND index_name = 'PRIMARY'\
        """;
    assertThat(values(own, query))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(values(reference, query));
  }

  @Test
  void columnsOfInformationSchemaHaveTheSameLabels() throws SQLException {
    String firstColumns =
        "SELECT CONCAT('SELECT `', LOWER(column_name), '` FROM information_schema.', table_name, ' LIMIT 0')"
            + " FROM information_schema.columns"
            + MYSQL_TABLES
            + " AND table_schema = 'information_schema' AND ordinal_position = 1";
    List<String> queries = values(reference, firstColumns);
    assertThat(queries).hasSizeGreaterThan(70);
    for (String query : queries) {
      assertThat(label(own, query)).as(query).isEqualTo(label(reference, query));
    }
  }

  private static String label(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.getMetaData().getColumnLabel(1);
    }
  }
}
