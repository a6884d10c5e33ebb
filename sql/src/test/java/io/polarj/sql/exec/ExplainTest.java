package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The query blocks, key lengths and references of tabular EXPLAIN. */
class ExplainTest {
  @TempDir static Path directory;
  private static ServerFixture server;
  private static SqlClient client;

  @BeforeAll
  static void start() throws IOException, SQLException {
    server = ServerFixture.start(directory);
    client = new SqlClient(server);
    client.run("CREATE TABLE t (id INT PRIMARY KEY, a TINYINT NOT NULL, b BIGINT, KEY ab (a, b))");
    client.run("INSERT INTO t VALUES (1, 1, 1), (2, 1, NULL), (3, 2, 5)");
  }

  @AfterAll
  static void stop() throws SQLException {
    client.close();
    server.close();
  }

  /** The chosen columns of each row. */
  private static String explain(String query, int... columns) throws SQLException {
    return client.rows("EXPLAIN " + query).stream()
        .map(row -> row.split("\\|"))
        .map(row -> IntStream.of(columns).mapToObj(i -> row[i]).collect(Collectors.joining(" ")))
        .collect(Collectors.joining(" / "));
  }

  /** The lengths are those of MySQL 8.4. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          VARCHAR(10);                     (4); 19
          CHAR(5) CHARSET latin1 NOT NULL; ;     5
          TEXT;                            (20); 83
          VARBINARY(7);                    ;    10
          DECIMAL(10, 3);                  ;     7
          DATETIME(3);                     ;     8
          TIME(2);                         ;     5
          SET('a');                        ;     2
          BIT(9);                          ;     3
          """)
  void keyLengthIsMysqls(String type, String prefix, String length) throws SQLException {
    client.run("DROP TABLE IF EXISTS k");
    client.run("CREATE TABLE k (c %s, KEY c (c%s))".formatted(type, prefix == null ? "" : prefix));
    String condition = type.endsWith("NOT NULL") ? "c = 'a'" : "c IS NULL";
    assertThat(explain("SELECT * FROM k FORCE INDEX (c) WHERE " + condition, 7, 8))
        .isEqualTo(length + " const");
  }

  @Test
  void keyLengthCountsTheSearchedColumnsAndRefNamesTheirValues() throws SQLException {
    String query = "SELECT * FROM t FORCE INDEX (ab) WHERE ";
    assertThat(explain(query + "a = 1", 7, 8)).isEqualTo("1 const");
    assertThat(explain(query + "a = 1 AND b > 0", 7, 8)).isEqualTo("10 NULL");
    assertThat(
            explain(
                "SELECT * FROM t x LEFT JOIN t y ON y.id = x.b LEFT JOIN t z ON z.id = y.b + 1 WHERE x.id = 1",
                2,
                4,
                7,
                8))
        .isEqualTo("x const 4 const / y eq_ref 4 test.x.b / z eq_ref 4 func");
  }

  @Test
  void setOperationsAndDerivedTablesAreBlocks() throws SQLException {
    assertThat(explain("SELECT a FROM t UNION SELECT b FROM t u UNION SELECT 7", 0, 1, 2))
        .isEqualTo("1 PRIMARY t / 2 UNION u / 3 UNION NULL / 4 UNION RESULT <union1,2,3>");
    assertThat(explain("SELECT 1 UNION ALL SELECT a FROM t", 0, 1, 2))
        .isEqualTo("1 PRIMARY NULL / 2 UNION t");
    assertThat(explain("SELECT a FROM t EXCEPT SELECT 1", 1))
        .isEqualTo("PRIMARY / EXCEPT / EXCEPT RESULT");
    String joined =
        "SELECT * FROM t LEFT JOIN (SELECT a, COUNT(*) FROM t g GROUP BY a) d USING (a)";
    assertThat(explain(joined, 0, 1, 2))
        .isEqualTo("1 PRIMARY t / 1 PRIMARY <derived2> / 2 DERIVED g");
    assertThat(client.rows("EXPLAIN FORMAT=JSON " + joined).getFirst())
        .contains("materialized_from_subquery");
  }

  @Test
  void allAndAnyEqualTheComparisonsWithEachRow() throws SQLException {
    for (String operator : List.of("<", "<=", ">", ">=", "=", "<>")) {
      for (String rows : List.of("id > 9", "id = 1", "id = 2", "id <> 2", "id < 3", "id > 0")) {
        String each = "SELECT 1 FROM t q WHERE %s AND (v %s q.b) IS ".formatted(rows, operator);
        String subQuery = " (SELECT b FROM t WHERE " + rows + ")";
        String values = " FROM (VALUES ROW(0), ROW(1), ROW(3), ROW(5), ROW(6), ROW(NULL)) x (v)";
        String unknown = "IF(EXISTS (" + each + "NULL), NULL, ";
        assertThat(
                client.rows(
                    "SELECT v %s ALL%s, v %1$s ANY%2$s".formatted(operator, subQuery) + values))
            .as(operator + subQuery)
            .isEqualTo(
                client.rows(
                    "SELECT IF(EXISTS (%sFALSE), 0, %s1)), IF(EXISTS (%1$sTRUE), 1, %2$s0))"
                            .formatted(each, unknown)
                        + values));
      }
    }
  }
}
