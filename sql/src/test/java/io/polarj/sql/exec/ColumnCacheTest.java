package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scan through the column cache returns the rows of a scan of the table, for every reader. */
@Tag("slow")
@NullMarked
@SuppressWarnings("NullAway.Init") // Each test starts its engine.
class ColumnCacheTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int ROUNDS = Integer.getInteger("polarj.rounds", 200);

  /** About three ranges of the cache. */
  private static final int ROWS = 2400;

  private static final EngineConfig CONFIG =
      new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5);

  private final Random random = new Random(SEED);
  private Path directory;
  private PrimaryEngine primary;
  private @Nullable ReplicaEngine replica;
  private SqlFixture db;

  @BeforeEach
  void remember(@TempDir Path temporary) {
    directory = temporary;
  }

  private void start(EngineConfig config, String options) throws IOException {
    primary = StoredDatabase.create(new LocalFileSystem(directory, false), config);
    db = new SqlFixture(primary);
    db.run("SET cte_max_recursion_depth = 10000");
    db.run(
        "CREATE TABLE t (id INT PRIMARY KEY, n INT, s VARCHAR(20), pad VARCHAR(2000), b LONGTEXT) "
            + options);
    db.run(
        "INSERT INTO t WITH RECURSIVE r (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM r WHERE i < %d) SELECT 2 * i, i, i %% 7, RPAD(i, 1900, MD5(i)), NULL FROM r"
            .formatted(ROWS - 1));
  }

  private ReplicaEngine startReplica() throws IOException {
    primary.redo().hold(() -> 0);
    ReplicaEngine opened = ReplicaEngine.open(new LocalFileSystem(directory, true), CONFIG);
    replica = opened;
    primary.kernel().checkpointer().take();
    catchUp();
    opened.serve();
    return opened;
  }

  private void catchUp() {
    primary.kernel().redo().flush();
    Objects.requireNonNull(replica).applyTo(primary.redo().durableLsn());
  }

  @AfterEach
  void stop() {
    if (replica != null) {
      replica.close();
    }
    primary.abandon();
  }

  private static long counter(Engine node, String name) {
    return Objects.requireNonNull(node.status().counters().get("Polarj_column_cache_" + name));
  }

  private static String byColumns(SqlFixture reader, String query) {
    reader.run("SET polarj_batch_execution = FORCED");
    String rows = reader.query(query);
    assertThat(reader.query("SHOW SESSION STATUS LIKE 'Polarj_batch_fallbacks'")).endsWith("|0");
    return rows;
  }

  private static void assertSameRows(SqlFixture reader, String query) {
    String actual = byColumns(reader, query);
    reader.run("SET polarj_batch_execution = OFF");
    String expected = reader.query(query);
    if (query.contains(
        " OR ")) { // The row plan reads each range in all partitions before the next.
      assertThat(sorted(actual).equals(sorted(expected))).as("seed %d: %s", SEED, query).isTrue();
    } else {
      assertThat(actual.equals(expected)).as("seed %d: %s", SEED, query).isTrue();
    }
  }

  private static List<String> sorted(String rows) {
    return Stream.of(rows.split(" ")).sorted().toList();
  }

  private String query(String table) {
    String columns = List.of("id", "id, n", "s, n", "id, s", "n, LENGTH(b)").get(random.nextInt(5));
    int key = random.nextInt(2 * ROWS);
    List<String> conditions =
        List.of(
            "n + 0 > -9",
            "n > " + key / 2,
            "n < 0",
            "id BETWEEN %d AND %d".formatted(key, key + 900),
            "id < 50 OR id > " + key);
    return "SELECT "
        + columns
        + " FROM "
        + table
        + " WHERE "
        + conditions.get(random.nextInt(conditions.size()));
  }

  /** Each writer has its own keys, so that none waits for another. */
  private void write(SqlFixture writer, int number, int writers) {
    int id = random.nextInt(2 * ROWS / writers + 20) * writers + number;
    String where = " WHERE id = " + id;
    switch (random.nextInt(12)) {
      case 0, 1 -> writer.run("COMMIT AND CHAIN");
      case 2 -> writer.run("ROLLBACK AND CHAIN");
      case 3, 4 -> writer.run("DELETE FROM t" + where);
      case 5, 6 ->
          writer.run(
              "INSERT INTO t (id, n, s) VALUES (%d, %1$d, 'new') ON DUPLICATE KEY UPDATE n = -1"
                  .formatted(id));
      case 7 -> writer.runAll("SAVEPOINT p", "UPDATE t SET n = -2" + where, "ROLLBACK TO p");
      // The second change has an undo record of several pages.
      case 8 ->
          writer.runAll(
              "UPDATE t SET b = REPEAT('x', 40000)" + where, "UPDATE t SET b = NULL" + where);
      default ->
          writer.run(
              "UPDATE t SET n = %d, s = NULLIF(n %% 3, 0)".formatted(random.nextInt(-5, 3000))
                  + where);
    }
  }

  private List<SqlFixture> writers(int count) {
    List<SqlFixture> writers = Stream.generate(() -> new SqlFixture(primary)).limit(count).toList();
    writers.forEach(each -> each.runAll("SET transaction_isolation = 'READ-COMMITTED'", "BEGIN"));
    return writers;
  }

  @Test
  void aResizedCacheKeepsItsLimitAndItsAnswers() throws IOException {
    start(CONFIG.withColumnCacheBytes(0), "");
    for (int round = 0; round < 40; round++) {
      long bytes = 4096L * random.nextInt(40);
      primary.resizeCaches(CONFIG.bufferPoolBytes(), bytes);
      assertThat(counter(primary, "size")).isEqualTo(bytes);
      assertThat(counter(primary, "bytes")).isBetween(0L, bytes);
      assertSameRows(db, query("t"));
      assertSameRows(db, query("t"));
    }
    assertThat(counter(primary, "hits")).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ENGINE = XENGINE", "PARTITION BY HASH (id DIV 3) PARTITIONS 2"})
  void everyReaderGetsItsOwnRows(String options) throws IOException {
    start(CONFIG, options);
    db.run("SET GLOBAL polarj_flashback_window = 3600");
    ReplicaEngine secondary = startReplica();
    primary.bounds().flushBound(secondary::appliedLsn);
    List<SqlFixture> writers = writers(3);
    SqlFixture dirty = new SqlFixture(primary);
    dirty.run("SET transaction_isolation = 'READ-UNCOMMITTED'");
    List<SqlFixture> snapshots = List.of(new SqlFixture(primary), new SqlFixture(secondary));
    List<SqlFixture> readers =
        new ArrayList<>(List.of(db, dirty, writers.getFirst(), new SqlFixture(secondary)));
    readers.addAll(snapshots);
    for (int round = 0; round < ROUNDS; round++) {
      for (int changes = random.nextInt(6); changes > 0; changes--) {
        int writer = random.nextInt(writers.size());
        write(writers.get(writer), writer, writers.size());
      }
      if (random.nextInt(3) == 0) {
        catchUp();
      }
      if (round % 16 == 0) {
        snapshots.forEach(each -> each.run("START TRANSACTION WITH CONSISTENT SNAPSHOT"));
        db.run("SET @past = NOW(6)");
      }
      if (round % 60 == 59) {
        writers.getFirst().run("UPDATE t SET n = n + 1 WHERE id % 3 = 0");
      }
      SqlFixture reader = readers.get(random.nextInt(readers.size()));
      assertSameRows(
          reader, query(reader == db && random.nextBoolean() ? "t AS OF TIMESTAMP @past" : "t"));
    }
    Stream.concat(writers.stream(), snapshots.stream()).forEach(each -> each.run("COMMIT"));
    for (Engine node : List.of(primary, secondary)) {
      assertThat(counter(node, "hits")).isPositive();
      assertThat(counter(node, "changed_rows")).isPositive();
    }
  }

  @Test
  void aWriterThatBeganBeforeTheFirstScanIsNotMissed() throws IOException {
    start(CONFIG, "");
    List<SqlFixture> readers = List.of(db, new SqlFixture(startReplica()));
    SqlFixture writer = writers(1).getFirst();
    writer.run("UPDATE t SET n = -1 WHERE id = 10");
    catchUp();
    String query = "SELECT MIN(n) FROM t";
    readers.forEach(reader -> assertThat(byColumns(reader, query)).isEqualTo("0"));
    assertThat(byColumns(writer, query)).isEqualTo("-1");
    readers.forEach(reader -> assertThat(byColumns(reader, query)).isEqualTo("0"));
    assertThat(counter(primary, "hits")).isPositive();
    writer.run("COMMIT");
    catchUp();
    readers.forEach(reader -> assertThat(byColumns(reader, query)).isEqualTo("-1"));
  }

  @Test
  void aReplicasCacheOutlastsThePrimary() throws IOException {
    start(CONFIG, "");
    SqlFixture reader = new SqlFixture(startReplica());
    String query = "SELECT SUM(n), COUNT(*) FROM t WHERE n < 3";
    assertThat(byColumns(reader, query)).isEqualTo("3|3");
    writers(1).getFirst().run("UPDATE t SET n = -100 WHERE id = 4000");
    db.run("DELETE FROM t WHERE id = 2");
    catchUp();
    primary.abandon();
    primary = StoredDatabase.openHeld(new LocalFileSystem(directory, false), CONFIG);
    new SqlFixture(primary).run("UPDATE t SET n = n - 2010 WHERE id = 4000");
    catchUp();
    long misses = counter(reader.engine, "misses");
    assertThat(byColumns(reader, query)).isEqualTo("-8|3");
    assertThat(counter(reader.engine, "misses")).isEqualTo(misses);
  }

  @Test
  void ddlReplacesTheCachedColumns() throws IOException {
    start(CONFIG, "");
    List<SqlFixture> readers = List.of(db, new SqlFixture(startReplica()));
    for (String ddl :
        List.of(
            "ALTER TABLE t DROP pad, DROP b",
            "ALTER TABLE t ADD d DECIMAL(5, 2) DEFAULT 1.5 FIRST, ADD e ENUM ('x') DEFAULT 'x'",
            "ALTER TABLE t MODIFY n VARCHAR(9)",
            "ALTER TABLE t ADD KEY (s)",
            "ALTER TABLE t ENGINE = XENGINE",
            "TRUNCATE TABLE t")) {
      db.runAll(ddl, "INSERT INTO t (id) VALUES (" + (-1 - random.nextInt(1 << 30)) + ")");
      catchUp();
      readers.forEach(reader -> assertSameRows(reader, "SELECT * FROM t WHERE id + 0 < 40"));
    }
    db.run("DROP TABLE t");
    await().atMost(Duration.ofMinutes(2)).until(() -> counter(primary, "bytes") == 0);
  }

  @Test
  void repeatedScansOfMoreThanFitsKeepHittingThePartThatDoes() throws IOException {
    long size = 2500 << 10;
    start(CONFIG.withColumnCacheBytes(size), "");
    db.run("SET polarj_parallel_degree = 1");
    String query = "SELECT SUM(LENGTH(pad)) FROM t";
    for (int scan = 0; scan < 3; scan++) {
      long hits = counter(primary, "hits");
      assertThat(byColumns(db, query)).isEqualTo("" + 1900 * ROWS);
      assertThat(counter(primary, "hits") > hits).isEqualTo(scan > 0);
      assertThat(counter(primary, "bytes")).isBetween(size / 2, size);
    }
    assertThat(counter(primary, "evictions")).isZero();
  }

  @Test
  void onlyASecondScanEvictsColumnsThatWereNotUsedSinceTheFirst() throws IOException {
    start(CONFIG.withColumnCacheBytes(5 << 20), "");
    db.runAll("CREATE TABLE u LIKE t", "INSERT INTO u SELECT * FROM t");
    byColumns(db, "SELECT SUM(LENGTH(pad)) FROM t");
    String query = "SELECT SUM(LENGTH(pad)) FROM u";
    byColumns(db, query);
    assertThat(counter(primary, "evictions")).isZero();
    byColumns(db, query);
    long misses = counter(primary, "misses");
    assertThat(byColumns(db, query)).isEqualTo("" + 1900 * ROWS);
    assertThat(counter(primary, "misses")).isEqualTo(misses);
  }

  @Test
  void minimaAndMaximaRuleOutPartsButNotTheirChangedRows() throws IOException {
    start(CONFIG, "");
    String query = "SELECT id FROM t WHERE n = 2399";
    assertThat(byColumns(db, query)).isEqualTo("4798");
    db.run("UPDATE t SET n = 2399 WHERE id = 0");
    assertThat(byColumns(db, query)).isEqualTo("0 4798");
    assertThat(counter(primary, "pruned")).isPositive();
  }

  @Test
  void aHotRowDoesNotEvictItsPart() throws IOException {
    start(CONFIG, "");
    List<SqlFixture> readers = List.of(db, new SqlFixture(startReplica()));
    String query = "SELECT SUM(n) FROM t WHERE id < 3";
    readers.forEach(reader -> assertThat(byColumns(reader, query)).isEqualTo("1"));
    long misses = counter(primary, "misses");
    for (int i = 0; i < 2100; i++) {
      db.runAll(i % 7 == 0 ? "BEGIN" : "DO 0", "UPDATE t SET n = n + 1 WHERE id = 2");
    }
    db.run("COMMIT");
    catchUp();
    for (SqlFixture reader : readers) {
      assertThat(byColumns(reader, query)).isEqualTo("2101");
      assertThat(counter(reader.engine, "misses")).isEqualTo(misses);
    }
  }

  /** Long keys use up the heap for changes sooner. */
  @Test
  void theChangesOfAnIdleTableMakeWayForThoseOfAnother() throws IOException {
    start(CONFIG.withColumnCacheBytes(32 << 20), "");
    for (String table : List.of("idle", "busy")) {
      db.run("CREATE TABLE " + table + " (k VARBINARY(1500) PRIMARY KEY, v INT)");
    }
    String rows = " SELECT RPAD(id + %d, 1500, 'k'), 0 FROM t WHERE n < %d";
    for (int first : List.of(10_000, 20_000, 30_000, 40_000)) {
      db.run("INSERT INTO idle" + rows.formatted(first, ROWS));
    }
    db.run("INSERT INTO busy" + rows.formatted(10_000, 1400));
    byColumns(db, "SELECT SUM(v) FROM idle");
    byColumns(db, "SELECT SUM(v) FROM busy");
    db.runAll("UPDATE idle SET v = 1", "UPDATE busy SET v = 1");
    assertThat(counter(primary, "evictions")).isPositive();
    // Evicting a range of the busy table would free its keys, which are far longer than its values.
    long bytes = counter(primary, "bytes");
    assertThat(byColumns(db, "SELECT SUM(v) FROM busy")).isEqualTo("1400");
    assertThat(counter(primary, "bytes")).isEqualTo(bytes);
  }

  @Test
  void scansWorkWithoutACache() throws IOException {
    start(CONFIG.withColumnCacheBytes(0), "");
    assertSameRows(db, "SELECT id, s FROM t WHERE n % 100 = 0");
    assertThat(counter(primary, "bytes")).isZero();
  }

  /** Transfers keep the sum, while scans fill, patch and replace the packs. */
  @Test
  void concurrentScansSeeWholeTransactions() throws Exception {
    start(CONFIG, "");
    String query = "SELECT SUM(n), COUNT(*) FROM t";
    String total = byColumns(db, query);
    AtomicBoolean done = new AtomicBoolean();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> scans = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        SqlFixture reader = new SqlFixture(primary);
        scans.add(
            threads.submit(() -> {
              do {
                assertThat(byColumns(reader, query)).isEqualTo(total);
              } while (!done.get());
            }));
      }
      try {
        for (int i = 0; i < 3 * ROUNDS; i++) {
          db.runAll(
              "BEGIN",
              "UPDATE t SET n = n + 5 WHERE id = " + 2 * random.nextInt(ROWS),
              "UPDATE t SET n = n - 5 WHERE id = " + 2 * random.nextInt(ROWS),
              random.nextInt(4) == 0 ? "ROLLBACK" : "COMMIT");
        }
      } finally {
        done.set(true);
      }
      for (Future<?> scan : scans) {
        scan.get();
      }
    }
  }
}
