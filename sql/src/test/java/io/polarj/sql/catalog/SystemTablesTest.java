package io.polarj.sql.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.TableDef;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Properties that all system tables share, and the statistics that MySQL cannot confirm. */
class SystemTablesTest {
  @TempDir static Path directory;
  private static ServerFixture server;
  private static Connection root;

  @BeforeAll
  static void start() throws IOException, SQLException {
    server = ServerFixture.start(directory);
    root = connect("root");
    for (String sql :
        List.of(
            "CREATE DATABASE secret_db",
            "CREATE TABLE secret_db.secret_table (secret_id INT AUTO_INCREMENT PRIMARY KEY, secret_place POINT,"
                + " KEY secret_key (secret_id), CHECK (secret_place IS NULL))",
            "CREATE TABLE secret_db.secret_child (id INT, FOREIGN KEY (id) REFERENCES secret_table (secret_id))",
            "CREATE FUNCTION secret_db.secret_function() RETURNS INT DETERMINISTIC RETURN 1",
            "CREATE VIEW secret_db.secret_view AS SELECT secret_db.secret_function() FROM secret_db.secret_table",
            "CREATE TRIGGER secret_db.secret_trigger BEFORE INSERT ON secret_db.secret_table FOR EACH ROW DO 1",
            "INSERT INTO secret_db.secret_table VALUES ()",
            "ANALYZE TABLE secret_db.secret_table",
            "CREATE ROLE secret_role",
            "GRANT SELECT, UPDATE (secret_id) ON secret_db.secret_table TO secret_role",
            "GRANT EXECUTE ON FUNCTION secret_db.secret_function TO secret_role",
            "CREATE USER secret_user DEFAULT ROLE secret_role",
            "GRANT SELECT, PROCESS ON *.* TO secret_user",
            "CREATE USER outsider")) {
      values(root, sql);
    }
  }

  @AfterAll
  static void stop() throws SQLException {
    root.close();
    server.close();
  }

  private static Connection connect(String user) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://127.0.0.1:" + server.port() + "/?useServerPrepStmts=true&user=" + user);
  }

  /** Uses the binary protocol, which fails on a value that does not have its column's class. */
  private static List<String> values(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (var statement = connection.prepareStatement(sql)) {
      ResultSet rows = statement.execute() ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          values.add(String.valueOf(rows.getString(i)));
        }
      }
    }
    return values;
  }

  private static String all(TableDef table) {
    return "SELECT * FROM `" + table.schema() + "`.`" + table.name() + "`";
  }

  @Test
  void everyTableCanBeRead() throws SQLException {
    int filled = 0;
    try (Connection user = connect("secret_user")) {
      for (TableDef table : SystemSchemas.names().stream().flatMap(SystemTables::in).toList()) {
        filled += values(user, all(table) + " LIMIT 5000").isEmpty() ? 0 : 1;
      }
    }
    assertThat(filled).isGreaterThan(80);
  }

  @Test
  void informationSchemaNamesNoObjectOfOtherAccounts() throws SQLException {
    try (Connection outsider = connect("outsider")) {
      for (TableDef table : SystemTables.in(SystemSchemas.INFORMATION_SCHEMA).toList()) {
        try {
          assertThat(values(outsider, all(table)))
              .as(table.name())
              .noneMatch(value -> value.contains("secret_"));
        } catch (SQLException e) {
          assertThat(e.getMessage()).as(table.name()).contains("PROCESS");
        }
      }
    }
  }

  @Test
  void digestsSumStatementsWithoutTheirLiterals() throws SQLException {
    try (Statement statement = root.createStatement()) {
      statement.execute("CREATE TABLE test.counted (n INT PRIMARY KEY)");
      statement.execute("INSERT IGNORE INTO test.counted VALUES (1), (2)");
      statement.execute("INSERT IGNORE INTO test.counted VALUES (2), (3), (4)");
    }
    String query =
        """
        SELECT digest_text, count_star, sum_rows_affected, sum_warnings, sum_errors,
          min_timer_wait + max_timer_wait = sum_timer_wait AND last_seen BETWEEN first_seen AND NOW() + INTERVAL 1 HOUR
        FROM performance_schema.events_statements_summary_by_digest WHERE digest_text LIKE 'INSERT%counted%'\
        """;
    assertThat(values(root, query))
        .containsExactly("INSERT IGNORE INTO test.counted VALUES (...)", "2", "4", "1", "0", "1");
    values(root, "TRUNCATE performance_schema.events_statements_summary_by_digest");
    assertThat(values(root, query)).isEmpty();
  }
}
