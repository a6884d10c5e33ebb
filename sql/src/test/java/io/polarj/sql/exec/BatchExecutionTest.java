package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the planner chooses batches, and what a client sees of them. */
@Tag("slow")
@NullMarked
class BatchExecutionTest {
  private static final MemoryPool POOL = new MemoryPool(200 << 20);
  private static final int ROWS = 170 * 170;
  private static final String GROUPS =
      "SELECT k, COUNT(DISTINCT s), SUM(id) FROM t GROUP BY k ORDER BY k";

  @TempDir static Path directory;
  private static ServerFixture server;
  private SqlClient client;

  @BeforeAll
  static void start() throws IOException, SQLException {
    server = ServerFixture.start(directory, POOL, SpillSpace.inSystemDirectory());
    try (SqlClient setup = new SqlClient(server)) {
      setup.run("CREATE TABLE d (n INT PRIMARY KEY, name VARCHAR(9))");
      setup.run(
          "INSERT INTO d WITH RECURSIVE r (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < 169) SELECT n, n % 5 FROM r");
      setup.run("CREATE TABLE t (id INT PRIMARY KEY, k INT, s VARCHAR(9), f DOUBLE)");
      setup.run(
          "INSERT INTO t SELECT id, id * 7 % 1000, CONCAT('s', id % 13), id / 7e0 FROM (SELECT a.n * 170 + b.n id FROM d a, d b) x ORDER BY id");
      setup.run("ANALYZE TABLE t, d");
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    client = new SqlClient(server);
  }

  @AfterEach
  void nothingIsLeft() throws SQLException {
    client.run("DO 0");
    assertThat(POOL.usedBytes()).isZero();
    client.close();
  }

  private List<String> byRows(String query) throws SQLException {
    client.run("SET polarj_batch_execution = OFF");
    List<String> rows = client.rows(query);
    client.run("SET polarj_batch_execution = ON");
    return rows;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          Group aggregate;  SELECT s, AVG(k), SUM(f) FROM t GROUP BY s
          Column range scan;SELECT SUM(k) FROM t WHERE id > 100 AND k < @limit
          with filter;      SELECT id FROM t WHERE s = 's1' AND k < 20
          Top rows;         SELECT id FROM t ORDER BY k DESC, s LIMIT 3, 5
          Inner hash join;  SELECT MAX(name) FROM t JOIN d ON n = k
          Left hash join;   SELECT COUNT(*), COUNT(id) FROM d LEFT JOIN t ON k = n + 900
          Hash semijoin;    SELECT COUNT(*) FROM t WHERE EXISTS (SELECT 1 FROM d WHERE n = k AND n < id)
          Hash antijoin;    SELECT COUNT(*) FROM t WHERE k NOT IN (SELECT n FROM d)
          Left hash join;   SELECT COUNT(*) FROM t a WHERE id < (SELECT AVG(id) FROM t b WHERE b.k = a.k)
          Left hash join;   SELECT COUNT(*) FROM t a WHERE id < (SELECT 0.2 * AVG(id) FROM t b WHERE b.k = a.k)
          """)
  void largeQueriesRunOnBatches(String operator, String query) throws SQLException {
    client.run("SET @limit = 500");
    assertThat(client.rows(query)).isEqualTo(byRows(query));
    assertThat(client.status("Polarj_batch_runs")).isEqualTo(1);
    assertThat(client.status("Polarj_batch_fallbacks")).isZero();
    assertThat(client.rows("EXPLAIN ANALYZE " + query).getFirst())
        .containsPattern("(?s)Batch execution .*" + operator + "[^\\n]*actual time=");
    assertThat(client.rows("EXPLAIN " + query)).anyMatch(row -> row.contains("Using batches"));
  }

  @Test
  void aCachedPlanForALargeRangeLeavesSmallOnesToRows() throws SQLException {
    client.run("PREPARE s FROM 'SELECT SUM(k) AS large_first FROM t WHERE id < ?'");
    assertThat(batchRunsFor(28_000, 10, 28_000)).containsExactly(1L, 0L, 1L);
  }

  @Test
  void aCachedPlanForASmallRangeServesOnlyTheFirstLargeOne() throws SQLException {
    client.run("PREPARE s FROM 'SELECT SUM(k) AS small_first FROM t WHERE id < ?'");
    assertThat(batchRunsFor(10, 28_000, 28_000, 10)).containsExactly(0L, 0L, 1L, 0L);
  }

  private List<Long> batchRunsFor(int... limits) throws SQLException {
    List<Long> runs = new ArrayList<>();
    for (int limit : limits) {
      long before = client.status("Polarj_batch_runs");
      client.run("SET @limit = " + limit);
      client.rows("EXECUTE s USING @limit");
      runs.add(client.status("Polarj_batch_runs") - before);
    }
    return runs;
  }

  @ParameterizedTest
  @ValueSource(strings = {"<", "<=", "=", "<>", ">=", ">"})
  void comparisonsWithTheEndsOfBigintAgreeWithRows(String operator) throws SQLException {
    long[] values = {Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, Long.MAX_VALUE - 1, Long.MAX_VALUE};
    client.run("CREATE TABLE ends (id SERIAL, v BIGINT)");
    client.run("INSERT INTO ends (v) VALUES (NULL)");
    for (long value : values) {
      client.run("INSERT INTO ends (v) VALUES (" + value + ")");
    }
    for (long value : values) {
      String query = "SELECT COUNT(*), SUM(id) FROM ends WHERE v " + operator + " " + value;
      List<String> expected = byRows(query);
      client.run("SET polarj_batch_execution = FORCED");
      assertThat(client.rows(query)).as(query).isEqualTo(expected);
    }
    assertThat(client.status("Polarj_batch_runs")).isEqualTo(values.length);
    assertThat(client.status("Polarj_batch_fallbacks")).isZero();
    client.run("DROP TABLE ends");
  }

  /** Workers give up their parts at the subquery, and the session's thread reads them again. */
  @Test
  void explainAnalyzeCountsARepeatedPartOnce() throws SQLException {
    client.run("SET polarj_batch_execution = FORCED, polarj_parallel_degree = 4");
    String query =
        "SELECT SUM(k IN (SELECT n FROM d)) FROM (SELECT k FROM t UNION ALL SELECT k + 1 FROM t) u";
    assertThat(client.rows("EXPLAIN ANALYZE " + query).getFirst().lines())
        .filteredOn(line -> line.contains("Column scan on t"))
        .hasSize(2)
        .allMatch(line -> line.contains("rows=" + ROWS + " loops"));
  }

  @Test
  void foundRowsCountsWhatAnOffsetSkips() throws SQLException {
    String query = "SELECT CONCAT(s, id) FROM t ORDER BY k, f LIMIT 40, 3";
    List<String> expected = byRows(query);
    assertThat(client.rows(query)).hasSize(3).isEqualTo(expected);
    assertThat(client.rows("SELECT FOUND_ROWS()")).containsExactly("43");
    assertThat(client.status("Polarj_batch_runs")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT SUM(k) FROM t WHERE id < 100",
        "SELECT * FROM t",
        "SELECT id FROM t WHERE k = 7 LIMIT 1",
        "SELECT id FROM t ORDER BY id DESC LIMIT 1",
        "SELECT SUM(k) FROM (SELECT k FROM t ORDER BY id DESC LIMIT 9) latest",
        "SELECT MAX(id) FROM t",
        "SELECT SUM(k) FROM t FOR SHARE",
        "SELECT SUM(k) FROM t FORCE INDEX (PRIMARY)",
        "SELECT SUM(k * RAND()) FROM t",
        "SELECT SUM(f) FROM (SELECT f FROM t UNION ALL SELECT f FROM t) u"
      })
  void othersStayOnRows(String query) throws SQLException {
    assertThat(client.rows(query)).isNotEmpty();
    assertThat(client.status("Polarj_batch_runs")).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id + 0, COUNT(DISTINCT s, k) FROM t GROUP BY 1 ORDER BY 2, 1 LIMIT 5",
        "SELECT COUNT(*), MAX(b.s) FROM t a JOIN t b ON a.id + 1 = b.id + 2"
      })
  void largeGroupsAndJoinsSpillWithoutReadingAgain(String query) throws SQLException {
    List<String> expected = byRows(query);
    client.run("SET polarj_work_memory = 600000");
    assertThat(client.rows(query)).isEqualTo(expected);
    assertThat(client.status("Polarj_batch_fallbacks")).isPositive();
    assertThat(client.status("Polarj_spills")).isPositive();
    assertThat(client.rowsExamined(query)).isEqualTo(query.contains("JOIN") ? 2 * ROWS : ROWS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "day >= '2020/03/01'",
        "day BETWEEN '2020/03/01' AND '2020/04/01'",
        "day IN ('2020/03/01', '2020.03.02', '2020-03-03')",
        "day < '2020/03/01' + INTERVAL 1 MONTH",
        "id + 0 < '5000000000x'",
        "day = DATE('2020/03/01') OR id = '7 days'"
      })
  void aConstantWarnsOnceWithoutEndingTheBatches(String condition) throws SQLException {
    client.run(
        "CREATE TABLE IF NOT EXISTS visit (id INT PRIMARY KEY, day DATE)"
            + " SELECT id, DATE '2020-01-01' + INTERVAL k DAY AS day FROM t");
    String query = "SELECT COUNT(*), SUM(id) FROM visit WHERE " + condition;
    client.run("SET polarj_batch_execution = OFF");
    List<String> expected = client.rows(query);
    List<String> warnings = client.rows("SHOW WARNINGS");
    assertThat(warnings).doesNotHaveDuplicates();
    client.run("SET polarj_batch_execution = FORCED, polarj_parallel_degree = 2");
    assertThat(client.rows(query)).isEqualTo(expected);
    assertThat(client.rows("SHOW WARNINGS"))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(warnings);
    assertThat(client.status("Polarj_batch_runs")).isEqualTo(1);
    assertThat(client.status("Polarj_batch_fallbacks")).isZero();
  }

  @Test
  void aJoinThatMultipliesItsRowsStreamsThem() throws SQLException {
    client.run("SET polarj_batch_execution = FORCED, polarj_parallel_degree = 1");
    String query = "SELECT COUNT(*) FROM t a JOIN t b ON a.k DIV 1000 = b.k DIV 1000 WHERE b.id < ";
    assertThat(client.rows(query + "10")).containsExactly("289000");
    long few = peakBytes();
    assertThat(client.rows(query + "1000")).containsExactly("28900000");
    assertThat(peakBytes() - few).isLessThan(1 << 20);
    assertThat(client.status("Polarj_batch_fallbacks")).isZero();
  }

  @Test
  void aPartThatHasNoColumnFormIsTriedAgainOnlyAfterAChange() throws SQLException {
    client.run("CREATE TABLE token (id INT PRIMARY KEY, v DECIMAL(38, 18))");
    client.run("INSERT INTO token VALUES (1, 0.5), (2, 10)");
    client.run("SET polarj_batch_execution = FORCED");
    for (int i = 0; i < 3; i++) {
      assertThat(client.rows("SELECT SUM(v) = 10.5 FROM token")).containsExactly("1");
    }
    assertThat(client.status("Polarj_batch_fallbacks")).isEqualTo(1);
    client.run("UPDATE token SET v = 20 WHERE id = 2");
    assertThat(client.rows("SELECT SUM(v) = 20.5 FROM token")).containsExactly("1");
    assertThat(client.status("Polarj_batch_fallbacks")).isEqualTo(2);
  }

  private long peakBytes() throws SQLException {
    String sql =
        "SELECT MAX_CONTROLLED_MEMORY FROM performance_schema.threads WHERE PROCESSLIST_ID = CONNECTION_ID()";
    return Long.parseLong(client.rows(sql).getFirst());
  }

  @Test
  void aPartIsNotDecodedWithoutMemoryForIt() throws SQLException {
    client.run("CREATE TABLE mail (id INT PRIMARY KEY, body TEXT)");
    client.run("INSERT INTO mail SELECT n, CONCAT(n, SPACE(60000)) FROM d");
    client.run("SET polarj_batch_execution = FORCED, polarj_work_memory = 4000000");
    long decoded = client.status("Polarj_column_cache_misses");
    assertThat(client.rows("SELECT MAX(LENGTH(body)) FROM mail")).containsExactly("60003");
    assertThat(client.status("Polarj_batch_fallbacks")).isPositive();
    assertThat(client.status("Polarj_column_cache_misses")).isEqualTo(decoded);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT SUM(k / (id - 20000)) FROM t",
        "SELECT SUM(k) FROM t WHERE k > (SELECT MAX(n + 'x') FROM d WHERE n = 1)"
      })
  void aWarningAppearsOnceAndRepeatsNoWork(String query) throws SQLException {
    client.run("SET polarj_batch_execution = FORCED");
    assertThat(client.rows(query)).hasSize(1);
    assertThat(client.rows("SHOW WARNINGS")).hasSize(1);
    assertThat(client.status("Polarj_batch_fallbacks")).isZero();
    assertThat(client.rowsExamined(query)).isBetween((long) ROWS, ROWS + 170L);
  }

  @Test
  void aDecimalBeyond64BitsSendsOnlyItsPartThroughRows() throws SQLException {
    client.run("CREATE TABLE coin (id INT PRIMARY KEY, v DECIMAL(38, 18), pad CHAR(200))");
    client.run("INSERT INTO coin SELECT id, IF(id = 28899, 10, 0.5), RPAD(id, 200, 'x') FROM t");
    client.run("SET polarj_batch_execution = FORCED");
    assertThat(client.rows("SELECT SUM(v) FROM coin")).containsExactly("14459.500000000000000000");
    assertThat(client.status("Polarj_batch_fallbacks")).isEqualTo(1);
    assertThat(client.rowsExamined("SELECT SUM(v) FROM coin")).isEqualTo(ROWS);
  }

  /** This number stands for NULL in a vector. */
  @Test
  void aKeyWithoutANumberIsGroupedAndJoined() throws SQLException {
    client.run("CREATE TABLE odd (id INT PRIMARY KEY, v BIGINT)");
    client.run(
        "INSERT INTO odd VALUES (1, 1), (2, #), (3, NULL), (4, #)".replace("#", "" + Vector.NULL));
    client.run("SET polarj_batch_execution = FORCED");
    assertThat(client.rows("SELECT COUNT(*) FROM odd GROUP BY v")).containsExactly("1", "2", "1");
    assertThat(client.rows("SELECT COUNT(DISTINCT v) FROM odd")).containsExactly("2");
    assertThat(client.rows("SELECT COUNT(*) FROM odd a JOIN odd b USING (v)")).containsExactly("5");
    assertThat(client.rows("SELECT COUNT(*) FROM odd WHERE v NOT IN (SELECT n FROM d)"))
        .containsExactly("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"OFF", "FORCED"})
  void groupsThatNoOuterRowNeedsRaiseNothing(String mode) throws SQLException {
    client.run("SET polarj_batch_execution = " + mode);
    for (String argument : List.of("1 / (k - 900)", "IF(k = 900, 9223372036854775807, 0) + id")) {
      String sum = "(SELECT SUM(" + argument + ") FROM t WHERE k = n)";
      assertThat(client.rows("SELECT COUNT(*) FROM d WHERE n < 9 AND " + sum + " IS NOT NULL"))
          .containsExactly("9");
      assertThat(client.rows("SHOW WARNINGS")).isEmpty();
    }
  }

  @Test
  void theThreadsDoNotChangeTheResult() throws SQLException {
    client.run("SET polarj_parallel_degree = 1");
    List<String> serial = client.rows(GROUPS);
    client.run("SET polarj_parallel_degree = 5");
    assertThat(client.rows(GROUPS)).isEqualTo(serial);
    assertThat(client.status("Polarj_parallel_parts")).isPositive();
  }

  /** The join has 10^13 rows, and none of them reaches the aggregate. */
  @Test
  void aTimeLimitStopsAJoin() throws SQLException {
    client.run("SET max_execution_time = 200, polarj_batch_execution = FORCED");
    assertThatThrownBy(
            () -> client.rows("SELECT COUNT(*) FROM t a, t b, t c WHERE a.k + b.k + c.k < 0"))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getErrorCode()).isEqualTo(3024));
    client.run("SET max_execution_time = 0");
    assertThat(client.status("Polarj_batch_fallbacks")).isZero();
  }
}
