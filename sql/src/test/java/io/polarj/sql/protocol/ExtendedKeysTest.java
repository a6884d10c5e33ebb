package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Indexes on long strings, contractions and partial dates give the results of a table without
 * indexes.
 */
@Tag("heavy")
class ExtendedKeysTest {
  private static final int ROUNDS = Boolean.getBoolean("polarj.campaign") ? 3000 : 70;
  private static final List<String> COLUMNS = List.of("s", "b", "d", "t");
  private static final String DEFINITION =
      "id INT, p VARCHAR(700) NOT NULL, s VARCHAR(300) COLLATE utf8mb4_bin, b VARBINARY(1500), d DATE, t DATETIME";

  @TempDir Path directory;
  private final long seed = Long.getLong("polarj.seed", 1);
  private final Random random = new Random(seed);

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** The lengths lie around the points where the indexes shorten their keys. */
  private String value(String column) {
    String date =
        pick("2019", "2020") + "-" + pick("00", "01", "02") + "-" + pick("00", "01", "28");
    String tail = "'" + pick("", "a", "b", " ", "a b", "ab") + "'";
    return switch (column) {
      case "p" ->
          "CONCAT(REPEAT('한', " + pick("1", "166", "167", "250", "251", "690") + "), " + tail + ")";
      case "s" ->
          "CONCAT(REPEAT('😀', " + pick("0", "182", "183", "184", "290") + "), " + tail + ")";
      case "b" ->
          "CONCAT(REPEAT(0x00, "
              + pick("0", "366", "367", "749", "750", "1400")
              + "), "
              + tail
              + ")";
      case "d" -> "'" + date + "'";
      default -> "'" + date + pick(" 00:00:00", " 10:00:00") + "'";
    };
  }

  private String condition(String column) {
    return switch (random.nextInt(5)) {
      case 0 -> column + " BETWEEN " + value(column) + " AND " + value(column);
      case 1 -> column + " IN (" + value(column) + ", " + value(column) + ")";
      case 2 ->
          column
              + ("ps".contains(column)
                  ? " LIKE CONCAT(" + value(column) + ", '%')"
                  : " IS NOT NULL");
      default ->
          column
              + pick(" = ", " < ", " <= ", " > ", " >= ", " <> ")
              + value(column.equals("d") ? pick("d", "t") : column);
    };
  }

  private void compare(RawClient client, String sql, String hint) throws IOException {
    assertThat(client.run(sql.replace("$table", "indexed " + hint)).values())
        .as("seed %d: %s %s", seed, sql, hint)
        .isEqualTo(client.run(sql.replace("$table", "plain")).values());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " PARTITION BY HASH (id) PARTITIONS 3"})
  void seededStatementsAgreeWithAnUnindexedTable(String partitions) throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient client = RawClient.connect(server.port)) {
      client.run("SET sql_mode = 'STRICT_ALL_TABLES', transaction_isolation = 'READ-COMMITTED'");
      client.run("CREATE TABLE plain (" + DEFINITION + ")");
      client.run(
          "CREATE TABLE indexed ("
              + DEFINITION
              + ", PRIMARY KEY (p, id), KEY s (s, b DESC), KEY b (b DESC, d), KEY d (d, s), KEY t (t DESC))"
              + partitions);
      client.run("BEGIN");
      for (int id = 0; id < ROUNDS; id++) {
        compare(
            client,
            "INSERT INTO $table VALUES (%d, %s, %s, %s, %s, %s)"
                .formatted(id, value("p"), value("s"), value("b"), value("d"), value("t")),
            "");
        int at = random.nextInt(COLUMNS.size());
        String column = COLUMNS.get(at);
        String next = List.of("b", "d", "s", "p").get(at);
        String hint = "FORCE INDEX (" + column + ")";
        String where =
            random.nextBoolean()
                ? condition(column)
                : column + " = " + value(column) + " AND " + condition(next);
        String direction = pick("", " DESC");
        compare(
            client,
            "SELECT id FROM $table WHERE " + where + " ORDER BY id" + pick("", " FOR UPDATE"),
            hint);
        compare(
            client,
            "SELECT MD5("
                + column
                + ") FROM $table WHERE "
                + condition(column)
                + " ORDER BY "
                + (column.equals("s") ? "d, id" : column + direction),
            hint);
        compare(
            client,
            "SELECT id FROM $table WHERE "
                + condition("p")
                + " ORDER BY p"
                + direction
                + ", id"
                + direction
                + " LIMIT 20"
                + pick("", " FOR SHARE"),
            "FORCE INDEX (PRIMARY)");
        if (id % 4 == 0) {
          compare(
              client,
              "UPDATE $table SET " + next + " = " + value(next) + " WHERE id % 3 = 0 AND " + where,
              hint);
        }
      }
      client.run("COMMIT");
      assertThat(server.engine.diagnostics().check()).isEmpty();
    }
  }

  @Test
  void binaryRowsCarryPartialDates() throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient client = RawClient.connect(server.port)) {
      client.run("SET sql_mode = ''");
      int statement =
          client.prepare(
              "SELECT CAST('2020-02-00' AS DATE), CAST('2020-00-07 01:02:03' AS DATETIME)");
      client.send(
          0, RawClient.command(RawClient.EXECUTE).writeIntLE(statement).writeByte(0).writeIntLE(1));
      // The column count, two definitions and EOF precede the row.
      for (int packet = 0; packet < 4; packet++) {
        client.read();
      }
      assertThat(ByteBufUtil.hexDump(client.read()))
          .isEqualTo("0000" + "04e4070200" + "07e4070007010203");
    }
  }

  @Test
  void exchangedPartitionKeepsTheFormatOfItsKeys() throws IOException {
    try (ServerFixture server = ServerFixture.start(directory, FormatLevel.V0_2);
        RawClient client = RawClient.connect(server.port)) {
      client.run("CREATE TABLE old (d DATE PRIMARY KEY)");
      client.run("INSERT INTO old VALUES ('2020-01-31')");
      server.engine.raiseFormatLevel(FormatLevel.V0_3);
      client.run("CREATE TABLE parts (d DATE PRIMARY KEY) PARTITION BY KEY () PARTITIONS 1");
      client.run("INSERT INTO parts VALUES ('2021-01-31')");
      client.run("ALTER TABLE parts EXCHANGE PARTITION p0 WITH TABLE old");
      assertThat(client.run("SELECT d FROM parts WHERE d = '2020-01-31'").values()).hasSize(1);
      assertThat(client.run("SELECT d FROM old WHERE d = '2021-01-31'").values()).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"czech_ci", "da_0900_ai_ci", "hu_0900_as_cs"})
  void indexesFindTextsWithContractions(String language) throws IOException {
    try (ServerFixture server = ServerFixture.start(directory);
        RawClient client = RawClient.connect(server.port)) {
      Supplier<String> text =
          () ->
              Stream.generate(
                      () -> pick("c", "h", "ch", "C", "ç", "a", "aa", "å", "s", "dzs", "d", " "))
                  .limit(random.nextInt(5))
                  .collect(Collectors.joining());
      client.run(
          "CREATE TABLE plain (id INT PRIMARY KEY, s VARCHAR(20)) COLLATE utf8mb4_" + language);
      client.run(
          "INSERT INTO plain VALUES "
              + IntStream.range(0, 300)
                  .mapToObj(id -> "(%d, '%s')".formatted(id, text.get()))
                  .collect(Collectors.joining(",")));
      client.run(
          "CREATE TABLE indexed (KEY whole (s), KEY two (s(2)), KEY five (s(5))) SELECT * FROM plain");
      for (int i = 0; i < 2 * ROUNDS; i++) {
        String where =
            pick("s = '$'", "s > '$'", "s <= '$'", "s LIKE '$%'", "s LIKE '$'")
                .replace("$", text.get());
        compare(
            client,
            "SELECT id FROM $table WHERE " + where + " ORDER BY id",
            "FORCE INDEX (" + pick("whole", "two", "five") + ")");
      }
    }
  }

  @Test
  void formerLevelStoresNothingNewAndItsIndexesNeedARebuild() throws IOException {
    try (ServerFixture server = ServerFixture.start(directory, FormatLevel.V0_2);
        RawClient client = RawClient.connect(server.port)) {
      client.run("SET sql_mode = ''");
      client.run("CREATE TABLE t (d DATE, s VARCHAR(768), free DATE, KEY d (d DESC), KEY s (s))");
      client.run("INSERT INTO t (d) VALUES ('2020-01-31'), ('2020-02-01')");
      for (String sql :
          List.of(
              "INSERT INTO t (free) VALUES ('2020-02-00')",
              "ALTER TABLE t ALTER free SET INVISIBLE",
              "ALTER TABLE t ADD FULLTEXT (s) WITH PARSER ngram",
              "ALTER TABLE t ADD KEY ((CAST(s AS SIGNED ARRAY)))",
              "ALTER TABLE t MODIFY s VARCHAR(9) COLLATE utf8mb4_czech_ci",
              "ALTER TABLE t COLLATE utf8mb4_czech_ci",
              "CREATE DATABASE czech COLLATE utf8mb4_czech_ci")) {
        assertThat(client.query(sql).message()).as(sql).contains("polarj upgrade finalize");
      }
      server.engine.raiseFormatLevel(FormatLevel.V0_3);
      client.run("ALTER TABLE t ADD KEY (free), RENAME INDEX s TO text");
      client.run("INSERT INTO t (free) VALUES ('2020-02-00')");
      assertThat(client.run("SELECT d FROM t FORCE INDEX (d) WHERE d >= '2020-02-00'").values())
          .containsExactly("2020-02-01");
      assertThat(client.run("SELECT d FROM t FORCE INDEX (d) WHERE d <= '2020-02-00'").values())
          .containsExactly("2020-01-31");
      List<String> inserts =
          List.of(
              "INSERT INTO t (d) VALUES ('2020-02-00')",
              "INSERT INTO t (s) VALUES (REPEAT('한', 768))");
      for (String sql : inserts) {
        assertThat(client.query(sql).message()).as(sql).contains("ALTER TABLE ... FORCE");
      }
      client.run("ALTER TABLE t FORCE");
      for (String sql : inserts) {
        client.run(sql);
      }
      assertThat(client.run("SELECT d FROM t WHERE d > 0 ORDER BY d").values())
          .containsExactly("2020-01-31", "2020-02-00", "2020-02-01");
      assertThat(server.engine.diagnostics().check()).isEmpty();
    }
  }
}
