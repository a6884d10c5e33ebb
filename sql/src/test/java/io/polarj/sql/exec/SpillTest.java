package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.spill.SpillSpace;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements give the same rows in the same order with and without memory, and clean up. */
@Tag("heavy")
class SpillTest {
  private static final int ROWS = 400;
  private static final long SPACE_BYTES = 24 << 20;
  private static final MemoryPool POOL = new MemoryPool(12 << 20);

  /** Each column's type and value. {@code n} has duplicates, and is 7 in a third of the rows. */
  private static final List<String> COLUMNS =
      List.of(
          "INT: n - 50",
          "BIGINT UNSIGNED: 18446744073709551615 - n * 90000000000000000",
          "DECIMAL(8,2): n / 7 - 5",
          "DECIMAL(40,10): (n - 50) * 100000000000000000000000 / 7",
          "FLOAT: IF(n % 9 = 0, -0e0, n / 3)",
          "DOUBLE: (n - 50) * 1e100 / 3",
          "BIT(64): ~n",
          "YEAR: 1950 + n",
          "DATE: IF(n = 3, '0000-00-00', '2020-02-01' + INTERVAL n DAY)",
          "TIME(6): SEC_TO_TIME((n - 50) * 999.000001)",
          "DATETIME(6): '1960-01-01' + INTERVAL n * 1000001 MICROSECOND",
          "TIMESTAMP(3) NULL: '2020-01-01' + INTERVAL n HOUR",
          "ENUM('z', 'a', 'm'): 1 + n % 3",
          "SET('z', 'a', 'm'): n % 8",
          "JSON: ELT(1 + id % 4, n, CONCAT(n, '.0'), JSON_ARRAY(n / 3), JSON_OBJECT('é', n))",
          "VARBINARY(20): CONCAT(UNHEX(HEX(n)), REPEAT(X'00', id % 2))",
          "BLOB: REPEAT(CHAR(n), IF(n = 5, 40000, 3))",
          "TEXT: CONCAT(word, '😀')",
          "CHAR(20) CHARSET latin1: word",
          "VARCHAR(20) CHARSET utf16: word",
          "VARCHAR(20) COLLATE utf8mb4_0900_ai_ci: word",
          "VARCHAR(20) COLLATE utf8mb4_0900_as_cs: word",
          "VARCHAR(20) COLLATE utf8mb4_general_ci: word",
          "VARCHAR(20) COLLATE utf8mb4_unicode_ci: word",
          "VARCHAR(20) COLLATE utf8mb4_bin: word");

  /** {@code $} stands for a column. */
  private static final List<String> TYPED_QUERIES =
      List.of(
          "SELECT id, $ FROM t ORDER BY $ DESC",
          "SELECT id, $ FROM t ORDER BY $ LIMIT 150, 100",
          "SELECT $, COUNT(*), MIN(id), SUM(id / 7e0), MAX($) FROM t GROUP BY $",
          "SELECT DISTINCT $, id % 2 FROM t",
          "SELECT id % 20, COUNT(DISTINCT $) FROM t GROUP BY 1",
          "SELECT a.id, b.id, b.$ FROM t a LEFT JOIN t b ON a.$ = b.$ WHERE a.id < 12",
          "SELECT $ IN (SELECT $ FROM t WHERE id > 300) FROM t",
          "SELECT $ FROM t WHERE id > 9 UNION SELECT $ FROM t",
          "SELECT $ FROM t EXCEPT ALL SELECT $ FROM t WHERE id % 3 = 1",
          "SELECT id, RANK() OVER w, LAG($, 70) OVER w FROM t WINDOW w AS (ORDER BY $)");

  private static final String LARGE = "SELECT a.id, b.id x, REPEAT('x', 500) s FROM t a, t b";

  @TempDir static Path directory;
  private static SpillSpace space;
  @AutoClose private static ServerFixture server;
  private SqlClient client;

  @BeforeAll
  static void start() throws IOException, SQLException {
    space = new SpillSpace(directory.resolve("tmp"), SPACE_BYTES);
    server = ServerFixture.start(Files.createDirectory(directory.resolve("db")), POOL, space);
    StringBuilder definitions = new StringBuilder("id INT PRIMARY KEY");
    StringBuilder values = new StringBuilder("id");
    for (int i = 0; i < COLUMNS.size(); i++) {
      String[] column = COLUMNS.get(i).split(": ", 2);
      definitions.append(", c").append(i).append(' ').append(column[0]);
      values.append(", IF(id % 31 = 0, NULL, ").append(column[1]).append(')');
    }
    try (SqlClient setup = new SqlClient(server)) {
      setup.run("SET sql_mode = ''");
      setup.run("CREATE TABLE t (" + definitions + ")");
      setup.run(
          """
          INSERT INTO t WITH RECURSIVE ids (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM ids
            WHERE id < %d) SELECT %s FROM (SELECT id, n,
              CONCAT(n %% 30, ELT(1 + id %% 7, 'a', 'A', 'á', 'a ', 'ß', 'ss', '')) word
            FROM (SELECT id, IF(id %% 3 = 0, 7, id * 37 %% 101) n FROM ids) x) y\
          """
              .formatted(ROWS, values));
    }
  }

  @BeforeEach
  void connect() throws SQLException {
    client = new SqlClient(server);
  }

  @AfterEach
  void nothingIsLeft() throws SQLException {
    // The reply to a statement can reach the client before the statement has cleaned up.
    client.run("DO 0");
    assertThat(space.openFiles()).isZero();
    assertThat(space.usedBytes()).isZero();
    assertThat(POOL.usedBytes()).isZero();
    client.close();
  }

  static IntStream columns() {
    return IntStream.range(0, COLUMNS.size());
  }

  @ParameterizedTest
  @MethodSource("columns")
  void everyTypeSpillsUnchanged(int column) throws SQLException {
    for (String query : TYPED_QUERIES) {
      assertSameWhenSpilled(query.replace("$", "c" + column));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT c0 % 3, c12, COUNT(DISTINCT c17), SUM(c2) FROM t GROUP BY 1, 2 WITH ROLLUP",
        "SELECT c0, GROUP_CONCAT(DISTINCT c20 ORDER BY c20 DESC), JSON_ARRAYAGG(id) FROM t GROUP BY 1",
        "SELECT GROUP_CONCAT(c17 ORDER BY c0, id), GROUP_CONCAT(id), AVG(DISTINCT c2) FROM t",
        "SELECT c0, JSON_OBJECTAGG(id % 5, c17), STDDEV(id), BIT_XOR(id) FROM t GROUP BY c0",
        "SELECT a.id, b.id FROM t a, t b WHERE a.id < 9 AND a.c0 > b.c0",
        "SELECT COUNT(*), SUM(a.id * b.id) FROM t a JOIN t b ON a.c0 = b.c0 AND a.c20 = b.c20",
        "SELECT (c0, c20) IN (SELECT c0, IF(id % 9, c20, NULL) FROM t WHERE id BETWEEN 32 AND 61)"
            + " FROM t",
        "SELECT c0 IN (SELECT c0 FROM t b WHERE b.c20 = a.c20 AND b.id > 200) FROM t a",
        "SELECT EXISTS (SELECT 1 FROM t b WHERE b.c0 = a.c0 + 30) FROM t a",
        "SELECT c0 > ALL (SELECT c0 FROM t b WHERE b.id % 31 > a.id % 9) FROM t a",
        "SELECT id FROM t WHERE id IN (SELECT c0 * 3 FROM t) ORDER BY id DESC",
        "SELECT c0 FROM t INTERSECT ALL SELECT c0 FROM t WHERE id > 99 INTERSECT ALL"
            + " SELECT c0 FROM t WHERE id < 300",
        "(SELECT c20 FROM t EXCEPT SELECT c20 FROM t WHERE id > 350) INTERSECT SELECT c20 FROM t",
        "SELECT SUM(c2) OVER (ORDER BY id ROWS BETWEEN 90 PRECEDING AND 40 FOLLOWING),"
            + " MAX(c20) OVER (ORDER BY c0 RANGE 9 PRECEDING), NTILE(7) OVER (PARTITION BY c12),"
            + " JSON_ARRAYAGG(id) OVER (ORDER BY id ROWS 2 PRECEDING) FROM t",
        "WITH RECURSIVE r (n) AS (SELECT id FROM t UNION SELECT n * 7 % 1009 FROM r) TABLE r",
        "WITH s AS (SELECT id, c0 FROM t ORDER BY c0 LIMIT 300) SELECT * FROM s a JOIN s b USING (id)",
        "SELECT a.id, x.* FROM t a, LATERAL (SELECT c20 FROM t WHERE c0 = a.c0) x WHERE a.id < 9"
      })
  void queryGivesTheSameRowsWhenSpilled(String query) throws SQLException {
    assertSameWhenSpilled(query);
  }

  private void assertSameWhenSpilled(String query) throws SQLException {
    client.run("SET polarj_work_memory = DEFAULT");
    long before = client.status("Polarj_spills");
    List<String> expected = client.rows(query);
    assertThat(expected).as(query).isNotEmpty();
    assertThat(client.status("Polarj_spills")).as(query).isEqualTo(before);
    for (int bytes : new int[] {0, 3000}) {
      client.run("SET polarj_work_memory = " + bytes);
      assertThat(client.rows(query)).as("%s with %d bytes", query, bytes).isEqualTo(expected);
    }
    assertThat(client.status("Polarj_spills")).as(query).isGreaterThan(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET id = id + 1000, c0 = c0 + 1",
        "UPDATE t SET c17 = CONCAT(c17, id) ORDER BY c0, id LIMIT 300",
        "DELETE FROM t WHERE c0 IN (SELECT * FROM (SELECT c0 + 1 FROM t) x)",
        "DELETE FROM t ORDER BY c20, id LIMIT 250",
        "UPDATE t a JOIN t b ON a.c0 = b.c0 + 1 SET a.c2 = b.c2, a.c14 = b.c14",
        "DELETE a FROM t a JOIN t b ON a.c0 = b.c0 + 40",
        "INSERT INTO t (id, c4, c9, c11, c12, c14, c18)"
            + " SELECT id + 1000, c4, c9, c11, c12, c14, c18 FROM t"
      })
  void changeHasTheSameEffectWhenSpilled(String change) throws SQLException {
    List<String> original = client.rows("TABLE t");
    client.run("SET sql_mode = ''");
    List<String> expected = effectOf(change);
    client.run("SET polarj_work_memory = 0");
    long before = client.status("Polarj_spills");
    assertThat(effectOf(change)).isEqualTo(expected).isNotEqualTo(original);
    assertThat(client.status("Polarj_spills")).isGreaterThan(before);
  }

  private List<String> effectOf(String change) throws SQLException {
    client.run("BEGIN");
    try {
      client.run(change);
      return client.rows("TABLE t");
    } finally {
      client.run("ROLLBACK");
    }
  }

  @Test
  void correlatedSubqueryReleasesItsMemoryAfterEachRun() throws SQLException {
    assertThat(
            client.rows(
                "SELECT COUNT(*) FROM t o WHERE o.id <= 60 AND (SELECT REPEAT(i.id, 1000) FROM t i"
                    + " WHERE i.id <> o.id ORDER BY i.c0 LIMIT 350, 1) <> ''"))
        .containsExactly("60");
    assertThat(client.status("Polarj_spills")).isZero();
  }

  @Test
  void concurrentSortsShareThePool() throws Exception {
    Callable<List<String>> sort =
        () -> {
          try (SqlClient other = new SqlClient(server)) {
            List<String> rows =
                other.rows(LARGE + " WHERE a.id <= 6 ORDER BY x, 1 LIMIT 2399, 20000");
            other.run("DO 0");
            return rows;
          }
        };
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<List<String>> result : threads.invokeAll(Collections.nCopies(8, sort))) {
        assertThat(result.get()).singleElement().asString().startsWith("6|400|");
      }
    }
  }

  @Test
  void exhaustedSpaceFailsTheStatementAndRollsItBack() throws SQLException {
    client.run("CREATE TEMPORARY TABLE copy (id INT, x INT, s TEXT)");
    assertThatThrownBy(() ->
            client.run(
                "INSERT INTO copy SELECT 0, 0, '' UNION ALL ("
                    + LARGE
                    + " ORDER BY a.id + b.id, s LIMIT 99999)"))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getErrorCode()).isEqualTo(1878))
        .hasMessageContaining("raise spill.limit");
    assertThat(client.rows("TABLE copy")).isEmpty();
  }

  @Test
  void valueThatCannotSpillFailsAlone() {
    assertThatThrownBy(() -> client.rows("SELECT JSON_ARRAYAGG(s) FROM (" + LARGE + ") x"))
        .hasMessageContaining("Out of sort memory");
  }

  @Test
  void killedStatementRemovesItsFiles() throws Exception {
    String id = client.rows("SELECT CONNECTION_ID()").getFirst();
    client.run("SET polarj_work_memory = 0");
    try (SqlClient other = new SqlClient(server);
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<List<String>> query =
          thread.submit(() ->
              client.rows(
                  "SELECT SLEEP(600) FROM ("
                      + LARGE
                      + " WHERE a.id < 3 ORDER BY x, s LIMIT 99999) x"));
      while (space.openFiles() == 0 && !query.isDone()) {
        other.run("DO 0");
      }
      other.run("KILL QUERY " + id);
      assertThatThrownBy(query::get).hasMessageContaining("interrupted");
    }
  }

  @Test
  void storedProgramCursorSpills() throws SQLException {
    client.run(
        """
        CREATE FUNCTION total() RETURNS BIGINT READS SQL DATA BEGIN
          DECLARE a, b, sum BIGINT DEFAULT 0;
          DECLARE s TEXT;
          DECLARE c CURSOR FOR %s WHERE a.id <= 5;
          DECLARE EXIT HANDLER FOR NOT FOUND RETURN sum;
          OPEN c;
          LOOP FETCH c INTO a, b, s; SET sum = sum + a * b + LENGTH(s); END LOOP;
        END\
        """
            .formatted(LARGE));
    assertThat(client.rows("SELECT total()")).containsExactly("" + (15 * 80200 + 2000 * 500));
    assertThat(client.status("Polarj_spills")).isPositive();
  }

  @Test
  void protocolCursorSpillsUntilItOrItsConnectionIsClosed() throws SQLException {
    String url =
        "jdbc:mysql://127.0.0.1:%d/test?user=root&useCursorFetch=true&defaultFetchSize=99"
            .formatted(server.port());
    try (Connection connection = DriverManager.getConnection(url)) {
      String query = LARGE + " WHERE a.id <= 10 ORDER BY x, 1";
      try (PreparedStatement statement = connection.prepareStatement(query);
          ResultSet rows = statement.executeQuery()) {
        assertThat(space.openFiles()).isPositive();
        for (int i = 0; i < 10 * ROWS; i++) {
          assertThat(rows.next()).isTrue();
          assertThat(List.of(rows.getInt(1), rows.getInt(2)))
              .containsExactly(1 + i % 10, 1 + i / 10);
        }
        assertThat(rows.next()).isFalse();
        assertThat(space.openFiles()).isZero();
      }
      assertThat(connection.prepareStatement(query).executeQuery().next()).isTrue();
      assertThat(space.openFiles()).isPositive();
      connection.abort(Runnable::run);
    }
    while (client.rows("SHOW PROCESSLIST").size() > 1) {
      Thread.onSpinWait();
    }
  }
}
