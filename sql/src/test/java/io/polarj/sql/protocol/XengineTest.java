package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.polarj.engine.instance.LsmShrinker;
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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** ENGINE=XENGINE, HOT_PARTITIONS and COLD_STORAGE, as a client sees them. */
@Tag("slow")
class XengineTest {
  private static final String PARTITIONS =
      " PARTITION BY RANGE (id) (PARTITION p0 VALUES LESS THAN (10), PARTITION p1 VALUES LESS THAN (20), PARTITION p2 VALUES LESS THAN (30))";
  private static final String ARCHIVED =
      "SELECT DISTINCT PARTITION_NAME FROM information_schema.XENGINE_INDEXES WHERE TABLE_NAME = 't' ORDER BY 1";

  @AutoClose private static ServerFixture server;
  private Connection connection;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = ServerFixture.start(directory);
  }

  @BeforeEach
  void connect() throws SQLException {
    connection = DriverManager.getConnection(server.mariadbUrl(""));
    run("DROP TABLE IF EXISTS t, other");
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
    assertThat(server.engine.diagnostics().check()).isEmpty();
  }

  private List<String> run(String sql) throws SQLException {
    return run(connection, sql);
  }

  /** The last column of each row. */
  private static List<String> run(Connection on, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = on.createStatement()) {
      ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        values.add(rows.getString(rows.getMetaData().getColumnCount()));
      }
    }
    return values;
  }

  private String definition(String table) throws SQLException {
    return run("SHOW CREATE TABLE " + table).getFirst();
  }

  private void assertError(int code, String sql) {
    assertThatThrownBy(() -> run(sql))
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getErrorCode()).as(e.getMessage()).isEqualTo(code));
  }

  @Test
  void conversionInBothDirectionsKeepsTheRowsAndShrinksTheFile() throws SQLException {
    run("CREATE TABLE t (id INT PRIMARY KEY, k INT, v VARCHAR(300), KEY (k))");
    run(
        "INSERT INTO t WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000) SELECT i, i % 7, REPEAT(MD5(i), 9) FROM n");
    String sum = "SELECT SUM(CRC32(CONCAT(id, k, v))) FROM t FORCE INDEX (k) WHERE k >= 0";
    String size =
        "SELECT FILE_SIZE FROM information_schema.INNODB_TABLESPACES WHERE NAME = 'test/t'";
    List<String> rows = run(sum);
    long btreeBytes = Long.parseLong(run(size).getFirst());

    run("ALTER TABLE t ENGINE = xengine, ALGORITHM = INPLACE, LOCK = NONE");
    assertThat(definition("t")).contains("ENGINE=XENGINE");
    assertThat(run(sum)).isEqualTo(rows);
    assertThat(Long.parseLong(run(size).getFirst())).isLessThan(btreeBytes / 2);
    run("ALTER TABLE t ADD COLUMN w INT DEFAULT 5, ALGORITHM = INSTANT");
    run("CREATE INDEX w ON t (w, k)");
    assertThat(
            run(
                "SELECT CONCAT_WS(' ', INDEX_NAME, MEMTABLE_BYTES, L0_EXTENTS, L2_EXTENTS, RECORDS, COMPRESSION_RATIO > 2, WRITE_AMPLIFICATION) FROM information_schema.XENGINE_INDEXES"))
        .containsExactly("PRIMARY 0 0 1 1000 1 1.00", "k 0 0 1 1000 1 1.00", "w 0 0 1 1000 1 1.00");
    assertThat(run("SHOW GLOBAL STATUS LIKE 'Xengine_level2_bytes'"))
        .isEqualTo(run("SELECT SUM(L2_BYTES) FROM information_schema.XENGINE_INDEXES"));

    run("ALTER TABLE t ENGINE = InnoDB");
    assertThat(run(sum)).isEqualTo(rows);
    assertThat(run("SELECT 1 FROM information_schema.XENGINE_INDEXES")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " PARTITION BY HASH (id) PARTITIONS 1"})
  void idleFileThatIsMostlyFreeShrinksWithoutAnErrorForSnapshots(String partitioning)
      throws SQLException {
    String size =
        "SELECT FILE_SIZE FROM information_schema.INNODB_TABLESPACES WHERE NAME LIKE 'test/t%'";
    fillAndCompact(partitioning);
    long before = Long.parseLong(run(size).getFirst());
    run("START TRANSACTION WITH CONSISTENT SNAPSHOT");

    assertThat(server.engine.jobs().lsmShrinker().runOnce()).as("it may still be written").isZero();
    assertThat(server.engine.jobs().lsmShrinker().runOnce()).isOne();
    assertThat(
            server.engine.jobs().lsmShrinker().runOnce()
                + server.engine.jobs().lsmShrinker().runOnce())
        .isZero();
    assertThat(Long.parseLong(run(size).getFirst())).isLessThan(before / 4);
    assertThat(run("SELECT SUM(LENGTH(v)) FROM t")).containsExactly("1600000");
    run("INSERT INTO t (v) VALUES ('')");
    assertThat(run("SELECT MAX(id) > 500 FROM t")).containsExactly("1");
    run("COMMIT");
  }

  private void fillAndCompact(String partitioning) throws SQLException {
    run(
        "CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, v TEXT) ENGINE = XENGINE"
            + partitioning);
    run(
        "INSERT INTO t WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 500) SELECT i, REPEAT(MD5(i), 100) FROM n");
    server.engine.diagnostics().purgeNow();
    server.engine.diagnostics().compactLsmTrees();
  }

  @Test
  void shrinkingGivesWayToDdl() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(LsmShrinker.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    try (Connection snapshot = DriverManager.getConnection(server.mariadbUrl(""))) {
      run(snapshot, "START TRANSACTION WITH CONSISTENT SNAPSHOT");
      fillAndCompact("");
      server.engine.jobs().lsmShrinker().runOnce();
      CompletableFuture<Integer> shrunk =
          CompletableFuture.supplyAsync(server.engine.jobs().lsmShrinker()::runOnce);
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() ->
              server.engine.metadataLocks().stream()
                  .anyMatch(lock -> lock.mode().equals("SHARED_UPGRADABLE")));

      run("ALTER TABLE t COMMENT 'not delayed'");
      assertThat(shrunk.get()).isZero();
      // A rebuild that does not give way ends with a timeout.
      assertThat(log.list)
          .map(ILoggingEvent::getFormattedMessage)
          .anyMatch(line -> line.endsWith("is postponed: interrupted"));
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }
  }

  @Test
  void transactionSpansBothEnginesAndAForeignKeyConnectsThem() throws SQLException {
    run("SET default_storage_engine = 'xengine'");
    run("CREATE TABLE t (id INT PRIMARY KEY)");
    run(
        "CREATE TABLE other (id INT, FOREIGN KEY (id) REFERENCES t (id) ON DELETE CASCADE) ENGINE = InnoDB");
    assertThat(
            run(
                "SELECT ENGINE FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'test' ORDER BY TABLE_NAME"))
        .containsExactly("InnoDB", "XENGINE");
    run("INSERT INTO t VALUES (1), (2)");
    run("INSERT INTO other VALUES (1), (2)");
    run("BEGIN");
    run("DELETE FROM t WHERE id = 1");
    assertThat(run("SELECT id FROM other")).containsExactly("2");
    run("ROLLBACK");
    assertThat(run("SELECT id FROM t JOIN other USING (id) ORDER BY 1")).containsExactly("1", "2");
  }

  @Test
  void plannerGivesUpRowLookupsSoonerInAnLsmTree() throws SQLException {
    run("CREATE TABLE t (id INT PRIMARY KEY, k INT, v INT, KEY (k))");
    run(
        "INSERT INTO t WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000) SELECT i, i, i FROM n");
    int btree = widestRangeThatUsesTheIndex();
    run("ALTER TABLE t ENGINE = XENGINE");
    assertThat(widestRangeThatUsesTheIndex()).isBetween(btree / 4, btree * 3 / 4).isPositive();
  }

  private int widestRangeThatUsesTheIndex() throws SQLException {
    run("ANALYZE TABLE t");
    int rows = 1000;
    while (rows > 0
        && !run("EXPLAIN FORMAT=TREE SELECT SUM(v) FROM t WHERE k <= " + rows)
            .getFirst()
            .contains("using k")) {
      rows -= 50;
    }
    return rows;
  }

  @ParameterizedTest
  @ValueSource(strings = {"InnoDB", "XENGINE"})
  void headOfAQueueIsFoundWithoutReadingTheFinishedRows(String engine) throws SQLException {
    run(
        "CREATE TABLE t (id INT PRIMARY KEY, status INT, job INT, KEY (status, id)) ENGINE="
            + engine);
    run(
        "INSERT INTO t WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 900)"
            + " SELECT i, 0, i FROM n");
    run("ANALYZE TABLE t");
    for (int finished : List.of(0, 50, 400)) {
      run("UPDATE t SET status = 1 WHERE id <= " + finished);
      for (String rest :
          List.of(
              "LIMIT 1",
              "ORDER BY id LIMIT 1",
              "AND job > 0 ORDER BY id LIMIT 1",
              "ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED")) {
        long before = server.engine.status().counters().get("Innodb_rows_read");
        assertThat(run("SELECT job FROM t WHERE status = 0 " + rest))
            .containsExactly(String.valueOf(finished + 1));
        assertThat(server.engine.status().counters().get("Innodb_rows_read") - before)
            .as(rest)
            .isOne();
      }
    }
  }

  @Test
  void tableThatAnEarlierReleaseCalledXengineStaysABtreeUntilItIsConverted() throws SQLException {
    run("CREATE TABLE other (id INT PRIMARY KEY)");
    server.engine.createTable(
        server
            .engine
            .catalog()
            .table("test", "other")
            .withName("test", "t")
            .withOptions(Map.of("ENGINE", "XENGINE")));
    run("OPTIMIZE TABLE t");
    assertThat(definition("t")).contains("ENGINE=InnoDB");
    run("ALTER TABLE t ENGINE = XENGINE");
    assertThat(definition("t")).contains("ENGINE=XENGINE");
  }

  @Test
  void unsupportedCombinationsAreRefused() throws SQLException {
    assertError(1221, "CREATE TABLE t (id INT) HOT_PARTITIONS = 1");
    assertError(1221, "CREATE TABLE t (id INT) HOT_PARTITIONS = 1 PARTITION BY HASH (id)");
    assertError(1210, "CREATE TABLE t (id INT) HOT_PARTITIONS = many" + PARTITIONS);
    assertError(1478, "CREATE TABLE t (id INT) COLD_STORAGE = 1");
    assertThatThrownBy(() -> run("CREATE TABLE t (id INT) ENGINE = XENGINE COLD_STORAGE = 1"))
        .hasMessageContaining("cold.target")
        .hasFieldOrPropertyWithValue("errorCode", 1030);
    run("CREATE TEMPORARY TABLE t (id INT) ENGINE = XENGINE");
    assertThat(run("SHOW WARNINGS")).containsExactly("Using storage engine InnoDB for table 't'");
  }

  @Test
  void partitionsHaveTheirOwnEnginesInDefinitionsAndExchanges() throws SQLException {
    run("CREATE TABLE t (id INT PRIMARY KEY)" + PARTITIONS);
    run("INSERT INTO t VALUES (1), (11), (21)");
    run("ALTER TABLE t REBUILD PARTITION p1 ENGINE = XENGINE");
    String definition = definition("t");
    run("DROP TABLE t");
    run(definition);
    assertThat(run(ARCHIVED)).containsExactly("p1");

    run("INSERT INTO t VALUES (11)");
    run("CREATE TABLE other (id INT PRIMARY KEY)");
    run("ALTER TABLE t EXCHANGE PARTITION p1 WITH TABLE other");
    assertThat(run(ARCHIVED)).isEmpty();
    assertThat(definition("t")).doesNotContain("XENGINE");
    assertThat(definition("other")).contains("ENGINE=XENGINE");
    assertThat(run("SELECT id FROM other")).containsExactly("11");

    run("ALTER TABLE t ENGINE = XENGINE");
    assertThat(run(ARCHIVED)).containsExactly("p0", "p1", "p2");
  }

  @Test
  void archiverKeepsTheLastPartitionsAsBtrees() throws SQLException {
    run("CREATE TABLE t (id INT PRIMARY KEY, k INT, KEY (k)) HOT_PARTITIONS = 2" + PARTITIONS);
    run("INSERT INTO t VALUES (1, 3), (11, 2), (21, 1)");
    assertThat(server.engine.jobs().archiver().runOnce()).isTrue();
    assertThat(run(ARCHIVED)).containsExactly("p0");

    run("ALTER TABLE t ADD PARTITION (PARTITION p3 VALUES LESS THAN (40))");
    run("ALTER TABLE t ADD COLUMN v INT");
    server.engine.jobs().archiver().runOnce();
    assertThat(run(ARCHIVED)).containsExactly("p0", "p1");
    assertThat(definition("t")).contains("HOT_PARTITIONS=2");

    run("ALTER TABLE t HOT_PARTITIONS = 3");
    server.engine.jobs().archiver().runOnce();
    assertThat(run(ARCHIVED)).containsExactly("p0");
    assertThat(run("SELECT id FROM t ORDER BY k")).containsExactly("21", "11", "1");
  }

  /** A round gives up on a table that stays busy, so the archiver's own thread repeats it too. */
  private CompletableFuture<Void> archiveInBackground() {
    return CompletableFuture.runAsync(() ->
        Awaitility.await()
            .atMost(Duration.ofMinutes(5))
            .until(server.engine.jobs().archiver()::runOnce));
  }

  @Test
  void archivingFailsNeitherAnOpenSnapshotNorATransactionThatStartsToWrite() throws Exception {
    run("CREATE TABLE t (id INT PRIMARY KEY) HOT_PARTITIONS = 2" + PARTITIONS);
    run("INSERT INTO t VALUES (1)");
    try (Connection snapshot = DriverManager.getConnection(server.mariadbUrl(""))) {
      run(snapshot, "START TRANSACTION WITH CONSISTENT SNAPSHOT");
      run("BEGIN");
      run("SELECT id FROM t");
      CompletableFuture<Void> archived = archiveInBackground();
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(5))
          .until(() ->
              server.engine.metadataLocks().stream()
                  .anyMatch(lock -> lock.mode().equals("EXCLUSIVE")));

      // Behind a user's ALTER TABLE, this write would end in a deadlock.
      run("INSERT INTO t VALUES (21)");
      run("COMMIT");
      archived.get();
      assertThat(run(ARCHIVED)).containsExactly("p0");
      assertThat(run(snapshot, "SELECT id FROM t")).containsExactly("1");
    }
  }

  @Test
  void archivingWaitsForASnapshotThatIsOlderThanTheRows() throws Exception {
    run("CREATE TABLE t (id INT PRIMARY KEY) HOT_PARTITIONS = 2" + PARTITIONS);
    try (Connection snapshot = DriverManager.getConnection(server.mariadbUrl(""))) {
      run(snapshot, "START TRANSACTION WITH CONSISTENT SNAPSHOT");
      run("INSERT INTO t VALUES (1)");
      long written =
          Long.parseLong(run("SHOW GLOBAL STATUS LIKE 'Xengine_flushed_bytes'").getFirst());
      CompletableFuture<Void> archived = archiveInBackground();
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> server.engine.status().counters().get("Xengine_flushed_bytes") > written);

      assertThat(run(snapshot, "SELECT id FROM t")).isEmpty();
      assertThat(archived).isNotDone();
      run(snapshot, "COMMIT");
      archived.get();
      assertThat(run(ARCHIVED)).containsExactly("p0");
    }
  }
}
