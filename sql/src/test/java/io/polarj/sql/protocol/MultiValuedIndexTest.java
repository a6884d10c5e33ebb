package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A multi-valued index is used, and gives the results of a table without it. */
class MultiValuedIndexTest {
  private static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 3000 : 100;

  private final long seed = Long.getLong("polarj.seed", 1);
  private final Random random = new Random(seed);

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String element() {
    return pick("0", "1", "2", "2.0", "2.4", "3", "7", "-1", "\"2\"", "\"3\"", "true");
  }

  private String array() {
    return random.nextInt(6) == 0
        ? element()
        : Stream.generate(this::element).limit(random.nextInt(4)).toList().toString();
  }

  private String document() {
    return random.nextInt(8) == 0 ? pick("NULL", "'{}'") : "'{\"a\": " + array() + "}'";
  }

  private String condition() {
    String value =
        random.nextInt(8) == 0
            ? pick("NULL", "'[[1]]'", "'[null, 1]'", "'{}'", "'[\"x\"]'")
            : "'" + array() + "'";
    return switch (random.nextInt(7)) {
      case 0 -> "JSON_CONTAINS(j->'$.a', " + value + ")";
      case 1 -> "JSON_OVERLAPS(j->'$.a', " + value + ")";
      case 2 -> "JSON_OVERLAPS(" + value + ", JSON_EXTRACT(j, '$.a'))";
      case 3 -> "(" + condition() + pick(" OR ", " AND ") + condition() + ")";
      case 4 -> condition() + " AND g " + pick("=", "<", ">=") + " 1";
      default -> pick(element(), "NULL", "'x'", "2e0") + " MEMBER OF (j->'$.a')";
    };
  }

  private void compare(RawClient client, String sql) throws IOException {
    String indexed = "indexed FORCE INDEX (" + pick("numbers", "texts") + ")";
    assertThat(
            client
                .run(
                    sql.replace(
                        "$table",
                        sql.startsWith("SELECT") || sql.startsWith("UPDATE") ? indexed : "indexed"))
                .values())
        .as("seed %d: %s", seed, sql)
        .isEqualTo(client.run(sql.replace("$table", "plain")).values());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " PARTITION BY HASH (id) PARTITIONS 3"})
  void seededStatementsAgreeWithAnUnindexedTable(String partitions, @TempDir Path directory)
      throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient client = RawClient.connect(server.port)) {
      client.run("CREATE TABLE plain (id INT PRIMARY KEY, g INT, j JSON)");
      client.run(
          "CREATE TABLE indexed (id INT PRIMARY KEY, g INT, j JSON, KEY numbers ((CAST(j->'$.a' AS SIGNED ARRAY))), KEY texts (g DESC, (CAST(j->'$.a' AS CHAR(4) ARRAY))))"
              + partitions);
      client.run("BEGIN");
      for (int id = 0; id < ROUNDS; id++) {
        compare(
            client,
            "INSERT INTO $table VALUES (%d, %d, %s)".formatted(id, random.nextInt(3), document()));
        compare(
            client,
            "SELECT id FROM $table WHERE "
                + condition()
                + " ORDER BY id"
                + pick("", " FOR UPDATE"));
        if (id % 5 == 0) {
          compare(
              client,
              "UPDATE $table SET g = (g + 1) % 3"
                  + pick("", ", j = " + document())
                  + " WHERE id % 2 = 0 AND "
                  + condition());
          compare(client, "DELETE FROM $table WHERE id % 7 = 0 AND " + condition());
        }
      }
      client.run("COMMIT");
      compare(
          client,
          "SELECT p.id * 1000 + t.id FROM plain p LEFT JOIN (SELECT id, j FROM $table) t ON p.id MEMBER OF (t.j->'$.a') ORDER BY 1");
      assertThat(server.engine.diagnostics().check()).isEmpty();
      client.run("FLUSH STATUS");
      client.run(
          "SELECT id FROM indexed WHERE 99 MEMBER OF (j->'$.a') OR JSON_OVERLAPS(j->'$.a', '[98]')");
      assertThat(
              client
                  .run(
                      "SELECT VARIABLE_VALUE FROM performance_schema.session_status WHERE VARIABLE_NAME = 'Polarj_rows_examined'")
                  .values())
          .containsExactly("0");
    }
  }
}
