package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.metadata.variable.BatchMode;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A parallel scan gives the rows, warnings and counters of a serial one. */
@Tag("heavy")
class ParallelScanTest {
  private static final String PARTS = "Polarj_parallel_parts";
  private static final MemoryPool POOL = new MemoryPool(200 << 20);

  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;
  private SqlClient client;

  /** 22,500 rows of 600 bytes, which make several parts. */
  @BeforeAll
  static void start() throws IOException, SQLException {
    server = ServerFixture.start(directory, POOL, SpillSpace.inSystemDirectory());
    server.define("polarj_batch_execution", BatchMode.FORCED);
    try (SqlClient setup = new SqlClient(server)) {
      setup.run("CREATE TABLE d (n INT PRIMARY KEY, m INT)");
      setup.run(
          "INSERT INTO d WITH RECURSIVE r (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r"
              + " WHERE n < 149) SELECT n, n % 75 FROM r");
      setup.run("CREATE TABLE t (id INT PRIMARY KEY, k INT, s VARCHAR(9), pad TEXT)");
      setup.run(
          "INSERT INTO t SELECT id, IF(id % 97, id * 7 % 1000, NULL),"
              + " CONCAT(IF(id % 7, 'a', 'A'), id DIV 2000), REPEAT('x', 600)"
              + " FROM (SELECT a.n * 150 + b.n id FROM d a, d b) x ORDER BY id");
      setup.run("CREATE FUNCTION twice(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n");
    }
  }

  @BeforeEach
  void connect() throws SQLException {
    client = new SqlClient(server);
    client.run("SET polarj_parallel_degree = 3");
  }

  @AfterEach
  void nothingIsLeft() throws SQLException {
    client.run("DO 0");
    assertThat(POOL.usedBytes()).isZero();
    client.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT COUNT(*), COUNT(k), SUM(LENGTH(pad)), AVG(k / 3), MIN(s), MAX(s), BIT_XOR(id * k) FROM t",
        "SELECT s, ANY_VALUE(id), COUNT(*), SUM(id * 400000000000000) FROM t GROUP BY s",
        "SELECT k, MAX(id) FROM t GROUP BY k",
        "SELECT SUM(id / 7e0), STDDEV(k), COUNT(DISTINCT s) FROM t",
        "SELECT GROUP_CONCAT(s) FROM t WHERE k < 9",
        "SELECT DISTINCT s, k % 3 FROM t",
        "SELECT id, s FROM t WHERE k + 0 = 7 AND NOW() > '2000-01-01'",
        "SELECT id, s FROM t WHERE id BETWEEN 1000 AND 20000 ORDER BY k, s",
        "SELECT m, COUNT(*) FROM t LEFT JOIN d ON d.n = t.k GROUP BY m",
        "SELECT t.id, d.n FROM t LEFT JOIN d ON d.m = t.id % 100",
        "SELECT SUM(s + 0) FROM t",
        "SELECT COUNT(*) FROM t WHERE k + 0 > (SELECT AVG(m) FROM d)",
        "SELECT COUNT(*) FROM t WHERE id < 9 OR k IN (SELECT m FROM d)",
        "SELECT SUM(IF(id = 15000, s, 1) + 0), SUM(1 DIV (id - 20000)) FROM t"
      })
  void parallelScanMatchesSerialScan(String query) throws SQLException {
    assertSameAsSerial(query);
    assertThat(client.status(PARTS)).isPositive();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT SUM(id) FROM t FOR SHARE",
        "SELECT SUM(RAND(1) * id) FROM t",
        "SELECT SUM(id * (@n := @n + 1)) FROM t",
        "SELECT SUM(IF(id % 10, 0, twice(id))) FROM t"
      })
  void locksAndSideEffectsStayOnTheSessionThread(String query) throws SQLException {
    assertSameAsSerial(query);
    assertThat(client.status(PARTS)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200_000, 2_000_000})
  void workersWithoutEnoughMemoryGiveUp(int bytes) throws SQLException {
    client.run("SET polarj_work_memory = " + bytes);
    assertSameAsSerial("SELECT id % 9000, SUM(k) FROM t GROUP BY 1");
    assertSameAsSerial("SELECT t.id, d.n FROM t LEFT JOIN d ON d.m = t.k");
  }

  private void assertSameAsSerial(String query) throws SQLException {
    assertThat(outcome(query, 3)).isEqualTo(outcome(query, 1));
  }

  private List<Object> outcome(String query, int degree) throws SQLException {
    client.run("SET @n = 0, polarj_parallel_degree = " + degree);
    long examined = client.status("Polarj_rows_examined");
    return List.of(
        client.rows(query),
        client.rows("SHOW WARNINGS"),
        client.status("Polarj_rows_examined") - examined);
  }

  @Test
  void errorInALaterPartCountsOnlyIfItsRowIsReached() throws SQLException {
    String query = "SELECT 9223372036854760000 + id FROM t ORDER BY id";
    assertThat(client.rows(query + " LIMIT 15000")).hasSize(15000);
    assertThatThrownBy(() -> client.rows(query)).hasMessageContaining("out of range");
  }

  @Test
  void workersSeeTheSnapshotAndOwnChangesWhileOthersWrite() throws Exception {
    String query = "SELECT COUNT(*), SUM(id), SUM(LENGTH(pad)) FROM t";
    try (SqlClient writer = new SqlClient(server);
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      client.run("BEGIN");
      client.run("DELETE FROM t WHERE id = 22000");
      List<String> expected = client.rows(query);
      assertThat(expected.getFirst()).startsWith("22499|");
      Future<?> changes =
          thread.submit(() -> {
            // Longer rows split the leaves that the parts are made of.
            writer.run("UPDATE t SET pad = REPEAT('y', 1500) WHERE id BETWEEN 12000 AND 14000");
            writer.run("UPDATE t SET pad = REPEAT('x', 601) WHERE id BETWEEN 12000 AND 14000");
            return null;
          });
      for (boolean last = false; !last; ) {
        last = changes.isDone();
        assertThat(client.rows(query)).isEqualTo(expected);
      }
      changes.get();
      client.run("ROLLBACK");
    }
    assertThat(client.status(PARTS)).isPositive();
  }

  @Test
  void timeoutStopsTheWorkers() {
    assertThatThrownBy(
            () -> {
              client.run("SET max_execution_time = 300");
              client.rows("SELECT COUNT(*) FROM t a, t b, t c WHERE a.k + b.k + c.k < 0");
            })
        .hasMessageContaining("maximum statement execution time exceeded");
  }
}
