package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Catalog queries read only the objects that they name, and DDL keeps other tables' plans. */
@Tag("slow")
class CatalogQueriesTest {
  private static final List<String> NAMES =
      List.of("t7", "T7", "t1", "t1_", "t_", "t1%", "%7", "tä", "TA", "t7 ", "v1", "fk7", "", "é");

  @TempDir static Path directory;
  private static ServerFixture server;
  private static SqlClient client;

  @BeforeAll
  static void create() throws IOException, SQLException {
    server = ServerFixture.start(directory);
    client = new SqlClient(server);
    client.run("CREATE DATABASE other");
    for (String table : List.of("t0", "T7", "tä", "other.t7", "other.ta")) {
      client.run("CREATE TABLE " + table + " (id INT PRIMARY KEY)");
    }
    for (int i = 1; i <= 40; i++) {
      client.run(
          """
          CREATE TABLE t# (id INT PRIMARY KEY, parent INT, CONSTRAINT ck# CHECK (id > 0),
            CONSTRAINT fk# FOREIGN KEY (parent) REFERENCES t%d (id))\
          """
              .formatted(i - 1)
              .replace("#", Integer.toString(i)));
      client.run("CREATE VIEW v%d AS SELECT id FROM t%d".formatted(i, i));
    }
    client.run("CREATE TRIGGER fk7 BEFORE INSERT ON t7 FOR EACH ROW SET NEW.id = 1");
    client.run("CREATE PROCEDURE t7(n INT) SELECT n");
  }

  @AfterAll
  static void close() throws SQLException {
    client.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM $.COLUMNS WHERE table_schema = DATABASE() AND table_name = 't9'",
        "SELECT * FROM $.COLUMNS WHERE table_name IN ('t9', 'v9') OR table_name = 't8'",
        "SELECT * FROM $.COLUMNS WHERE (table_schema, table_name) IN (('test', 't9'), ('x', 'y'))",
        "SELECT * FROM $.STATISTICS WHERE table_schema LIKE 'te%' AND table_name LIKE 't_9'",
        "SELECT * FROM $.TABLES WHERE table_schema = 'other'",
        "SELECT * FROM $.TABLES WHERE table_name = BINARY 't9'",
        "SELECT * FROM $.VIEWS WHERE table_name = 'v9'",
        "SELECT * FROM $.KEY_COLUMN_USAGE WHERE referenced_table_name = 't9'",
        "SELECT * FROM $.CHECK_CONSTRAINTS WHERE constraint_name = 'ck9'",
        """
        SELECT * FROM $.KEY_COLUMN_USAGE k LEFT JOIN $.REFERENTIAL_CONSTRAINTS r
          USING (constraint_schema, constraint_name) WHERE k.table_name = 't9'\
        """,
        """
        SELECT * FROM $.COLUMNS c, $.TABLES t WHERE t.table_schema = c.table_schema
          AND c.table_name = t.table_name AND t.table_name = 't9'\
        """,
        """
        SELECT * FROM $.TABLES t WHERE table_name = 't9' AND EXISTS (SELECT * FROM $.COLUMNS c
          WHERE c.table_schema = t.table_schema AND c.table_name = t.table_name)\
        """,
        "SELECT * FROM (SELECT table_name AS n FROM $.TABLE_CONSTRAINTS) d WHERE n = 't9'"
      })
  void onlyTheNamedObjectsAreExamined(String query) throws SQLException {
    assertThat(client.rowsExamined(query.replace("$", "information_schema"))).isBetween(1L, 12L);
  }

  /** IF hides a condition from the planner. */
  @Test
  void randomConditionsReturnTheRowsOfACompleteRead() throws SQLException {
    Map<String, List<String>> columns = new TreeMap<>();
    columns.put("COLUMNS", List.of("table_schema", "table_name"));
    columns.put("TABLES", List.of("table_schema", "table_name"));
    columns.put(
        "KEY_COLUMN_USAGE", List.of("table_schema", "constraint_name", "referenced_table_name"));
    columns.put(
        "REFERENTIAL_CONSTRAINTS", List.of("constraint_schema", "constraint_name", "table_name"));
    columns.put("TRIGGERS", List.of("trigger_schema", "trigger_name", "event_object_table"));
    columns.put("PARAMETERS", List.of("specific_schema", "specific_name"));
    Random random = new Random(5);
    for (int i = 0; i < 40; i++) {
      for (var table : columns.entrySet()) {
        String query = "SELECT * FROM information_schema." + table.getKey() + " WHERE ";
        String condition = condition(table.getValue(), random);
        assertThat(client.rows(query + condition))
            .as(query + condition)
            .isEqualTo(client.rows(query + "IF(" + condition + ", 1, 0)"));
      }
    }
  }

  private static String condition(List<String> columns, Random random) {
    String column = columns.get(random.nextInt(columns.size()));
    List<String> names =
        column.endsWith("schema") ? List.of("test", "TEST", "oth%", "other", "mysql") : NAMES;
    Supplier<String> name = () -> "'" + names.get(random.nextInt(names.size())) + "'";
    return switch (random.nextInt(9)) {
      case 0, 1 -> "(%s AND %s)".formatted(condition(columns, random), condition(columns, random));
      case 2 -> "(%s OR %s)".formatted(condition(columns, random), condition(columns, random));
      case 3 -> column + " IN (%s, NULL, %s)".formatted(name.get(), name.get());
      case 4, 5 -> column + " LIKE " + name.get();
      case 6 -> column + " = " + name.get() + " COLLATE utf8mb4_0900_ai_ci";
      case 7 -> "BINARY " + name.get() + " = " + column;
      default -> column + " = " + name.get();
    };
  }

  @Test
  void showSelectsByItsClauses() throws SQLException {
    assertThat(client.rows("SHOW TABLES LIKE '_9'")).containsExactly("t9", "v9");
    assertThat(client.rows("SHOW TRIGGERS WHERE `Table` = 't7'")).hasSize(1);

    assertThat(client.rows("SHOW TABLE STATUS WHERE Name IN ('t9', 'v8') AND Version = 10"))
        .hasSize(1);
    assertThat(client.rows("SHOW FULL TABLES WHERE Tables_in_test = 'v9'")).containsOnly("v9|VIEW");
    client.run("SET @calls = 0");
    client.rows("SHOW TABLES WHERE (@calls := @calls + 1) AND Tables_in_test LIKE 't_0'");
    assertThat(client.rows("SELECT @calls")).containsExactly("4");
  }

  @Test
  void plansOfADroppedTableLeaveTheCache() throws SQLException {
    long before = client.status("Polarj_plan_cache_size");
    for (int round = 0; round < 6; round++) {
      client.run("CREATE TABLE brief (id INT PRIMARY KEY)");
      for (int i = 0; i < 100; i++) {
        client.rows("SELECT id AS a%d_%d FROM brief".formatted(round, i));
      }
      client.run("DROP TABLE brief");
    }
    assertThat(client.status("Polarj_plan_cache_size")).isBetween(100L, before + 400);
  }

  @Test
  void usageCountsEndWithTheirIndex() throws SQLException {
    client.run("CREATE TABLE counted (id INT PRIMARY KEY, k INT, KEY i (k))");
    client.run("INSERT INTO counted VALUES (1, 1)");
    client.rows("SELECT * FROM counted FORCE INDEX (i) WHERE k = 1");
    String fetched =
        "SELECT COUNT_FETCH FROM performance_schema.table_io_waits_summary_by_index_usage"
            + " WHERE OBJECT_NAME = 'counted' AND INDEX_NAME = 'i'";
    assertThat(client.rows(fetched)).containsExactly("1");
    client.run("DROP INDEX i ON counted");
    client.rows("SELECT * FROM counted WHERE id = 1");
    client.run("CREATE INDEX i ON counted (k)");
    assertThat(client.rows(fetched)).containsExactly("0");
    client.run("DROP TABLE counted");
  }

  @Test
  void ddlReplacesOnlyThePlansThatDependOnIt() throws SQLException {
    client.run("CREATE TABLE kept (id INT PRIMARY KEY)");
    client.run("CREATE VIEW over_kept AS SELECT 1 AS n FROM kept");
    client.run("INSERT INTO kept VALUES (5)");
    client.rows("SELECT * FROM kept");
    client.run("CREATE TABLE child (id INT, FOREIGN KEY (id) REFERENCES t0 (id))");
    long misses = client.status("Polarj_plan_cache_misses");
    client.rows("SELECT * FROM kept");
    assertThat(client.status("Polarj_plan_cache_misses")).isEqualTo(misses);

    client.run("ALTER TABLE kept ADD extra INT DEFAULT 6");
    assertThat(client.rows("SELECT * FROM kept")).containsExactly("5|6");
    assertThat(client.rows("SELECT * FROM over_kept")).containsExactly("1");
    client.run("ALTER VIEW over_kept AS SELECT 2 AS n FROM kept");
    assertThat(client.rows("SELECT * FROM over_kept")).containsExactly("2");

    client.run("DELETE FROM kept WHERE id = 4");
    client.run("ALTER TABLE child ADD up INT, ADD FOREIGN KEY (up) REFERENCES kept (id)");
    client.run("INSERT INTO child (up) VALUES (5)");
    assertThatThrownBy(() -> client.run("DELETE FROM kept WHERE id = 5"))
        .hasMessageContaining("foreign key constraint fails");
  }
}
