package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The type VECTOR, its functions and its DDL. Mysql9Test compares them with MySQL's. */
@NullMarked
class VectorTypeTest {
  @AutoClose private final ServerFixture server;
  @AutoClose private final SqlClient sql;

  VectorTypeTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory, FormatLevel.V0_6);
    sql = new SqlClient(server.port(), "root");
  }

  private void createTable() throws SQLException {
    server.engine.raiseFormatLevel(FormatLevel.V0_7);
    sql.run(
        "CREATE TABLE t (id INT PRIMARY KEY, v VECTOR(3) NOT NULL, free VECTOR(3),"
            + " VECTOR INDEX (v) DISTANCE = cosine)",
        "INSERT INTO t (id, v) VALUES (1, TO_VECTOR('[1, 2, 3]')), (2, VEC_FromText('[3,5,7]'))");
  }

  /** Each line has an error code and a statement. */
  private void assertErrors(String lines) {
    lines
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(parts ->
            assertThat(sql.error(parts[1])).as(parts[1]).isEqualTo(Integer.parseInt(parts[0])));
  }

  @Test
  void definitionsWaitUntilAnUpgradeIsFinal() throws SQLException {
    assertErrors(
        """
        1235 CREATE TABLE t (v VECTOR)
        1235 CREATE TABLE t AS SELECT TO_VECTOR('[1]') v
        1235 CREATE TABLE t (b BLOB, n INT AS (VECTOR_DIM(b)))
        1235 CREATE VIEW v AS SELECT VEC_ToText(x'00000000') t
        1235 CREATE FUNCTION f(v VECTOR(2)) RETURNS INT DETERMINISTIC RETURN 1
        1235 SET polarj_vector_search_effort = 5
        1235 SET PERSIST polarj_vector_search_effort = 5
        1235 CREATE PROCEDURE p() SET polarj_vector_search_effort = 5
        """);
    sql.run(
        "CREATE TABLE vector (vector INT, m INT, distance INT, KEY vector (vector), KEY m (m))");
    assertThat(sql.row("SELECT VECTOR_DIM(TO_VECTOR('[1, 2]'))")).isEqualTo("2");
  }

  @Test
  void aStoredFunctionKeepsANameThatHasBecomeBuiltIn() throws SQLException {
    String builtIn = "SELECT DISTANCE(x'0000803f', x'00000040', 'euclidean')";
    assertThat(sql.row(builtIn)).isEqualTo("1");
    sql.run(
        "CREATE FUNCTION Distance(a INT, b INT, c INT, d INT) RETURNS INT DETERMINISTIC RETURN a - d",
        "CREATE VIEW v AS SELECT distance(7, 0, 0, 2) d");
    assertThat(sql.row("SELECT DISTANCE(3, 0, 0, 1), d FROM v")).isEqualTo("2 5");
    assertThat(sql.error(builtIn)).isEqualTo(1318);
    sql.run("DROP FUNCTION distance");
    assertThat(sql.row(builtIn)).isEqualTo("1");
  }

  @Test
  void distances() throws SQLException {
    createTable();
    sql.run("SET @q = TO_VECTOR('[1, 2, 3]')");
    assertThat(
            sql.rows(
                "SELECT VEC_ToText(v), POW(VEC_DISTANCE_EUCLIDEAN(v, @q), 2) DIV 0.9999,"
                    + " ROUND(VEC_DISTANCE(@q, v), 8), VECTOR_DISTANCE(v, @q, 'Dot'),"
                    + " VEC_DISTANCE_COSINE(v, TO_VECTOR('[0, 0, 0]')), VEC_DISTANCE(v, free) FROM t"))
        .containsExactly("[1,2,3] 0 0 -14 1 null", "[3,5,7] 29 0.0025851 -34 1 null");
  }

  @Test
  void badValuesAreRefusedInAnyMode() throws SQLException {
    createTable();
    sql.run("SET sql_mode = ''");
    assertErrors(
        """
        1292 INSERT IGNORE INTO t (id, v) VALUES (3, TO_VECTOR('[1,2,3]')), (4, TO_VECTOR('[1,2]'))
        1292 INSERT INTO t (id) VALUES (3)
        1292 UPDATE t SET v = TO_VECTOR(IF(id = 1, '[0, 0, 1]', '[1]'))
        1406 UPDATE t SET free = TO_VECTOR('[1, 2, 3, 4]')
        6136 UPDATE t SET free = '[1,2,3,4,55]'
        6136 UPDATE t SET free = _binary'[1,2,3,4,55]'
        6136 UPDATE t SET free = 'abcd'
        6136 UPDATE t SET free = x'000000'
        6136 UPDATE t SET free = x'0000c07f'
        6136 UPDATE t SET free = x'0000807f'
        6136 UPDATE t SET free = 1
        1210 SELECT id FROM t ORDER BY VEC_DISTANCE(v, TO_VECTOR('[1, 2]')) LIMIT 1
        1210 SELECT id FROM t ORDER BY VEC_DISTANCE(v, '[1, 2, 3]') LIMIT 1
        6138 SELECT id FROM t ORDER BY VEC_DISTANCE(v, x'0000c07f0000000000000000') LIMIT 1
        1210 SELECT DISTANCE(v, v, 'manhattan') FROM t
        4206 SELECT VEC_DISTANCE(free, free) FROM t
        6138 SELECT VEC_ToText(x'0000c07f')
        6138 SELECT VECTOR_DIM(UNHEX(REPEAT('00', 65536)))
        6138 SELECT VEC_FromText(REPEAT('[', 1000000))
        1690 SELECT TO_VECTOR(CONCAT('[', REPEAT('1,', 1000000), '1]'))
        """);
    assertThat(sql.rows("SELECT VEC_ToText(v), free FROM t"))
        .containsExactly("[1,2,3] null", "[3,5,7] null");
    assertThat(server.engine.diagnostics().check()).isEmpty();
  }

  @Test
  void badDefinitionsAreRefused() throws SQLException {
    createTable();
    assertErrors(
        """
        1063 CREATE TABLE u (v VECTOR(0))
        6137 CREATE TABLE u (v VECTOR(16384))
        6134 CREATE TABLE u (v VECTOR(3) PRIMARY KEY)
        6134 CREATE INDEX i ON t (v(4))
        1252 CREATE VECTOR INDEX i ON t (free)
        1252 ALTER TABLE t MODIFY v VECTOR(3)
        1210 CREATE VECTOR INDEX i ON t (id)
        1210 ALTER TABLE t MODIFY v BLOB NOT NULL
        1210 CREATE VECTOR INDEX i ON t (v) DISTANCE = manhattan
        1064 CREATE INDEX i ON t (id) DISTANCE = cosine
        1070 CREATE VECTOR INDEX i ON t (v, id)
        1089 CREATE VECTOR INDEX i ON t (v(4))
        1235 ALTER TABLE t PARTITION BY HASH (id)
        1235 CREATE TEMPORARY TABLE u LIKE t
        1292 ALTER TABLE t MODIFY v VECTOR(4) NOT NULL
        1292 ALTER TABLE t ADD w VECTOR(2) NOT NULL, ADD VECTOR INDEX (w)
        4206 ALTER TABLE t ADD d DOUBLE AS (VEC_DISTANCE(v, v))
        """);
  }

  @Test
  void indexesWithDifferentMetricsAreNoDuplicatesAndLeaveTheMetricOpen() throws SQLException {
    createTable();
    sql.run("CREATE VECTOR INDEX same ON t (v) DISTANCE = cosine");
    assertThat(sql.row("SHOW WARNINGS")).contains("1831");
    assertThat(sql.rows("SELECT id FROM t WHERE VEC_DISTANCE(v, v) < 0.1")).hasSize(2);
    sql.run("CREATE VECTOR INDEX other ON t (v) DISTANCE = dot");
    assertThat(sql.rows("SHOW WARNINGS")).isEmpty();
    assertErrors("4206 SELECT VEC_DISTANCE(v, v) FROM t");
  }

  @Test
  void aDefinitionRecreatesItsTable() throws SQLException {
    createTable();
    sql.run("ALTER TABLE t ADD VECTOR KEY other (v) `M` = '8' `DISTANCE` = 'DOT' COMMENT 'c'");
    assertThat(sql.row("SHOW WARNINGS")).contains("1618");
    String definition = sql.row("SHOW CREATE TABLE t").substring("t ".length());
    assertThat(definition)
        .contains(
            "`v` vector(3) NOT NULL",
            "VECTOR KEY `v` (`v`) DISTANCE=cosine,",
            "VECTOR KEY `other` (`v`) DISTANCE=dot COMMENT 'c'");
    sql.run("DROP TABLE t", definition);
    assertThat(sql.row("SHOW CREATE TABLE t")).isEqualTo("t " + definition);
  }

  @Test
  void theLongestVectorsCanBeIndexed() throws SQLException {
    createTable();
    String vector = "TO_VECTOR(CONCAT('[', REPEAT('1,', 16382), %s, ']'))";
    sql.run(
        "CREATE TABLE u (id INT PRIMARY KEY, v VECTOR(16383) NOT NULL, VECTOR INDEX (v))",
        "INSERT INTO u SELECT id, " + vector.formatted("id * 100") + " FROM t");
    assertThat(
            sql.row(
                "SELECT id FROM u ORDER BY VEC_DISTANCE(v, " + vector.formatted(190) + ") LIMIT 1"))
        .isEqualTo("2");
  }

  @Test
  void bothDriversCarryVectorsAsBytesInBothProtocols() throws SQLException {
    createTable();
    // These bytes include a quote, a backslash and invalid UTF-8.
    byte[] vector = FloatVectors.encode(new float[] {Float.intBitsToFloat(0x275c00ff), -2.5f, 0});
    String prepared = "&useServerPrepStmts=true";
    for (String url :
        List.of(
            server.mariadbUrl(""),
            server.mariadbUrl(prepared),
            server.mysqlUrl(""),
            server.mysqlUrl(prepared))) {
      try (Connection connection = DriverManager.getConnection(url);
          PreparedStatement write =
              connection.prepareStatement("REPLACE INTO t VALUES (9, ?, NULL)");
          PreparedStatement search =
              connection.prepareStatement("SELECT v FROM t ORDER BY VEC_DISTANCE(v, ?) LIMIT ?")) {
        write.setBytes(1, vector);
        write.execute();
        search.setBytes(1, vector);
        search.setInt(2, 1);
        try (ResultSet row = search.executeQuery()) {
          assertThat(row.next()).isTrue();
          assertThat(row.getObject(1)).as(url).isEqualTo(vector);
          assertThat(row.getMetaData().getColumnType(1)).isEqualTo(Types.VARBINARY);
        }
      }
    }
  }
}
