package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.error.SqlException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the statement corpus does not show, such as examined rows, info texts and cached plans. */
class StatementsTest {
  @TempDir static Path directory;
  @AutoClose private static Engine engine;
  private final SqlFixture db = new SqlFixture(engine);

  @BeforeAll
  static void start() throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
  }

  @AfterEach
  void dropTables() {
    db.run("DROP DATABASE test");
  }

  private long rowsExamined() {
    return db.session.statistics().status().get("Polarj_rows_examined");
  }

  private void fails(String sql, int code, String message) {
    assertThatThrownBy(() -> db.run(sql))
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code))
        .hasMessageContaining(message);
  }

  @Test
  void writesReportChangedRowsAndInfo() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
    assertThat(db.run("INSERT INTO t VALUES (1, 1), (2, 2)").info)
        .isEqualTo("Records: 2  Duplicates: 0  Warnings: 0");
    assertThat(db.run("INSERT IGNORE INTO t VALUES (1, 5), (3, 3)").info)
        .isEqualTo("Records: 2  Duplicates: 1  Warnings: 1");
    SqlFixture.Outcome update = db.run("UPDATE t SET v = v + 1 WHERE id = 1");
    assertThat(update.affected).isOne();
    assertThat(update.info).isEqualTo("Rows matched: 1  Changed: 1  Warnings: 0");
    assertThat(db.run("UPDATE t SET v = 2").info)
        .isEqualTo("Rows matched: 3  Changed: 1  Warnings: 0");
    assertThat(db.run("INSERT INTO t VALUES (1, 7) ON DUPLICATE KEY UPDATE v = 2").affected)
        .isZero();
  }

  @Test
  void pointReadsTouchOneRow() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, u INT, v INT, UNIQUE KEY (u), KEY (v))");
    for (int i = 0; i < 100; i++) {
      db.run("INSERT INTO t VALUES (" + i + ", " + (1000 - i) + ", " + i % 10 + ")");
    }
    long before = rowsExamined();
    assertThat(db.query("SELECT v FROM t WHERE id = 42")).isEqualTo("2");
    assertThat(db.query("SELECT id FROM t WHERE u = 990")).isEqualTo("10");
    assertThat(rowsExamined() - before).isLessThanOrEqualTo(2);
  }

  @Test
  void orderByPrimaryKeyWithLimitStopsEarly() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, v INT, KEY (v))");
    for (int i = 0; i < 200; i++) {
      db.run("INSERT INTO t VALUES (" + i + ", " + i * 7 % 200 + ")");
    }
    long before = rowsExamined();
    assertThat(db.query("SELECT id FROM t ORDER BY id DESC LIMIT 3")).isEqualTo("199 198 197");
    assertThat(db.query("SELECT v FROM t ORDER BY v LIMIT 2, 2")).isEqualTo("2 3");
    assertThat(db.query("SELECT MAX(v) FROM t")).isEqualTo("199");
    assertThat(db.query("SELECT MIN(id) FROM t WHERE id > 50")).isEqualTo("51");
    assertThat(rowsExamined() - before).isLessThan(20);
  }

  @Test
  void conditionsReachTheIndexesOfDerivedTables() {
    db.runAll("CREATE TABLE t (id INT PRIMARY KEY, g INT, v INT, KEY (g))");
    for (int i = 0; i < 200; i++) {
      db.run("INSERT INTO t VALUES (" + i + ", " + i % 50 + ", " + i + ")");
    }
    long before = rowsExamined();
    assertThat(db.query("SELECT n FROM (SELECT g, COUNT(*) n FROM t GROUP BY g) d WHERE g = 7"))
        .isEqualTo("4");
    assertThat(
            db.query(
                "SELECT v FROM (SELECT id, v FROM t UNION ALL SELECT g, v FROM t) u WHERE id = 3"
                    + " ORDER BY v"))
        .isEqualTo("3 3 53 103 153");
    assertThat(db.query("SELECT b.v FROM t a RIGHT JOIN t b ON a.id = b.g WHERE b.id = 9"))
        .isEqualTo("9");
    assertThat(
            db.query("SELECT x FROM (SELECT id, v + 1 x FROM (SELECT * FROM t) i) o WHERE id = 5"))
        .isEqualTo("6");
    assertThat(
            db.query(
                "SELECT a.v, d.v FROM t a LEFT JOIN (SELECT * FROM t WHERE v < 100) d ON d.id = a.g"
                    + " WHERE a.id = 120"))
        .isEqualTo("120|20");
    assertThat(rowsExamined() - before).isLessThan(40);
  }

  @Test
  void conditionsAreNotPushedDownIfResultsWouldChange() {
    db.runAll(
        "CREATE TABLE t (id INT PRIMARY KEY, g INT)",
        "INSERT INTO t VALUES (1, 1), (2, 1), (3, 2)");
    assertThat(db.query("SELECT n FROM (SELECT COUNT(*) n FROM t) d WHERE 1 = 0")).isEmpty();
    assertThat(db.query("SELECT COUNT(*) FROM t HAVING 1 = 0")).isEmpty();
    assertThat(db.query("SELECT id FROM (SELECT id FROM t ORDER BY id LIMIT 2) d WHERE id > 1"))
        .isEqualTo("2");
    assertThat(db.query("SELECT r <= 1 FROM (SELECT RAND() r FROM t) d WHERE r >= 0 AND r < 1"))
        .isEqualTo("1 1 1");
    assertThat(
            db.query(
                "SELECT d.id FROM (SELECT id, g FROM t) d WHERE d.id ="
                    + " (SELECT MAX(s.id) FROM t s WHERE s.g = d.g) AND d.id < 3"))
        .isEqualTo("2");
  }

  @Test
  void joinsApplyInequalities() {
    db.runAll(
        "CREATE TABLE a (id INT PRIMARY KEY, x INT)",
        "CREATE TABLE b (id INT PRIMARY KEY, a_id INT, y INT, KEY (a_id))",
        "INSERT INTO a VALUES (1, 10), (2, 20), (3, 30)",
        "INSERT INTO b VALUES (1, 1, 100), (2, 1, 200), (3, 3, 300), (4, NULL, 400)");
    assertThat(
            db.query(
                "SELECT a.id FROM a LEFT JOIN b ON a.id = a_id AND y > 150 WHERE b.id IS NULL"))
        .isEqualTo("2");
    assertThat(db.query("SELECT a.id FROM a JOIN a a2 ON a.x < a2.x ORDER BY a.id, a2.id"))
        .isEqualTo("1 1 2");
  }

  @Test
  void queriesNestInUnionsAndCommonTables() {
    db.runAll("CREATE TABLE t (id INT PRIMARY KEY)", "INSERT INTO t VALUES (1), (2), (3)");
    assertThat(db.query("(SELECT 3) UNION (SELECT 4) ORDER BY 1 DESC LIMIT 1")).isEqualTo("4");
    assertThat(db.query("WITH c AS (SELECT id FROM t WHERE id < 3) SELECT COUNT(*) FROM c, c c2"))
        .isEqualTo("4");
  }

  @Test
  void aDuplicateKeyFailsTheWholeStatement() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, u INT UNIQUE)");
    db.run("INSERT INTO t VALUES (1, 1), (2, 2)");
    fails("INSERT INTO t VALUES (3, 3), (1, 9)", 1062, "Duplicate entry '1' for key 't.PRIMARY'");
    fails("UPDATE t SET u = 2 WHERE id = 1", 1062, "for key 't.u'");
    assertThat(db.query("SELECT * FROM t ORDER BY id")).isEqualTo("1|1 2|2");
  }

  @Test
  void insertFromSelectAndDefaults() {
    db.runAll(
        "CREATE TABLE t (id INT PRIMARY KEY, d VARCHAR(10) DEFAULT 'x', n INT NOT NULL DEFAULT 7)",
        "INSERT INTO t (id) VALUES (1)",
        "INSERT INTO t SELECT id + 1, d, n FROM t",
        "INSERT INTO t SET id = 5, n = DEFAULT");
    assertThat(db.query("SELECT * FROM t ORDER BY id")).isEqualTo("1|x|7 2|x|7 5|x|7");
  }

  @Test
  void updatesDoNotRevisitUpdatedRows() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, v INT, KEY (v))");
    for (int i = 1; i <= 20; i++) {
      db.run("INSERT INTO t VALUES (" + i + ", " + i + ")");
    }
    assertThat(db.run("UPDATE t SET v = v + 5 WHERE v > 0").affected).isEqualTo(20);
    assertThat(db.query("SELECT SUM(v) FROM t")).isEqualTo("310");
    assertThat(db.run("UPDATE t SET id = id + 100 WHERE id > 10 ORDER BY id").affected)
        .isEqualTo(10);
    assertThat(db.query("SELECT MIN(id), MAX(id) FROM t")).isEqualTo("1|120");
  }

  @Test
  void assignedSubqueriesSeeNoRowOfTheirOwnUpdate() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, n INT)");
    db.run("INSERT INTO t VALUES (1, 1), (2, 1), (3, 1)");
    db.run("UPDATE t SET n = CASE id WHEN 1 THEN 10 ELSE (SELECT SUM(n) FROM t x) END");
    assertThat(db.query("SELECT n FROM t ORDER BY id")).isEqualTo("10 3 3");
  }

  @Test
  void ddlIsValidated() {
    fails("CREATE TABLE t (a INT, A INT)", 1060, "Duplicate column name 'A'");
    fails("CREATE TABLE t (a INT, KEY (b))", 1072, "Key column 'b' doesn't exist");
    fails("CREATE TABLE t (a INT AUTO_INCREMENT, b INT PRIMARY KEY)", 1075, "auto column");
    fails("CREATE TABLE t (a TEXT, KEY (a))", 1170, "without a key length");
    fails("CREATE TABLE t (a VARCHAR(1000), KEY (a))", 1071, "max key length is 3072");
    fails("CREATE TABLE t (a VARCHAR(16383), b VARCHAR(10))", 1118, "Row size too large");
    fails("CREATE TABLE t (a INT DEFAULT 'abc')", 1067, "Invalid default value for 'a'");
    db.run("CREATE TABLE t (a INT, b INT, KEY (a), KEY (a, b), UNIQUE (b))");
    assertThat(engine.catalog().table("test", "t").indexes().stream().map(i -> i.name()).toList())
        .containsExactly("GEN_CLUST_INDEX", "b", "a", "a_2");
    fails("CREATE TABLE t (a INT)", 1050, "Table 't' already exists");
    db.run("CREATE TABLE IF NOT EXISTS t (a INT)");
    assertThat(db.query("SHOW WARNINGS")).isEqualTo("Note|1050|Table 't' already exists");
    fails("CREATE INDEX a ON t (b)", 1061, "Duplicate key name 'a'");
    fails("DROP TABLE t, missing", 1051, "Unknown table 'test.missing'");
    fails("ALTER TABLE t DROP INDEX zz", 1091, "Can't DROP 'zz'");
    db.runAll(
        "ALTER TABLE t ADD INDEX ab (a, b), DROP INDEX a",
        "RENAME TABLE t TO t2",
        "TRUNCATE TABLE t2",
        "CREATE TABLE t3 LIKE t2",
        "DROP TABLE t2, t3",
        "CREATE DATABASE other",
        "DROP DATABASE other");
    fails("SELECT * FROM t2", 1146, "Table 'test.t2' doesn't exist");
    fails("CREATE TABLE mysql.x (a INT)", 1044, "Access denied");
  }

  @Test
  void cachedPlansAreReusedUntilTheCatalogChanges() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, v INT)");
    db.run("INSERT INTO t VALUES (1, 10), (2, 20)");
    long misses = db.sql.planCacheMisses();
    assertThat(db.query("SELECT v FROM t WHERE id = 1")).isEqualTo("10");
    assertThat(db.query("SELECT v FROM t WHERE id =  2")).isEqualTo("20");
    assertThat(db.sql.planCacheMisses()).isEqualTo(misses + 1);
    PreparedPlan prepared = db.prepare("SELECT v FROM t WHERE id = ?");
    assertThat(db.execute(prepared, 1L).text()).isEqualTo("10");
    db.run("CREATE INDEX v ON t (v)");
    assertThat(db.query("SELECT v FROM t WHERE id = 1")).isEqualTo("10");
    assertThat(db.execute(prepared, 2L).text()).isEqualTo("20");
    db.runAll("DROP TABLE t", "CREATE TABLE t (id INT PRIMARY KEY, z INT, v VARCHAR(9))");
    db.run("INSERT INTO t VALUES (1, 5, 'new')");
    assertThat(db.query("SELECT v FROM t WHERE id = 1")).isEqualTo("new");
    assertThat(db.execute(prepared, 1L).text()).isEqualTo("new");
  }

  @Test
  void mixedTypeComparisonsUseTheIndexAndAreCorrect() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, d DATE, s VARCHAR(10), KEY (d), KEY (s))");
    db.run("INSERT INTO t VALUES (1, '2026-01-01', 'a'), (2, '2026-01-02', 'B'), (3, NULL, 'b ')");
    assertThat(db.query("SELECT id FROM t WHERE id = '2'")).isEqualTo("2");
    assertThat(db.query("SELECT id FROM t WHERE id > 1.5 ORDER BY id")).isEqualTo("2 3");
    assertThat(db.query("SELECT id FROM t WHERE id = 1.5")).isEqualTo("");
    assertThat(db.query("SELECT id FROM t WHERE d = '2026-01-02'")).isEqualTo("2");
    assertThat(db.query("SELECT id FROM t WHERE d < '2026-01-02'")).isEqualTo("1");
    assertThat(db.query("SELECT id FROM t WHERE s = 'b'")).isEqualTo("2");
    assertThat(db.query("SELECT id FROM t WHERE id IN (3, 1, 3, 99) ORDER BY id")).isEqualTo("1 3");
    assertThat(db.query("SELECT id FROM t WHERE id < 9999999999 AND id > -9999999999 ORDER BY id"))
        .isEqualTo("1 2 3");
    assertThat(db.query("SELECT id FROM t WHERE d IS NULL")).isEqualTo("3");
    assertThat(db.query("SELECT id FROM t WHERE d <=> NULL")).isEqualTo("3");
  }

  @Test
  void explainNamesTheAccessPath() {
    db.run("CREATE TABLE t (id INT PRIMARY KEY, v INT, w INT, KEY (v))");
    for (int i = 0; i < 100; i++) {
      db.run("INSERT INTO t VALUES (" + i + ", " + i + ", 0)");
    }
    assertThat(db.query("EXPLAIN SELECT * FROM t WHERE id = 5"))
        .contains("const")
        .contains("PRIMARY");
    assertThat(db.query("EXPLAIN SELECT v FROM t WHERE v BETWEEN 5 AND 7"))
        .contains("range|v|v")
        .contains("Using index");
    assertThat(db.query("EXPLAIN FORMAT=TREE SELECT w FROM t ORDER BY w"))
        .contains("Sort")
        .contains("Table scan on t");
  }

  @Test
  void informationSchemaDescribesTables() {
    db.run("CREATE TABLE t (id INT UNSIGNED PRIMARY KEY, name VARCHAR(20) COMMENT 'the name')");
    assertThat(
            db.query(
                "SELECT COLUMN_NAME, ORDINAL_POSITION, COLUMN_TYPE, COLUMN_KEY, COLUMN_COMMENT FROM"
                    + " information_schema.columns WHERE table_schema = 'test' AND TABLE_NAME = 't'"
                    + " ORDER BY ordinal_position"))
        .isEqualTo("id|1|int unsigned|PRI| name|2|varchar(20)||the name");
    assertThat(
            db.query(
                "SELECT TABLE_TYPE FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = DATABASE()"))
        .isEqualTo("BASE TABLE");
    assertThat(
            db.query(
                "SELECT INDEX_NAME, COLUMN_NAME FROM INFORMATION_SCHEMA.STATISTICS WHERE TABLE_NAME"
                    + " = 't'"))
        .isEqualTo("PRIMARY|id");
    assertThat(db.query("SELECT COUNT(*) FROM information_schema.SCHEMATA")).isEqualTo("5");
  }
}
