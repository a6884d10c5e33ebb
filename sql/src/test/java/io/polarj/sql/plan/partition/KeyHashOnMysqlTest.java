package io.polarj.sql.plan.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.Collation;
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
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the partition of random values under KEY with MySQL's. It takes every tenth collation,
 * or with {@code -Dpolarj.campaign=true} all of them.
 */
@Tag("system")
@Tag("nightly")
class KeyHashOnMysqlTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int COLLATION_STEP = Boolean.getBoolean("polarj.campaign") ? 1 : 10;
  private static final int ROWS = 150;
  private static final int PARTITIONS = 3;
  private static final int[] CHARACTERS =
      "aAbcChHlLsSzZ09  _[]{}~^`|@\t\u00a0äÄßéñøÿıİčłаЯґαΩשع中文表予ｱあ한€😀".codePoints().toArray();

  private record Case(String columns, Supplier<String> values) {}

  @TempDir static Path directory;
  private static PrivateMysql mysql;
  private static ServerFixture server;

  private final Random random = new Random(SEED);

  @BeforeAll
  static void start() throws IOException {
    mysql = PrivateMysql.start();
    server = ServerFixture.start(directory);
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    mysql.close();
  }

  @Test
  void everyTypeIsHashedAsInMysql() throws SQLException {
    Supplier<String> integers = () -> String.valueOf(random.nextLong() >> random.nextInt(64));
    Supplier<String> decimals =
        () -> integers.get() + "." + random.nextInt(1_000_000_000) + random.nextInt(1000);
    Supplier<String> dates =
        () ->
            random.nextInt(20) == 0
                ? "0"
                : "'%d-%d-%d %s'"
                    .formatted(
                        1971 + random.nextInt(60),
                        1 + random.nextInt(12),
                        1 + random.nextInt(28),
                        clock(24));
    List<Case> cases = new ArrayList<>();
    add(
        cases,
        integers,
        "TINYINT",
        "SMALLINT UNSIGNED",
        "MEDIUMINT",
        "INT",
        "BIGINT",
        "BIGINT UNSIGNED");
    add(
        cases,
        () -> String.valueOf(random.nextLong() >>> (1 + random.nextInt(63))),
        "BIT(11)",
        "BIT(64)");
    add(
        cases,
        decimals,
        "FLOAT",
        "DOUBLE",
        "DECIMAL(5, 2)",
        "DECIMAL(18, 0)",
        "DECIMAL(40, 12)",
        "DECIMAL(9, 9)");
    add(
        cases,
        dates,
        "DATE",
        "DATETIME",
        "DATETIME(1)",
        "DATETIME(6)",
        "TIMESTAMP NULL",
        "TIMESTAMP(3) NULL");
    add(
        cases,
        () -> "'" + (random.nextBoolean() ? "-" : "") + clock(800) + "'",
        "TIME",
        "TIME(2)",
        "TIME(4)",
        "TIME(6)");
    add(cases, () -> String.valueOf(1901 + random.nextInt(254)), "YEAR");
    String members =
        IntStream.range(0, 40).mapToObj(i -> "'m" + i + "'").collect(Collectors.joining(","));
    add(
        cases,
        () -> String.valueOf(random.nextInt(41)),
        "ENUM(" + members + ")",
        "SET(" + members + ")",
        "SET('a','b','c','d','e','f')");
    add(cases, this::text, "BINARY(6)", "VARBINARY(20)");
    assertSamePartitions(cases, "");
    assertSamePartitions(
        cases.stream()
            .filter(each -> each.columns.matches("a (INT|DECIMAL.5|ENUM|DATE|YEAR|BIT).*"))
            .toList(),
        "ALGORITHM = 1");
  }

  @Test
  void everyCollationIsHashedAsInMysql() throws SQLException {
    List<Case> cases = new ArrayList<>();
    for (int i = Math.floorMod(SEED, COLLATION_STEP);
        i < Collation.DECLARABLE.size();
        i += COLLATION_STEP) {
      String collation = "`" + Collation.DECLARABLE.get(i).sqlName() + "`";
      cases.add(
          new Case(
              "a CHAR(5) COLLATE " + collation + ", b VARCHAR(5) COLLATE " + collation,
              () -> text() + ", " + text()));
    }
    assertSamePartitions(cases, "");
  }

  private void add(List<Case> cases, Supplier<String> values, String... types) {
    for (String type : types) {
      cases.add(new Case("a " + type, () -> random.nextInt(30) == 0 ? "NULL" : values.get()));
    }
  }

  private String clock(int hours) {
    return "%d:%d:%d.%06d"
        .formatted(
            random.nextInt(hours),
            random.nextInt(60),
            random.nextInt(60),
            random.nextInt(1_000_000));
  }

  private String text() {
    int[] characters =
        random.ints(random.nextInt(4), 0, CHARACTERS.length).map(i -> CHARACTERS[i]).toArray();
    return "'" + new String(characters, 0, characters.length) + "'";
  }

  private void assertSamePartitions(List<Case> cases, String algorithm) throws SQLException {
    List<String> differences = new ArrayList<>();
    try (Connection reference = DriverManager.getConnection(mysql.url("mariadb"));
        Connection subject =
            DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + server.port() + "/?user=root")) {
      for (Case each : cases) {
        String rows =
            IntStream.range(0, ROWS)
                .mapToObj(id -> "(" + id + ", " + each.values.get() + ")")
                .collect(Collectors.joining(", "));
        List<String> expected = placed(reference, each, algorithm, rows);
        List<String> actual = placed(subject, each, algorithm, rows);
        assertThat(actual).hasSize(ROWS);
        List<String> wrong = expected.stream().filter(row -> !actual.contains(row)).toList();
        if (!wrong.isEmpty()) {
          differences.add(
              each.columns
                  + ": "
                  + wrong.size()
                  + " rows, such as "
                  + wrong.subList(0, Math.min(3, wrong.size())));
        }
      }
    }
    assertThat(differences).as("seed %d", SEED).isEmpty();
  }

  private static List<String> placed(
      Connection connection, Case each, String algorithm, String rows) throws SQLException {
    String key = each.columns.contains(", b ") ? "a, b" : "a";
    List<String> placed = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET sql_mode = '', time_zone = '+03:00'");
      statement.execute("CREATE DATABASE IF NOT EXISTS k");
      statement.execute(
          "CREATE TABLE k.t (id INT, %s) PARTITION BY KEY %s (%s) PARTITIONS %d"
              .formatted(each.columns, algorithm, key, PARTITIONS));
      statement.execute("INSERT INTO k.t VALUES " + rows);
      for (int i = 0; i < PARTITIONS; i++) {
        try (ResultSet found =
            statement.executeQuery("SELECT id FROM k.t PARTITION (p" + i + ")")) {
          while (found.next()) {
            placed.add(
                rows.split("\\(" + found.getInt(1) + ", ", 2)[1].split("\\)", 2)[0]
                    + " ("
                    + found.getInt(1)
                    + ") in p"
                    + i);
          }
        }
      }
      statement.execute("DROP TABLE k.t");
    }
    return placed;
  }
}
