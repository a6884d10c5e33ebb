package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.exec.admin.PartitionCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the statement corpus cannot show: pruning, scans of many rows, and stored state. */
@Tag("slow")
class PartitionsTest {
  @TempDir static Path directory;
  @AutoClose private static PrimaryEngine engine;
  private static SqlFixture sql;

  @BeforeAll
  static void start() throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    sql = new SqlFixture(engine);
    sql.runAll(
        """
        CREATE TABLE years (id INT, d DATE) PARTITION BY RANGE (YEAR(d))
        SUBPARTITION BY HASH (id) SUBPARTITIONS 2 (PARTITION a VALUES LESS THAN (2020),
        PARTITION b VALUES LESS THAN (2021), PARTITION c VALUES LESS THAN MAXVALUE)\
        """,
        """
        CREATE TABLE days (t DATETIME) PARTITION BY RANGE (TO_DAYS(t))
        (PARTITION a VALUES LESS THAN (TO_DAYS('2020-01-01')),
        PARTITION b VALUES LESS THAN (TO_DAYS('2020-02-01')), PARTITION c VALUES LESS THAN MAXVALUE)\
        """,
        """
        CREATE TABLE pairs (n INT, s VARCHAR(5)) PARTITION BY RANGE COLUMNS (n, s)
        (PARTITION a VALUES LESS THAN (1, 'm'), PARTITION b VALUES LESS THAN (2, MAXVALUE),
        PARTITION c VALUES LESS THAN (MAXVALUE, MAXVALUE))\
        """,
        """
        CREATE TABLE lists (n INT) PARTITION BY LIST (n)
        (PARTITION a VALUES IN (1, 5, NULL), PARTITION b VALUES IN (2, 9), PARTITION c VALUES IN (3))\
        """,
        "CREATE TABLE hashed (id INT PRIMARY KEY, n INT, KEY (n)) PARTITION BY HASH (id) PARTITIONS 8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          years WHERE d >= '2020-01-01' AND d < '2021-01-01'     | b_bsp0,b_bsp1
          years WHERE d > '2020-03-01' AND id = 3                | b_bsp1,c_csp1
          years PARTITION (a, csp1) WHERE id IN (1, 3)           | a_asp1,c_csp1
          years WHERE d IS NULL                                  | a_asp0,a_asp1
          days WHERE t >= '2020-01-01' AND t < '2020-02-01'      | a,b
          days WHERE t BETWEEN '2020-01-02' AND '2020-01-15'     | b
          pairs WHERE n = 1 AND s LIKE 'x%'                      | b
          pairs WHERE n > 2                                      | c
          lists WHERE n > 3                                      | a,b
          lists WHERE n = 3 OR n IS NULL                         | a,c
          lists WHERE n = 4                                      | null
          hashed WHERE id > 2 AND id < 5                         | p3,p4
          hashed WHERE id = 9                                    | p1
          """)
  void conditionsPrunePartitions(String from, String partitions) {
    assertThat(String.valueOf(sql.run("EXPLAIN SELECT * FROM " + from).rows.getFirst().get(3)))
        .isEqualTo(partitions);
  }

  @Test
  void cachedPlanPrunesByTheValuesOfEachExecution() {
    sql.run("INSERT INTO lists VALUES (1), (5), (2), (3)");
    PreparedPlan plan = sql.prepare("SELECT n FROM lists WHERE n = ?");
    for (long n : List.of(2L, 3L)) {
      long before = engine.status().counters().get("Innodb_rows_read");
      assertThat(sql.execute(plan, n).text()).isEqualTo(String.valueOf(n));
      assertThat(engine.status().counters().get("Innodb_rows_read") - before).isEqualTo(1);
    }
  }

  /** These are enough rows for batched writes, parallel scans and a streaming UPDATE. */
  @Test
  void largeStatementsMeetEachRowOnce() {
    sql.runAll(
        "CREATE TABLE digits (d INT)",
        "INSERT INTO digits VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9)",
        "CREATE TABLE big (id INT, n INT, KEY (n)) PARTITION BY HASH (id) PARTITIONS 2",
        """
        INSERT INTO big SELECT a.d * 10000 + b.d * 1000 + c.d * 100 + d.d * 10 + e.d, 0
        FROM digits a, digits b, digits c, digits d, digits e WHERE a.d < 3\
        """,
        "UPDATE big SET id = id + 1, n = n + 1 WHERE id < 3000",
        "UPDATE big SET n = n + 1",
        "DELETE FROM big WHERE id >= 25000",
        "ALTER TABLE big ADD PARTITION PARTITIONS 1");
    assertThat(sql.query("SELECT COUNT(*), SUM(n), SUM(id) FROM big"))
        .isEqualTo("25000|28000|312490500");
    assertThat(sql.query("SELECT COUNT(*) FROM big FORCE INDEX (n) WHERE n = 2")).isEqualTo("3000");
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  @Test
  void checkFindsRowsInTheWrongPartition() {
    sql.runAll(
        "CREATE TABLE mixed (n INT) PARTITION BY HASH (n) PARTITIONS 2",
        "CREATE TABLE other (n INT)",
        "INSERT INTO other VALUES (1), (2), (3)",
        "ALTER TABLE mixed EXCHANGE PARTITION p0 WITH TABLE other WITHOUT VALIDATION");
    assertThat(PartitionCheck.run(engine))
        .singleElement()
        .asString()
        .startsWith("test.mixed: partition p0 has 2 rows");
    sql.run("ALTER TABLE mixed PARTITION BY HASH (n) PARTITIONS 2");
    assertThat(PartitionCheck.run(engine)).isEmpty();
  }

  @Test
  void partitionsNeedTheFormatLevelButTakeOlderTables(@TempDir Path other) throws IOException {
    try (PrimaryEngine old =
        StoredDatabase.create(
            new LocalFileSystem(other, false), EngineConfig.small(), FormatLevel.V0_2)) {
      SqlFixture session = new SqlFixture(old);
      String create = "CREATE TABLE p (d DATE PRIMARY KEY) PARTITION BY HASH (DAY(d)) PARTITIONS 2";
      assertThatThrownBy(() -> session.run(create))
          .hasCauseInstanceOf(EngineException.UpgradeRequired.class);
      session.runAll("CREATE TABLE t (d DATE PRIMARY KEY)", "INSERT INTO t VALUES ('2020-01-02')");
      old.raiseFormatLevel(FormatLevel.V0_3);
      session.runAll(
          create,
          "INSERT INTO p VALUES ('2020-01-01'), ('2020-01-03')",
          "ALTER TABLE p EXCHANGE PARTITION p0 WITH TABLE t");
      assertThat(session.query("SELECT DAY(d) FROM p WHERE d > '2019-12-31' ORDER BY d"))
          .isEqualTo("1 2 3");
      assertThat(old.diagnostics().check()).isEmpty();
    }
  }
}
