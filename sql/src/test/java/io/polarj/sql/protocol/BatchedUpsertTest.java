package io.polarj.sql.protocol;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** REPLACE and upserts of many rows must have the effect of one statement per row. */
@Tag("heavy")
class BatchedUpsertTest {
  private static final List<String> FORMS =
      List.of(
          "REPLACE INTO %s VALUES %s",
          "INSERT IGNORE INTO %s VALUES %s ON DUPLICATE KEY UPDATE k = k + VALUES(k), c = VALUES(c)",
          "INSERT IGNORE INTO %s VALUES %s ON DUPLICATE KEY UPDATE id = id + (VALUES(k) < 3), u = VALUES(u)");

  @AutoClose private static ServerFixture server;
  private Connection connection;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
  }

  @BeforeEach
  void connect() throws SQLException {
    connection = DriverManager.getConnection(server.mariadbUrl(""));
    update("DROP TABLE IF EXISTS t, twin");
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
    assertThat(server.engine.diagnostics().check()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PRIMARY KEY (id), KEY (k))",
        "PRIMARY KEY (id), KEY (k), UNIQUE (u))",
        "UNIQUE (id), KEY (k))",
        "PRIMARY KEY (id), KEY (k), KEY (c)) ENGINE = XENGINE",
        "PRIMARY KEY (id), KEY (k)) PARTITION BY HASH (id) PARTITIONS 3"
      })
  void manyRowsEqualSingleRowsAndRollBack(String keys) throws SQLException {
    for (String table : List.of("t", "twin")) {
      update("CREATE TABLE " + table + " (id INT, k INT, u INT, c VARCHAR(90), " + keys);
    }
    Random random = new Random(keys.length());
    connection.setAutoCommit(false);
    for (int round = 0; round < 6; round++) {
      String form = FORMS.get(round % FORMS.size());
      List<String> rows = rows(random, 100 * (round + 1));
      String statement = form.formatted("t", String.join(",", rows));
      update(statement);
      connection.rollback();
      assertThat(contents("t")).as("undone round %d", round).isEqualTo(contents("twin"));

      long affected = 0;
      for (String row : rows) {
        affected += update(form.formatted("twin", row));
      }
      assertThat(update(statement)).as("round %d", round).isEqualTo(affected);
      assertThat(contents("t")).as("round %d", round).isEqualTo(contents("twin"));
      connection.commit();
    }
  }

  /** Mostly ascending keys, among which earlier ones recur. */
  private static List<String> rows(Random random, int keyRange) {
    return IntStream.range(0, 300)
        .mapToObj(i ->
            "(%d, %d, %d, '%s')"
                .formatted(
                    random.nextInt(5) == 0 ? random.nextInt(keyRange) : i * keyRange / 300,
                    random.nextInt(50),
                    random.nextInt(3000),
                    "c".repeat(random.nextInt(90))))
        .toList();
  }

  @Test
  void upsertWaitsForAnUncommittedRowAndThenUpdatesIt() throws Exception {
    update("CREATE TABLE t (id INT PRIMARY KEY, k INT, KEY (k))");
    connection.setAutoCommit(false);
    update("INSERT INTO t VALUES (50, 7)");
    String rows = IntStream.range(0, 100).mapToObj(id -> "(" + id + ", 1)").collect(joining(","));
    try (Connection other = DriverManager.getConnection(server.mariadbUrl(""));
        Statement statement = other.createStatement()) {
      FutureTask<Integer> upsert =
          new FutureTask<>(() ->
              statement.executeUpdate(
                  "INSERT INTO t VALUES " + rows + " ON DUPLICATE KEY UPDATE k = k + 1"));
      Thread.ofPlatform().start(upsert);
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInSameThread()
          .until(() -> !query("SELECT 1 FROM performance_schema.data_lock_waits").isEmpty());
      connection.commit();
      assertThat(upsert.get()).isEqualTo(101);
    }
    assertThat(query("SELECT CONCAT(id, ':', k) FROM t WHERE k > 1")).containsExactly("50:8");
  }

  private long update(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  private List<String> contents(String table) throws SQLException {
    return query(
        "SELECT CONCAT_WS(',', id, k, u, c) FROM "
            + table
            + " FORCE INDEX (k) WHERE k >= 0 ORDER BY id");
  }

  private List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
