package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scan reads the pages of a long value only if it uses the value, and then reads its version. */
@NullMarked
@Tag("slow")
class LongValuesTest {
  private static final int ROWS = 20;

  /** A row has 30 pages. A read may need its leaf, its first page, and two pages of undo. */
  private static final int MAX_PAGES = 10 * ROWS;

  private Path directory;
  private PrimaryEngine engine;
  private SqlFixture db;

  @BeforeEach
  void start(@TempDir Path temporary) throws IOException {
    directory = temporary;
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  private void load(String options) {
    db.run(
        "CREATE TABLE t (id INT PRIMARY KEY, b LONGBLOB, s VARCHAR(50), k INT, v INT, KEY (k)) "
            + options);
    for (int id = 1; id <= ROWS; id++) {
      db.run("INSERT INTO t VALUES (#, REPEAT(MD5(#), 15000), 's#', #, #)".replace("#", "" + id));
    }
  }

  private static long pages(Engine node, SqlFixture client, String sql) {
    client.run("EXPLAIN " + sql); // Opens the table and its statistics.
    long before = requests(node);
    client.run(sql);
    return requests(node) - before;
  }

  /** The counter includes purge, compaction and statistics, which end some time after a write. */
  private static void assertReadsFewerPages(Engine node, SqlFixture client, String sql, int limit) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(pages(node, client, sql)).as(sql).isLessThan(limit));
  }

  private static long requests(Engine node) {
    return node.status().counters().getOrDefault("Innodb_buffer_pool_read_requests", 0L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "PARTITION BY HASH (id) PARTITIONS 2"})
  void scansSkipUnusedValues(String options) {
    load(options);
    assertThat(pages(engine, db, "SELECT MAX(b) FROM t")).isGreaterThan(30L * ROWS);
    for (String level : List.of("REPEATABLE READ", "READ COMMITTED", "READ UNCOMMITTED")) {
      db.run("SET SESSION TRANSACTION ISOLATION LEVEL " + level);
      for (String sql :
          List.of(
              "SELECT COUNT(*) FROM t FORCE INDEX (PRIMARY)",
              "SELECT SUM(v), MAX(s) FROM t",
              "SELECT s FROM t ORDER BY id DESC",
              "SELECT v FROM t FORCE INDEX (k) WHERE k > 0",
              "SELECT SUM(y.v) FROM t x JOIN t y ON y.id = x.v",
              "SELECT b FROM t WHERE v = 7",
              "SELECT v FROM t FOR UPDATE",
              "SELECT v FROM t FORCE INDEX (k) WHERE k > 0 FOR SHARE",
              "UPDATE t SET v = 0 WHERE s = 'none'",
              "DELETE FROM t WHERE v < 0")) {
        assertReadsFewerPages(engine, db, sql, MAX_PAGES);
      }
    }
  }

  /** The values do not compress, so each has 61 pages. Its first part has 9. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void xengineScansSkipUnusedValues(boolean compacted) {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, b LONGBLOB, s VARCHAR(9), KEY (s)) ENGINE XENGINE");
    Random random = new Random(1);
    CRC32 first = new CRC32();
    int rows = 6;
    for (long id = rows; id > 0; id--) {
      byte[] value = new byte[1_000_000];
      random.nextBytes(value);
      first.reset();
      first.update(value);
      db.execute(db.prepare("INSERT INTO t VALUES (?, ?, 's')"), id, value);
    }
    if (compacted) {
      db.run("ALTER TABLE t FORCE");
    }
    assertThat(pages(engine, db, "SELECT MAX(b) FROM t")).isGreaterThan(60L * rows);
    Map.of(
            "SELECT MAX(s) FROM t FORCE INDEX (PRIMARY)", 25,
            "SELECT s FROM t ORDER BY id DESC", 25,
            "SELECT s FROM t WHERE id = 3", 5,
            "SELECT MAX(s) FROM t FORCE INDEX (PRIMARY) FOR UPDATE", 59)
        .forEach((sql, perRow) -> assertReadsFewerPages(engine, db, sql, perRow * rows));
    assertThat(db.query("SELECT s, CRC32(b) FROM t WHERE id = 1"))
        .isEqualTo("s|" + first.getValue());
  }

  @Test
  void parallelScansSkipUnusedValues() {
    load("");
    db.run("SET polarj_parallel_degree = 4, cte_max_recursion_depth = 20000");
    db.run("SET polarj_batch_execution = FORCED");
    db.run(
        "INSERT INTO t WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 12000) SELECT -i, '', 's', 0, 0 FROM n");
    assertReadsFewerPages(engine, db, "SELECT SUM(v) FROM t", 2 * MAX_PAGES);
    assertThat(db.query("SHOW STATUS LIKE 'Polarj_parallel_parts'")).doesNotEndWith("|0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"v = 0", "s = 'longer than before'", "b = REPEAT(MD5(-id), 15000)", "b = NULL"})
  void oldVersionsSkipUnusedValues(String change) {
    load("");
    SqlFixture reader = new SqlFixture(engine);
    reader.run("BEGIN");
    String sql = "SELECT SUM(v), MAX(s) FROM t";
    String before = reader.query(sql);
    db.run("UPDATE t SET " + change);
    assertReadsFewerPages(engine, reader, sql, MAX_PAGES);
    assertThat(reader.query(sql)).isEqualTo(before);
    assertThat(reader.query("SELECT SUM(b = REPEAT(MD5(id), 15000)) FROM t")).isEqualTo("" + ROWS);
    reader.run("COMMIT");
  }

  @Test
  void aReplicaSkipsUnusedValues() throws IOException {
    load("");
    engine.redo().hold(() -> 0);
    try (ReplicaEngine replica =
        ReplicaEngine.open(new LocalFileSystem(directory, true), EngineConfig.small())) {
      engine.kernel().checkpointer().take();
      engine.kernel().redo().flush();
      replica.applyTo(engine.redo().durableLsn());
      replica.serve();
      SqlFixture reader = new SqlFixture(replica);
      assertReadsFewerPages(replica, reader, "SELECT SUM(v), MAX(s) FROM t", MAX_PAGES);
      assertThat(reader.query("SELECT SUM(b = REPEAT(MD5(id), 15000)) FROM t"))
          .isEqualTo("" + ROWS);
    }
  }

  @Test
  void aValueThatIsReadLateBelongsToTheVersionThatWasFound() {
    load("");
    Transaction reader = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    Row row = firstRow(reader);
    String value = db.query("SELECT b FROM t WHERE id = 1");
    db.runAll("UPDATE t SET b = REVERSE(b) WHERE id = 1", "DELETE FROM t WHERE id = 1");
    assertThat(new String(row.getBytes(1), StandardCharsets.UTF_8)).isEqualTo(value);
    reader.commit();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aValueIsReadAfterCompactionHasClearedItsRowHeader(boolean replaced) {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, b LONGBLOB) ENGINE XENGINE");
    Transaction older = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    var _ = firstRow(older); // This snapshot keeps the header until the reader has seen it.
    byte[] value = new byte[1_000_000];
    new Random(1).nextBytes(value);
    db.execute(db.prepare("INSERT INTO t VALUES (1, ?)"), (Object) value);
    engine.diagnostics().flushMemtables();
    Transaction reader = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    Row row = firstRow(reader);
    older.commit();
    engine.diagnostics().purgeNow();
    engine.diagnostics().compactLsmTrees();
    if (replaced) {
      db.run("UPDATE t SET b = REVERSE(b)");
    }
    assertThat(row.getBytes(1)).isEqualTo(value);
    reader.commit();
  }

  private Row firstRow(Transaction reader) {
    Table table = engine.openTable(reader, "test", "t");
    return table.get(
        reader, table.def().primary(), new Object[] {1L}, ReadMode.SNAPSHOT.deferringLongValues());
  }

  /** Snapshots of many ages read random columns of rows whose values change length and content. */
  @ParameterizedTest
  @ValueSource(strings = {"InnoDB", "XENGINE"})
  void everySnapshotReadsItsOwnValues(String storage) {
    Random random = new Random(storage.hashCode());
    List<String> columns = List.of("x", "y", "z");
    db.run(
        "CREATE TABLE t (id INT PRIMARY KEY, x LONGTEXT, y MEDIUMTEXT, z LONGTEXT) ENGINE = "
            + storage);
    Map<Integer, List<String>> model = new TreeMap<>();
    Map<SqlFixture, Map<Integer, List<String>>> readers = new LinkedHashMap<>();
    for (int round = 0; round < (Boolean.getBoolean("polarj.campaign") ? 3000 : 80); round++) {
      int id = random.nextInt(3);
      List<String> row = new ArrayList<>(model.getOrDefault(id, List.of("", "", "")));
      for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
        int column = random.nextInt(row.size());
        row.set(column, edited(row.get(column), random));
      }
      if (random.nextInt(10) == 0) {
        db.run("DELETE FROM t WHERE id = " + id);
        model.remove(id);
      } else {
        String sql =
            model.put(id, row) == null
                ? "INSERT INTO t (x, y, z, id) VALUES (?, ?, ?, ?)"
                : "UPDATE t SET x = ?, y = ?, z = ? WHERE id + 0 = ?";
        db.execute(db.prepare(sql), row.get(0), row.get(1), row.get(2), (long) id);
      }
      if (round % 20 == 0) {
        SqlFixture reader = new SqlFixture(engine);
        reader.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
        readers.put(reader, new TreeMap<>(model));
      }
      if (readers.size() > 3) {
        SqlFixture oldest = readers.keySet().iterator().next();
        oldest.run("COMMIT");
        readers.remove(oldest);
      }
      int column = random.nextInt(columns.size());
      readers.forEach((reader, rows) ->
          assertThat(reader.query("SELECT " + columns.get(column) + " FROM t ORDER BY id"))
              .isEqualTo(
                  rows.values().stream()
                      .map(each -> each.get(column))
                      .collect(Collectors.joining(" "))));
    }
    readers.keySet().forEach(reader -> reader.run("COMMIT"));
  }

  /** Replaces a random part, which is often empty or everything, by text of a random length. */
  private static String edited(String text, Random random) {
    int from = random.nextBoolean() ? 0 : random.nextInt(text.length() + 1);
    int to =
        List.of(from, text.length(), random.nextInt(from, text.length() + 1))
            .get(random.nextInt(3));
    int length = List.of(0, 5, 3000, 16_000, 70_000, to - from).get(random.nextInt(6));
    String letters =
        random.ints(length, 'a', 'e').mapToObj(Character::toString).collect(Collectors.joining());
    return text.substring(0, from) + letters + text.substring(to);
  }

  @Test
  void rebuildsKeepTheValuesOfReorderedColumns() {
    load("PARTITION BY HASH (id) PARTITIONS 2");
    for (String change :
        List.of(
            "ADD note VARCHAR(9) DEFAULT 'n' FIRST",
            "ADD PARTITION PARTITIONS 1",
            "REMOVE PARTITIONING",
            "FORCE",
            "ADD KEY (s)",
            "ENGINE = XENGINE")) {
      db.run("ALTER TABLE t " + change);
      assertThat(
              db.query(
                  "SELECT SUM(b = REPEAT(MD5(id), 15000) AND s = CONCAT('s', v) AND note = 'n') FROM t"))
          .as(change)
          .isEqualTo("" + ROWS);
    }
  }
}
