package io.polarj.sql.flashback;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.SqlClient;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Compares AS OF and FLASHBACK TABLE with real snapshots, under random writes and DDL.
 *
 * <p>A snapshot opens among unfinished transactions, stays open during more writes, and then
 * answers random queries by table scans. It closes before the comparison, so that only the window
 * keeps the old versions. Its answers remain the oracle in later rounds, between which the caller
 * may restart the server or replace the primary.
 */
@NullMarked
public final class SnapshotOracle {
  private static final int DUPLICATE = 1062;
  private static final int REFUSED = 1412;
  private static final int KEYS = 60;
  private static final int MAX_MOMENTS = 3;
  private static final String ALL_ROWS = "SELECT id, u, k, g, MD5(s) FROM $";

  /** A forced index is read only if the query has a range on it. */
  private static final String IN_EVERY_INDEX = " WHERE u >= 0 AND k >= 0 AND s >= '0'";

  private enum Shape {
    KEYED("PRIMARY KEY (id), UNIQUE u (u))"),
    PARTITIONED("PRIMARY KEY (id DESC), KEY u (u)) PARTITION BY HASH (id) PARTITIONS 3"),
    KEYLESS("KEY u (u)) PARTITION BY HASH (id) PARTITIONS 2");

    private final String clauses;

    Shape(String clauses) {
      this.clauses = clauses;
    }
  }

  /** The answers by query, in which {@code $} stands for the table. */
  private record Moment(String time, Map<String, List<String>> answers) {}

  /** {@code extras}: the optional columns and indexes that the table has now. */
  private record Subject(String name, Shape shape, List<Moment> moments, Set<String> extras) {}

  private final long seed;
  private final Random random;
  private final List<Subject> subjects = new ArrayList<>();

  /** Creates the tables in the database {@code test}. The window must cover the whole run. */
  public SnapshotOracle(long seed, int port) throws SQLException {
    this.seed = seed;
    random = new Random(seed);
    try (SqlClient sql = new SqlClient(port, "root")) {
      for (String engine : List.of("InnoDB", "XENGINE")) {
        sql.run("SET default_storage_engine = " + engine);
        for (Shape shape : Shape.values()) {
          String name = engine + "_" + shape;
          subjects.add(new Subject(name, shape, new ArrayList<>(), new HashSet<>()));
          sql.run(
              "CREATE TABLE %s (id INT, u INT, k INT, s TEXT, g INT AS (k + u), KEY k (k, g), %s"
                  .formatted(name, shape.clauses));
        }
      }
    }
  }

  /** Writes on the primary, and checks each remembered moment on one of the readers. */
  public void round(int primary, int... readers) {
    try (SqlClient writer = new SqlClient(primary, "root");
        SqlClient snapshot = new SqlClient(primary, "root")) {
      for (Subject table : subjects) {
        remember(table, writer, snapshot);
        disturb(table, writer);
        try (SqlClient reader = new SqlClient(readers[random.nextInt(readers.length)], "root")) {
          reader.run("SET polarj_read_consistency = 'strict'");
          for (Moment moment : table.moments) {
            compare(table, moment, " AS OF TIMESTAMP '" + moment.time + "'", reader);
          }
        }
      }
    } catch (SQLException | AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
    }
  }

  private void remember(Subject table, SqlClient writer, SqlClient snapshot) throws SQLException {
    writer.run(insert().replace("$", table.name), "SET autocommit = 0");
    write(table, writer);
    snapshot.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    Moment moment = new Moment(snapshot.row("SELECT CONCAT(NOW(6))"), new LinkedHashMap<>());
    write(table, writer);
    writer.run("SET autocommit = 1");
    for (String query : List.of(ALL_ROWS, ALL_ROWS + IN_EVERY_INDEX, query(), query())) {
      moment.answers.put(query, snapshot.rows(query.replace("$", table.name + " USE INDEX ()")));
    }
    snapshot.run("COMMIT");
    if (table.moments.size() == MAX_MOMENTS) {
      table.moments.remove(random.nextInt(MAX_MOMENTS));
    }
    table.moments.add(moment);
  }

  private void write(Subject table, SqlClient writer) {
    for (int i = 0; i < 8; i++) {
      String sql =
          switch (random.nextInt(10)) {
            case 0, 1 -> insert();
            case 2 -> "DELETE FROM $ WHERE " + condition() + " LIMIT 5";
            case 3 -> "UPDATE IGNORE $ SET id = " + key() + " WHERE " + condition();
            case 4 -> "UPDATE IGNORE $ SET u = u - 1 ORDER BY u";
            case 5 -> "UPDATE $ SET k = " + key() + ", u = u + 1 WHERE " + condition();
            case 6 -> "UPDATE $ SET s = " + text() + " WHERE " + condition();
            case 7 -> "ROLLBACK";
            default -> "COMMIT";
          };
      assertThat(writer.error(sql.replace("$", table.name))).as(sql).isIn(0, DUPLICATE);
    }
  }

  private void disturb(Subject table, SqlClient sql) throws SQLException {
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> toggle(table, "INDEX late", "(s(2), k DESC)", sql);
      case 3, 4 -> toggle(table, "COLUMN extra", "INT DEFAULT 7", sql);
      case 5 -> sql.run("RENAME TABLE $ TO moved, moved TO $".replace("$", table.name));
      case 6 -> endHistory(table, sql);
      default -> {
        Moment moment = pick(table.moments);
        sql.run("FLASHBACK TABLE " + table.name + " TO TIMESTAMP '" + moment.time + "'");
        compare(table, moment, "", sql);
      }
    }
  }

  private static void toggle(Subject table, String part, String definition, SqlClient sql)
      throws SQLException {
    if (table.extras.remove(part)) {
      sql.run("ALTER TABLE " + table.name + " DROP " + part);
    } else {
      sql.run("ALTER TABLE " + table.name + " ADD " + part + " " + definition);
      table.extras.add(part);
    }
  }

  private void endHistory(Subject table, SqlClient sql) throws SQLException {
    String truncate =
        table.shape == Shape.KEYED ? "TRUNCATE $" : "ALTER TABLE $ TRUNCATE PARTITION p1";
    String ddl = pick(List.of(truncate, "ALTER TABLE $ FORCE")).replace("$", table.name);
    sql.run(ddl);
    for (Moment moment : table.moments) {
      String query = "SELECT * FROM " + table.name + " AS OF TIMESTAMP '" + moment.time + "'";
      assertThat(sql.error(query)).as("%s after %s", query, ddl).isEqualTo(REFUSED);
    }
    table.moments.clear();
  }

  private static void compare(Subject table, Moment moment, String clause, SqlClient reader)
      throws SQLException {
    List<String> hints = new ArrayList<>(List.of("FORCE INDEX (u)", "FORCE INDEX (k)"));
    hints.add(table.shape == Shape.KEYLESS ? "USE INDEX ()" : "FORCE INDEX (PRIMARY)");
    hints.add(table.extras.contains("INDEX late") ? "FORCE INDEX (late)" : "");
    for (String hint : hints) {
      for (Map.Entry<String, List<String>> answer : moment.answers.entrySet()) {
        String query = answer.getKey().replace("$", table.name + clause + " " + hint);
        assertThat(reader.rows(query))
            .as(query)
            .containsExactlyInAnyOrderElementsOf(answer.getValue());
      }
    }
  }

  private String query() {
    return switch (random.nextInt(7)) {
      case 0 -> "SELECT COUNT(*) FROM $";
      case 1 -> "SELECT MIN(u), MAX(u) FROM $";
      case 2 -> "SELECT k, MAX(g) FROM $ GROUP BY k";
      case 3 -> "SELECT u FROM $ ORDER BY u DESC LIMIT 5";
      case 4 -> "SELECT id FROM $ WHERE u IN (SELECT k FROM $ WHERE " + condition() + ")";
      default -> "SELECT id, k FROM $ WHERE " + condition();
    };
  }

  private String condition() {
    String column = pick(List.of("id", "u", "k", "s"));
    return column + pick(List.of(" = '", " < '", " >= '")) + key() + "'";
  }

  private String insert() {
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      Object unique = i == 0 ? "NULL" : key();
      rows.add("(%d, %s, %d, %s)".formatted(key(), unique, key(), text()));
    }
    return "REPLACE INTO $ (id, u, k, s) VALUES " + String.join(", ", rows);
  }

  /** Some values need overflow pages. */
  private String text() {
    return "REPEAT('" + key() + "', " + (random.nextInt(12) == 0 ? 9000 : 1) + ")";
  }

  private int key() {
    return random.nextInt(KEYS);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
