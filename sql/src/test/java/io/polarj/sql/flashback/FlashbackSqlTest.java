package io.polarj.sql.flashback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.sql.protocol.ServerFixture;
import io.polarj.sql.protocol.SqlClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** AS OF and FLASHBACK TABLE on one node. The sum of {@code t.n} is 60 at {@code @t}, and now 3. */
@NullMarked
@Tag("slow")
class FlashbackSqlTest {
  private static final String MARK = "SET @t = NOW(6)";
  private static final String FLASHBACK = "FLASHBACK TABLE t TO TIMESTAMP @t";
  private static final String SUM = "SELECT SUM(n) FROM t";

  @AutoClose private final ServerFixture server;
  @AutoClose private final SqlClient sql;

  FlashbackSqlTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory);
    sql = new SqlClient(server.port(), "root");
    sql.run(
        "SET GLOBAL polarj_flashback_window = 3600",
        "CREATE TABLE t (id INT PRIMARY KEY AUTO_INCREMENT, n INT NOT NULL)",
        "CREATE VIEW v AS WITH c AS (TABLE t) SELECT * FROM c WHERE n IN (SELECT n FROM t)",
        "INSERT INTO t VALUES (1, 10), (2, 10), (3, 40)",
        MARK,
        "DELETE FROM t WHERE id = 3",
        "UPDATE t SET n = id");
  }

  /** Replaces {@code $} with the clause for {@code @t}, as a literal so that the plan is cached. */
  private String asOf(String statement) throws SQLException {
    return statement.replace("$", "AS OF TIMESTAMP '" + sql.row("SELECT @t") + "'");
  }

  private void expect(String query, String... rows) throws SQLException {
    assertThat(sql.rows(asOf(query))).as(query).containsExactly(rows);
  }

  private void refused(int code, String... statements) throws SQLException {
    for (String statement : statements) {
      assertThat(sql.error(asOf(statement))).as(statement).isEqualTo(code);
    }
  }

  private long status(String name) throws SQLException {
    return Long.parseLong(sql.row("SHOW STATUS LIKE '" + name + "'").substring(name.length() + 1));
  }

  @Test
  void pastReadsEqualSnapshotsUnderWritesDdlAndCompaction() throws SQLException {
    server.using(IndexStructure.LSM);
    SnapshotOracle oracle = new SnapshotOracle(Long.getLong("polarj.seed", 1), server.port());
    for (int i = 0; i < Integer.getInteger("polarj.rounds", 4); i++) {
      oracle.round(server.port(), server.port());
    }
  }

  /** Commits have microseconds, so a coarser NOW(6) could precede the session's last commit. */
  @Test
  void nowIsNeverBeforeAnEarlierReadingOfTheClock() throws SQLException {
    for (int i = 0; i < 100; i++) {
      sql.run("SET @earlier = SYSDATE(6)");
      expect("SELECT NOW(6) >= @earlier", "1");
    }
  }

  @Test
  void timesInErrorsCanBePastedIntoAsOf() throws SQLException {
    sql.run("SET time_zone = '-03:30'");
    String read = "SELECT * FROM t AS OF TIMESTAMP ";
    String message = catchThrowable(() -> sql.run(read + "NOW() + INTERVAL 1 DAY")).getMessage();
    List<String> times =
        Pattern.compile("time \\w* ?is ('.*?')")
            .matcher(message)
            .results()
            .map(m -> m.group(1))
            .toList();
    assertThat(times).as(message).hasSize(2).allMatch(time -> sql.error(read + time) == 0);
    assertThatThrownBy(() -> sql.run(read + "TIME '10:00:00'")).hasMessageContaining("'10:00:00'");
    sql.run("SET time_zone = 'Europe/Berlin'");
    assertThatThrownBy(() -> sql.run(read + "TIMESTAMP '2025-10-26 02:30:00'"))
        .hasMessageContaining("'2025-10-26 02:30:00");
  }

  @Test
  void everyKindOfStatementReadsThePast() throws SQLException {
    expect(
        "SELECT a.n, t.n FROM (t $ a LEFT JOIN t USING (id)) ORDER BY id",
        "10 1",
        "10 2",
        "40 null");
    expect("SELECT SUM(n) FROM v $ AS x", "60");
    expect("SELECT id FROM t $ EXCEPT SELECT id FROM t AS OF TIMESTAMP NOW(6)", "3");
    sql.run(
        "PREPARE s FROM 'SELECT n + ? FROM t AS OF TIMESTAMP ? - INTERVAL 0 DAY WHERE id = ?'",
        "SET @one = 1, @now = NOW(6)",
        "CREATE FUNCTION f(x TIMESTAMP(6)) RETURNS INT RETURN (" + SUM + " AS OF TIMESTAMP x)",
        asOf("CREATE VIEW frozen AS SELECT t.n FROM t $ JOIN v $ w USING (id)"),
        asOf("CREATE TABLE copy AS SELECT * FROM t $"));
    expect("EXECUTE s USING @one, @t, @one", "11");
    expect("EXECUTE s USING @one, @now, @one", "2");
    expect("SELECT f(@t), f(@now)", "60 3");
    expect("SELECT SUM(n) FROM frozen AS OF TIMESTAMP @now", "60");
    sql.run(asOf("DELETE copy FROM copy JOIN t $ USING (n) WHERE t.id = 3"));
    expect("SELECT SUM(n) FROM copy", "20");
  }

  @Test
  void subqueriesThatDifferOnlyInTimeOrPartitionStayDistinct() throws SQLException {
    String twice = "SELECT MAX((SELECT SUM(n) FROM t %s)), MAX((SELECT SUM(n) FROM t %s)) FROM t";
    expect(twice.formatted("$", ""), "60 3");
    expect("SELECT id FROM t WHERE n IN (SELECT n FROM t) AND n IN (SELECT n FROM t $)");
    sql.run("ALTER TABLE t PARTITION BY HASH (id) PARTITIONS 2");
    expect(twice.formatted("PARTITION (p0)", "PARTITION (p1)"), "2 1");
  }

  @Test
  void cachedPlansUseOnlyTheIndexesThatExistedAtTheirTime() throws SQLException {
    String lookup = "SELECT id FROM t $ FORCE INDEX (n) WHERE n = 10";
    String beforeIndex = asOf(lookup);
    sql.run("ALTER TABLE t ADD UNIQUE (n)");
    expect("SELECT DISTINCT n FROM t $ ORDER BY n", "10", "40");
    expect("SELECT id FROM t $ ORDER BY n, id DESC", "2", "1", "3");
    sql.run(MARK);
    expect(lookup);
    expect(beforeIndex, "1", "2");
    assertThat(sql.row(asOf("EXPLAIN FORMAT=TREE " + lookup))).contains("using n");
  }

  @Test
  void searchIndexesReadThePast() throws SQLException {
    sql.run(
        "CREATE TABLE d (id INT PRIMARY KEY, s TEXT, r TEXT, j JSON, p POINT NOT NULL SRID 0,"
            + " FULLTEXT (s), KEY j ((CAST(j AS UNSIGNED ARRAY))), SPATIAL KEY (p))",
        "INSERT INTO d VALUES (1, 'apple', '', '[1, 2]', POINT(1, 1)), (2, 'melon', '', '[]', POINT(2, 2))",
        MARK,
        "UPDATE d SET s = IF(id = 1, 'melon', 'apple'), j = '[3]', p = POINT(3, 3)",
        "ALTER TABLE d ADD FULLTEXT (r)");
    String search =
        "SELECT a.id, b.id FROM d $ a, d b WHERE MATCH (a.s) AGAINST ('apple') AND MATCH (b.s) AGAINST ('apple')";
    expect(search, "1 2");
    expect("SELECT ST_AsText(p) FROM d $ FORCE INDEX (j) WHERE 2 MEMBER OF (j)", "POINT(1 1)");
    refused(1412, "SELECT id FROM d $ WHERE MATCH (r) AGAINST ('apple')");
    sql.run("FLASHBACK TABLE d TO TIMESTAMP @t");
    expect(search, "1 1");
    expect("CHECK TABLE d", "test.d check status OK");
    sql.run("FLASHBACK TABLE d TO TIMESTAMP @t");
    assertThat(sql.row("SELECT ROW_COUNT()")).isEqualTo("0");
  }

  @Test
  void largeTablesAreReadInParallelAndRestoredThroughDisk() throws SQLException {
    sql.run(
        "SET cte_max_recursion_depth = 20000, polarj_parallel_degree = 3",
        "SET polarj_batch_execution = FORCED",
        "CREATE TABLE big (id INT PRIMARY KEY, pad TEXT)",
        "INSERT INTO big WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 20000)"
            + " SELECT n, REPEAT('x', 600) FROM r",
        MARK,
        "DELETE FROM big WHERE id % 20 = 0",
        "UPDATE big SET pad = '' WHERE id = 1");
    expect("SELECT SUM(LENGTH(pad)) FROM big $", "12000000");
    assertThat(status("Polarj_parallel_parts")).isPositive();
    long spilled = status("Created_tmp_disk_tables");
    sql.run("SET polarj_work_memory = 10000", "BEGIN", "FLASHBACK TABLE big TO TIMESTAMP @t");
    assertThat(status("Created_tmp_disk_tables")).isGreaterThan(spilled);
    expect("SELECT trx_rows_locked < 5000 FROM information_schema.innodb_trx", "1");
    expect("SELECT SUM(LENGTH(pad)) FROM big", "12000000");
  }

  @Test
  void theSessionTimeAppliesToAllTablesAndIgnoresLaterZones() throws SQLException {
    sql.run(
        "CREATE FUNCTION f() RETURNS INT RETURN (" + SUM + ")", "CREATE VIEW calls AS SELECT f()");
    expect(SUM, "3");
    refused(1221, "SELECT * FROM calls $");
    sql.run(
        "SET polarj_as_of_timestamp = @t",
        "SET time_zone = '+05:00'",
        "CREATE TEMPORARY TABLE copy SELECT * FROM v");
    expect(SUM, "60");
    expect("SELECT SUM(n), (TABLE calls) FROM copy", "60 60");
    expect(SUM + " AS OF TIMESTAMP NOW(6)", "3");
    refused(1221, "DELETE FROM t", "INSERT INTO t VALUES (9, 9)", SUM + " FOR SHARE", FLASHBACK);
    sql.run("SET polarj_as_of_timestamp = DEFAULT");
    expect(SUM, "3");
  }

  @Test
  void misuseIsRefused() throws SQLException {
    sql.run("CREATE TEMPORARY TABLE tmp (n INT)", "CREATE VIEW plain AS TABLE t");
    refused(
        1221,
        SUM + " $ FOR UPDATE",
        "UPDATE t $ SET n = 0",
        "DELETE FROM t $",
        "DELETE a FROM t $ a, t",
        "UPDATE t, t $ a SET a.n = 0",
        "SELECT * FROM tmp $",
        "SELECT * FROM mysql.user $",
        "WITH c AS (TABLE t) SELECT * FROM c $");
    refused(1288, "UPDATE plain $ SET n = 0");
    refused(1347, "FLASHBACK TABLE v TO TIMESTAMP @t", "FLASHBACK TABLE tmp TO TIMESTAMP @t");
    refused(1066, "FLASHBACK TABLE t, test.t TO TIMESTAMP @t");
    refused(1054, SUM + " AS OF TIMESTAMP n");
    refused(1210, SUM + " AS OF TIMESTAMP SYSDATE()", SUM + " AS OF TIMESTAMP (" + SUM + ")");
    sql.run("START TRANSACTION READ ONLY");
    refused(1792, FLASHBACK);
    sql.run("COMMIT", "SET sql_mode = '', time_zone = 'Europe/Berlin'");
    for (String time :
        List.of("@unset", "0", "'2020-02-30'", "'2020-01-01 x'", "'2020-10-25 02:30'")) {
      refused(
          1292,
          SUM + " AS OF TIMESTAMP " + time,
          "SET polarj_as_of_timestamp = " + time,
          FLASHBACK.replace("@t", time));
    }
  }

  @Test
  void aRefusalAndTheViewNameTheOldestTimeThatWorks() throws SQLException {
    sql.run(
        "OPTIMIZE TABLE t",
        "SET time_zone = '+05:00'",
        "SELECT oldest_time INTO @t FROM information_schema.polarj_flashback_tables");
    expect(SUM + " $", "3");
    assertThatThrownBy(() -> sql.run(asOf(SUM + " $ - INTERVAL 1 MINUTE WHERE FALSE")))
        .hasMessageEndingWith("available is '" + sql.row("SELECT @t") + "+05:00'");
    refused(1412, SUM + " $ + INTERVAL 1 DAY", FLASHBACK + " - INTERVAL 1 MINUTE");
    sql.run("SET GLOBAL polarj_flashback_window = 0");
    refused(1412, SUM + " $");
    expect("SELECT oldest_time FROM information_schema.polarj_flashback_tables", "null");
  }

  @Test
  void theViewChargesEachTableForItsOldVersions() throws SQLException {
    sql.run(
        "CREATE TABLE unchanged (n INT)",
        "CREATE TABLE wide (id INT PRIMARY KEY, s TEXT) PARTITION BY HASH (id) PARTITIONS 2",
        "INSERT INTO wide SELECT id, REPEAT('a', 2000) FROM t",
        "UPDATE wide SET s = REPEAT('b', 2000)");
    String bytes =
        "SELECT history_bytes FROM information_schema.polarj_flashback_tables WHERE table_name = ";
    expect(bytes + "'unchanged'", "0");
    assertThat(Long.parseLong(sql.row(bytes + "'t'"))).isBetween(1L, 1000L);
    assertThat(Long.parseLong(sql.row(bytes + "'wide'"))).isBetween(4000L, 5000L);
  }

  @Test
  void flashbackIsATransactionThatBlocksOnlyWritersAndCanBeUndone() throws SQLException {
    sql.run("CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW SET NEW.n = 100");
    try (SqlClient other = new SqlClient(server.port(), "root")) {
      sql.run("BEGIN", SUM);
      other.run("INSERT INTO t VALUES (8, 0)", "SET lock_wait_timeout = 1");
      sql.run(FLASHBACK);
      expect(SUM + " FOR SHARE", "60");
      assertThat(other.row(SUM)).isEqualTo("103");
      assertThat(other.error("UPDATE t SET n = 0 WHERE id = 99")).isEqualTo(1205);
    }
    sql.run(
        "ROLLBACK",
        "SET @undo = NOW(6)",
        "BEGIN",
        "INSERT INTO t VALUES (9, 0)",
        FLASHBACK,
        "COMMIT");
    expect(SUM, "60");
    sql.run(
        "ALTER TABLE t AUTO_INCREMENT = 1",
        "LOCK TABLES t WRITE",
        "FLASHBACK TABLE t TO TIMESTAMP @undo");
    expect(SUM, "103");
    sql.run("INSERT INTO t (n) VALUES (0)");
    expect("SELECT LAST_INSERT_ID() > 8", "1");
  }

  @Test
  void flashbackFailsAsAWholeOnConstraintsThatWereAddedSince() throws SQLException {
    sql.run(
        "CREATE PROCEDURE p() BEGIN DECLARE CONTINUE HANDLER FOR 1062 DO 0; " + FLASHBACK + "; END",
        "ALTER TABLE t ADD UNIQUE (n)");
    refused(1062, FLASHBACK);
    sql.run("BEGIN", "CALL p()", "ALTER TABLE t DROP KEY n", "ALTER TABLE t ADD CHECK (n < 20)");
    refused(3819, FLASHBACK);
    expect(SUM, "3");
  }

  @Test
  void flashbackKeepsUniqueAndForeignKeysValid() throws SQLException {
    sql.run(
        "CREATE TABLE p (id CHAR(1) PRIMARY KEY, u INT UNIQUE)",
        "CREATE TABLE c (p CHAR(1), FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE)",
        "INSERT INTO p VALUES ('a', 1), ('b', 2), ('c', 3)",
        "INSERT INTO c VALUES ('a'), ('b')",
        MARK,
        "UPDATE p SET u = -u",
        "UPDATE p SET u = 4 + u",
        "UPDATE p SET id = 'C' WHERE id = 'c'",
        "FLASHBACK TABLE p TO TIMESTAMP @t");
    String all = "SELECT * FROM p LEFT JOIN c ON p = id ORDER BY id";
    expect(all, "a 1 a", "b 2 b", "c 3 null");
    sql.run(
        "DELETE FROM p WHERE id = 'a'",
        "INSERT INTO p VALUES ('d', 1)",
        "INSERT INTO c VALUES ('d')");
    refused(1451, "FLASHBACK TABLE p TO TIMESTAMP @t");
    refused(1452, "FLASHBACK TABLE c TO TIMESTAMP @t");
    sql.run("FLASHBACK TABLE p, c TO TIMESTAMP @t");
    expect(all, "a 1 a", "b 2 b", "c 3 null");
  }

  @Test
  void theExamplesOfTheManualRepairTheDamage() throws IOException, SQLException {
    sql.run(
        "CREATE TABLE orders (PRIMARY KEY (id)) SELECT id, n AS total FROM t",
        "CREATE TABLE items SELECT id AS order_id FROM t",
        MARK);
    String page = Files.readString(Path.of("../docs/users/UNDO.md"));
    Matcher example = Pattern.compile("(?s)```sql\n(?!CALL)(.*?);\n```").matcher(page);
    int repairs = 0;
    while (example.find()) {
      sql.run("UPDATE orders SET total = 0", "DELETE FROM orders WHERE id = 1");
      sql.run(example.group(1).replaceAll("'2030.*'", "@t").split(";", -1));
      repairs += sql.rows("TABLE orders").equals(List.of("1 1", "2 2")) ? 1 : 0;
    }
    assertThat(repairs).isEqualTo(2);
  }
}
