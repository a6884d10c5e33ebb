package io.polarj.sql.protocol;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An UPDATE of a range must have the effect of one statement per row. */
@NullMarked
@Tag("heavy")
final class BatchedUpdateTest {
  private static final int ROWS = 150;
  private static final String COLUMNS =
      "id INT, k INT, n BIGINT, d DECIMAL(12, 2), c VARCHAR(60), b MEDIUMBLOB, e ENUM('x', 'y')";
  private static final List<String> ASSIGNMENTS =
      List.of(
          "n = n + 1",
          "n = IF(id % 7 = 0, NULL, id)",
          "n = LENGTH(c) + k",
          "d = -d",
          "d = n / 100, n = d * 3",
          "c = REVERSE(c)",
          "c = LEFT(CONCAT(id % 12, c), 40)",
          "c = c",
          "b = REVERSE(b)",
          "e = IF(e = 'x', 'y', 'x')",
          "k = k + 1",
          "added = added + id",
          "n = DEFAULT",
          "n = (SELECT d + 1)");
  private static final List<String> CONDITIONS =
      List.of("TRUE", "id > 9", "k > 2", "d <> 0 OR c LIKE '1%'");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PRIMARY KEY (id), KEY (k))",
        "PRIMARY KEY (id), KEY (c(5), n))",
        "UNIQUE (id))",
        "PRIMARY KEY (id), KEY (k)) ENGINE = XENGINE",
        "PRIMARY KEY (id)) PARTITION BY HASH (id) PARTITIONS 3",
        "PRIMARY KEY (id), g INT AS (k + n) STORED)",
        "PRIMARY KEY (id), CHECK (k IS NOT NULL))"
      })
  void rangeEqualsSingleRowsAndRollsBack(String keys, @TempDir Path directory)
      throws IOException, SQLException {
    try (ServerFixture server = ServerFixture.start(directory);
        Connection connection = DriverManager.getConnection(server.mariadbUrl(""));
        Statement sql = connection.createStatement()) {
      Random random = new Random(keys.length());
      String rows = IntStream.range(0, ROWS).mapToObj(id -> row(id, random)).collect(joining(","));
      for (String table : List.of("t", "twin")) {
        sql.execute("CREATE TABLE " + table + " (" + COLUMNS + ", " + keys);
        sql.execute("INSERT INTO " + table + " (id, k, n, d, c, b, e) VALUES " + rows);
        sql.execute("ALTER TABLE " + table + " ADD added INT DEFAULT 5");
      }
      connection.setAutoCommit(false);
      for (String first : ASSIGNMENTS) {
        compare(sql, first, pick(CONDITIONS, random));
      }
      for (int round = 0; round < 6; round++) {
        String list = "n = id, " + pick(ASSIGNMENTS, random) + ", " + pick(ASSIGNMENTS, random);
        compare(sql, list, pick(CONDITIONS, random));
      }
      assertThat(server.engine.diagnostics().check()).isEmpty();
    }
  }

  private static void compare(Statement sql, String list, String condition) throws SQLException {
    String update = "UPDATE %s SET %s WHERE (%s)";
    String range = update.formatted("t", list, condition);
    sql.execute(range);
    sql.execute("ROLLBACK");
    assertThat(contents(sql, "t")).as("undone: %s", range).isEqualTo(contents(sql, "twin"));

    int matched = 0;
    for (int id = 0; id < ROWS; id++) {
      matched += sql.executeUpdate(update.formatted("twin", list, condition) + " AND id = " + id);
    }
    assertThat(sql.executeUpdate(range)).as(range).isEqualTo(matched);
    assertThat(contents(sql, "t")).as(range).isEqualTo(contents(sql, "twin"));
    sql.execute("COMMIT");
  }

  private static String pick(List<String> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static String row(int id, Random random) {
    return "(%d, %d, %s, %d / 100, '%s', REPEAT('ab', %d), 'x')"
        .formatted(
            id,
            random.nextInt(20),
            random.nextInt(8) == 0 ? "NULL" : random.nextInt(1000),
            random.nextInt(200_000) - 100_000,
            "é" + random.nextLong(1L << random.nextInt(62)),
            random.nextInt(30) == 0 ? 10_000 : random.nextInt(40));
  }

  private static List<String> contents(Statement sql, String table) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = sql.executeQuery("SELECT * FROM " + table + " ORDER BY id")) {
      while (rows.next()) {
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
          values.add(String.valueOf(rows.getString(column)));
        }
      }
    }
    return values;
  }
}
