package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Descending and functional indexes are used, and give the results of a table without indexes. */
class IndexVariantsTest {
  private static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 2000 : 120;
  private static final List<String> INDEXES = List.of("PRIMARY", "ab", "ba", "sa", "sums");
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(Files.createDirectory(directory.resolve("data")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TABLE", "TEMPORARY TABLE"})
  void seededStatementsAgreeWithAnUnindexedTable(String kind) throws IOException {
    Random random = new Random(kind.length());
    try (RawClient client = RawClient.connect(server.port)) {
      String columns =
          "id INT, a TINYINT, b TINYINT UNSIGNED NOT NULL, s VARCHAR(4) COLLATE utf8mb4_general_ci";
      client.run("DROP TABLE IF EXISTS plain, indexed");
      client.run("CREATE TABLE plain (" + columns + ")");
      client.run(
          "CREATE "
              + kind
              + " indexed ("
              + columns
              + ", PRIMARY KEY (id DESC), KEY ab (a DESC, b), KEY ba (b DESC, a DESC), KEY sa (s DESC, a), KEY sums ((a + 1) DESC))");
      client.run("BEGIN");
      for (int id = 0; id < ROUNDS; id++) {
        compare(
            client,
            "INSERT INTO %s VALUES ("
                + id
                + ","
                + value(random, "a")
                + ","
                + value(random, "b")
                + ","
                + value(random, "s")
                + ")",
            "");
        String hint = " FORCE INDEX (" + INDEXES.get(random.nextInt(INDEXES.size())) + ")";
        String where =
            " WHERE "
                + condition(random)
                + (random.nextBoolean() ? "" : " AND " + condition(random));
        String order = pick(random, "id", "a, b, id", "b, a, id", "s, a, id");
        compare(
            client,
            "SELECT CONCAT_WS(',', id, a, b) FROM %s"
                + where
                + " ORDER BY "
                + Pattern.compile("\\w+")
                    .matcher(order)
                    .replaceAll(_ -> pick(random, "$0", "$0 DESC"))
                + pick(random, "", " LIMIT 3", " FOR UPDATE"),
            hint);
        compare(
            client,
            "SELECT "
                + pick(random, "MIN", "MAX")
                + pick(random, "(a)", "(b)", "(id)")
                + " FROM %s"
                + where,
            hint);
        if (id % 20 == 0) {
          compare(client, "UPDATE %s SET a = -1 - a" + where, hint);
          compare(client, "DELETE FROM %s" + where + " ORDER BY id LIMIT 5", "");
        }
      }
      client.run("COMMIT");
    }
  }

  private static void compare(RawClient client, String pattern, String hint) throws IOException {
    String sql = pattern.formatted("indexed" + hint);
    assertThat(client.run(sql).values())
        .as(sql)
        .isEqualTo(client.run(pattern.formatted("plain")).values());
  }

  private static String condition(Random random) {
    String column = pick(random, "id", "a", "a", "b", "b", "s", "a + 1", "a + 2");
    return column
        + pick(
                random,
                " = %s",
                " <=> %s",
                " < %s",
                " <= %s",
                " > %s",
                " >= %s",
                " IN (%s, %s)",
                " BETWEEN %s AND %s",
                " IS NULL",
                " IS NOT NULL")
            .formatted(value(random, column), value(random, column));
  }

  private static String value(Random random, String column) {
    return switch (column) {
      case "s" -> pick(random, "NULL", "''", "'a'", "'A '", "'a b'", "'ab'", "'z'");
      case "b", "id" -> pick(random, "0", "1", "2", "255");
      default -> pick(random, "NULL", "-128", "-1", "0", "1", "127");
    };
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  void plannerUsesTheIndexes() throws IOException {
    try (RawClient client = RawClient.connect(server.port)) {
      client.run(
          "CREATE TABLE t (a INT, b INT, s VARCHAR(9), j JSON, g INT AS (a * b), KEY (g), KEY mixed (a, b DESC), KEY low ((LOWER(s))), KEY plus ((a + 1)), KEY part ((SUBSTRING(s, 2, 3))), KEY doc ((CAST(j->>'$.k' AS CHAR(9)))))");
      client.run(
          "INSERT INTO t (a, b, s) WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 200) SELECT n, n, n FROM r");
      assertThat(plan(client, "ORDER BY a DESC, b LIMIT 1"))
          .contains("using mixed", "(reverse)")
          .doesNotContain("Sort");
      assertThat(plan(client, "WHERE a * b = 4")).contains("using g");
      assertThat(plan(client, "WHERE LOWER(s) IN ('x', 'y')")).contains("using low");
      assertThat(plan(client, "WHERE CAST(j->>'$.k' AS CHAR(9)) = 'x'")).contains("using doc");
      // In an executed statement, the literals are parameters. Locks show how many rows it read.
      client.run("BEGIN");
      assertThat(client.run("SELECT a FROM t WHERE a + 1 = 5 FOR UPDATE").values())
          .containsExactly("4");
      assertThat(client.run("SELECT a FROM t WHERE SUBSTRING(s, 2, 3) = '50' FOR UPDATE").values())
          .containsExactly("150");
      assertThat(
              client.run("SELECT trx_rows_locked < 10 FROM information_schema.innodb_trx").values())
          .containsExactly("1");
      assertThat(client.run("SELECT a FROM t WHERE a + 2 = 5 FOR UPDATE").values())
          .containsExactly("3");
      client.run("COMMIT");
    }
  }

  private static String plan(RawClient client, String clauses) throws IOException {
    return client.run("EXPLAIN FORMAT=TREE SELECT * FROM t " + clauses).values().getFirst();
  }
}
