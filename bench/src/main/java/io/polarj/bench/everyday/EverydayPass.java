package io.polarj.bench.everyday;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.MultiRowInsert;
import io.polarj.bench.jdbc.TimedWorkload;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The steps of one pass of {@link EverydayWorkload}. Each reports the rows that it received. */
record EverydayPass(
    Endpoint endpoint, Statement statement, TimedWorkload.Stopwatch stopwatch, int orders) {
  private static final int SHOPS = 100;
  private static final int STATUSES = 5;

  /** The size for which the repetitions of the steps are stated. */
  private static final int REFERENCE_ORDERS = 100_000;

  private static final LocalDateTime FIRST_ORDER = LocalDateTime.of(2024, 1, 1, 0, 0);
  private static final DateTimeFormatter LITERAL =
      DateTimeFormatter.ofPattern("''uuuu-MM-dd HH:mm:ss''", Locale.ROOT);

  void run() throws SQLException {
    stopwatch.time("load", this::load);
    schemaWork();
    newStatements();
    stopwatch.time("connections", this::connect);
    shortQueries();
    completeReads();
    changes();
  }

  private String load() throws SQLException {
    statement.execute("CREATE TABLE shop (id INT PRIMARY KEY, name VARCHAR(40) UNIQUE)");
    statement.execute(
        """
        CREATE TABLE purchase (id INT AUTO_INCREMENT PRIMARY KEY, shop INT, status INT,
          placed DATETIME, note VARCHAR(80), details JSON, KEY (status, placed), KEY (placed),
          FOREIGN KEY (shop) REFERENCES shop (id) ON DELETE CASCADE)\
        """);
    MultiRowInsert shops = new MultiRowInsert(statement, "shop");
    for (int shop = 0; shop < SHOPS; shop++) {
      shops.add(shop + ", 'shop " + shop + "'");
    }
    shops.flush();
    MultiRowInsert rows =
        new MultiRowInsert(statement, "purchase (shop, status, placed, note, details)");
    for (int i = 0; i < orders; i++) {
      rows.add(
          "%d, %d, %s, 'note %d', '{\"items\": %d}'"
              .formatted(i % SHOPS, i % STATUSES, placed(i), i * 104_729L % orders, i % 11));
    }
    rows.flush();
    statement.execute("ANALYZE TABLE shop, purchase");
    return orders + " orders";
  }

  private static String placed(int order) {
    return LITERAL.format(FIRST_ORDER.plusMinutes(order * 7L));
  }

  private void schemaWork() throws SQLException {
    repeat(
        "migrations",
        100,
        "CREATE TABLE migrated{n} (id INT PRIMARY KEY, a INT, b VARCHAR(40), KEY (a))",
        "ALTER TABLE migrated{n} ADD COLUMN c INT",
        "CREATE INDEX b ON migrated{n} (b)",
        "TRUNCATE TABLE migrated{n}");
    String ofTable = " WHERE table_schema = DATABASE() AND table_name = 'migrated{n}'";
    repeat(
        "catalog queries",
        100,
        "SELECT * FROM information_schema.COLUMNS" + ofTable,
        "SELECT * FROM information_schema.STATISTICS" + ofTable,
        "SELECT * FROM information_schema.KEY_COLUMN_USAGE" + ofTable);
  }

  /** The tables are new in every pass, so no plan of an earlier pass is valid. */
  private void newStatements() throws SQLException {
    repeat(
        "new joins",
        1000,
        """
        SELECT p.id AS id{n}, p.note, s.name FROM purchase p JOIN shop s ON s.id = p.shop
          LEFT JOIN purchase previous ON previous.id = p.id - 1
          WHERE p.id = {n} AND p.status < 9 ORDER BY p.placed LIMIT 5\
        """);
    time(
        "IN lists",
        500,
        length ->
            List.of(
                IntStream.rangeClosed(1, length)
                    .mapToObj(i -> Integer.toString(i * 89 + length))
                    .collect(
                        Collectors.joining(
                            ",", "SELECT id, note FROM purchase WHERE id IN (", ")"))));
  }

  private String connect() throws SQLException {
    for (int i = 0; i < scaled(500); i++) {
      try (Connection connection = endpoint.connect();
          Statement first = connection.createStatement()) {
        first.execute("SET NAMES utf8mb4");
      }
    }
    return scaled(500) + " connections";
  }

  private void shortQueries() throws SQLException {
    String middle = placed(orders / 2);
    repeat(
        "latest page",
        300,
        "SELECT * FROM purchase WHERE status = 2 ORDER BY placed DESC LIMIT 20");
    repeat(
        "latest page of a join",
        100,
        "SELECT p.id, s.name FROM purchase p JOIN shop s ON s.id = p.shop"
            + " ORDER BY p.placed DESC LIMIT 20");
    repeat(
        "keyset page",
        100,
        "SELECT id FROM purchase WHERE placed > %s OR (placed = %s AND id > 7)"
                .formatted(middle, middle)
            + " ORDER BY placed, id LIMIT 20");
    repeat("OR of two indexes", 100, "SELECT id FROM purchase WHERE id = 42 OR placed = " + middle);
    repeat("MAX per group", 100, "SELECT status, MAX(placed) FROM purchase GROUP BY status");
    repeat(
        "EXISTS with LIMIT",
        100,
        "SELECT id FROM shop s WHERE EXISTS (SELECT 1 FROM purchase p WHERE p.shop = s.id) LIMIT 10");
    repeat("NOT IN", 100, "SELECT id FROM shop WHERE id NOT IN (SELECT id FROM purchase)");
  }

  private void completeReads() throws SQLException {
    repeat("COUNT", 20, "SELECT COUNT(*) FROM purchase");
    repeat(
        "JSON filter",
        5,
        "SELECT COUNT(*) FROM purchase WHERE JSON_VALUE(details, '$.items') = '3'");
    repeat(
        "window",
        3,
        "SELECT MAX(place) FROM (SELECT ROW_NUMBER() OVER (PARTITION BY shop ORDER BY note) AS place"
            + " FROM purchase) ranked");
  }

  private void changes() throws SQLException {
    once(
        "upsert",
        "INSERT INTO purchase (id, status) SELECT id, 1 FROM purchase old"
            + " ON DUPLICATE KEY UPDATE status = old.status + 1");
    once("rollback", "BEGIN", "UPDATE purchase SET status = status + 1", "ROLLBACK");
    repeat(
        "temporary tables",
        200,
        "CREATE TEMPORARY TABLE copied SELECT * FROM shop",
        "DROP TEMPORARY TABLE copied");
    once("cascading delete", "DELETE FROM shop WHERE id < " + SHOPS / 2);
  }

  private int scaled(int repetitions) {
    return Math.clamp((long) repetitions * orders / REFERENCE_ORDERS, 1, repetitions);
  }

  private void once(String step, String... statements) throws SQLException {
    repeat(step, 1, statements);
  }

  /** Replaces {@code {n}} in the statements with the number of the repetition. */
  private void repeat(String step, int repetitions, String... statements) throws SQLException {
    time(
        step,
        repetitions,
        n -> Stream.of(statements).map(sql -> sql.replace("{n}", Integer.toString(n))).toList());
  }

  private void time(String step, int repetitions, IntFunction<List<String>> statements)
      throws SQLException {
    List<String> all =
        IntStream.rangeClosed(1, scaled(repetitions))
            .mapToObj(statements)
            .flatMap(List::stream)
            .toList();
    stopwatch.time(
        step,
        () -> {
          long rows = 0;
          for (String sql : all) {
            rows += statement.execute(sql) ? count(statement.getResultSet()) : 0;
          }
          return rows + " rows";
        });
  }

  private static long count(ResultSet result) throws SQLException {
    try (result) {
      long rows = 0;
      while (result.next()) {
        rows++;
      }
      return rows;
    }
  }
}
