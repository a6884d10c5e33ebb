package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plans, locks and life cycle of SPATIAL indexes. {@link SpatialTwinTest} checks results. */
@NullMarked
class SpatialIndexTest {
  private static final int LOCK_NOWAIT = 3572;
  private static final int LOCK_WAIT_TIMEOUT = 1205;

  /** Contains the four shops 1010, 1011, 1110 and 1111. */
  private static final String BOX =
      "ST_GeomFromText('POLYGON((9.5 9.5, 11.5 9.5, 11.5 11.5, 9.5 11.5, 9.5 9.5))')";

  private static final String IN_BOX = " WHERE MBRContains(" + BOX + ", g)";

  @AutoClose private final ServerFixture server;
  @AutoClose private final SqlClient sql;

  SpatialIndexTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory, FormatLevel.V0_4);
    sql = new SqlClient(server.port(), "root");
    sql.run(
        "CREATE TABLE old (id INT PRIMARY KEY, n INT, g POINT NOT NULL SRID 0)",
        "INSERT INTO old WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 30)"
            + " SELECT 100 * x.n + y.n, 0, POINT(x.n, y.n) FROM r x, r y",
        "CREATE SPATIAL INDEX g ON old (g)");
  }

  /** Creates a table with a shop at each of 30 by 30 integer points. */
  private void createShops() throws SQLException {
    server.engine.raiseFormatLevel(FormatLevel.V0_5);
    sql.run("CREATE TABLE shop LIKE old", "INSERT INTO shop SELECT * FROM old");
  }

  private long examined() throws SQLException {
    return Long.parseLong(sql.row("SHOW STATUS LIKE 'Polarj_rows_examined'").split(" ", -1)[1]);
  }

  private void assertSearches(String statement, String result) throws SQLException {
    long before = examined();
    assertThat(sql.row(statement)).as(statement).isEqualTo(result);
    assertThat(examined() - before).as(statement).isLessThan(60);
  }

  private void assertScans(String statement, String result) throws SQLException {
    assertThat(sql.row(statement)).as(statement).isEqualTo(result);
    assertThat(sql.row("EXPLAIN FORMAT=TREE " + statement)).doesNotContain("using g");
  }

  @Test
  void conditionsOnNearbyShapesUseTheIndex() throws SQLException {
    createShops();
    sql.run("SET @box = " + BOX + ", @here = POINT(10.5, 10.5), @reach = '0.8'");
    for (String condition :
        List.of(
            "MBRContains(" + BOX + ", g)",
            "ST_Within(g, @box) = TRUE",
            "ST_Intersects(@box, g) IS TRUE AND n = 0",
            "ST_Distance(g, (SELECT g FROM old WHERE id = 505)) BETWEEN 0.5 AND 1",
            "ST_Distance(g, @here) <= @reach",
            "1 > ST_Distance(@here, g)",
            "ST_Distance(g, @here) BETWEEN 0.1 AND 1",
            "ST_Distance_Sphere(g, @here) / 1000 < 100",
            "0.5 * ST_Distance_Sphere(g, @here, 57.3) < 0.5",
            "ST_Distance(g, POINT(5, 5.5)) < 1 OR (n = 0 AND ST_Distance(g, POINT(25, 5.5)) < 1)")) {
      assertSearches("SELECT COUNT(*) FROM shop WHERE " + condition, "4");
    }
    assertSearches(
        "SELECT id, ROUND(ST_Distance(g, POINT(7, 7.25)), 2) FROM shop WHERE ST_Distance(g, POINT(7, 7.25)) < 1 ORDER BY 2 LIMIT 1",
        "707 0.25");
    assertSearches(
        "SELECT id, ST_Distance(g, POINT(7, 7.25)) d FROM shop HAVING d < 0.5", "707 0.25");
    assertSearches("SELECT COUNT(*) FROM shop WHERE ST_Within(g, NULL)", "0");
    assertThat(sql.row("EXPLAIN SELECT id FROM shop" + IN_BOX)).contains("range g g 34 null");
  }

  @Test
  void plannerScansIfThatIsCheaperOrTheIndexIsExcluded() throws SQLException {
    createShops();
    assertScans("SELECT COUNT(*) FROM shop WHERE ST_Distance(g, POINT(9, 9)) < 99", "900");
    assertScans("SELECT COUNT(*) FROM shop WHERE MBRContains(" + BOX + ", g) = 0", "896");
    assertScans("SELECT COUNT(*) FROM shop WHERE MBRDisjoint(" + BOX + ", g)", "896");
    assertScans("SELECT COUNT(*) FROM shop WHERE ST_Distance(g, POINT(9, 9)) > 0", "899");
    assertScans("SELECT COUNT(*) FROM shop IGNORE INDEX (g)" + IN_BOX, "4");
    sql.run("ALTER TABLE shop ALTER INDEX g INVISIBLE");
    assertScans("SELECT COUNT(*) FROM shop" + IN_BOX, "4");
  }

  /** Each evaluation of the text as a number adds a warning. */
  @Test
  void constantShapeIsComputedOnceForAllRows() throws SQLException {
    sql.run("SET @x = '5x'");
    for (String x : List.of("@x", "CONCAT('5', 'x')")) {
      assertThat(sql.rows("SELECT id FROM old WHERE ST_Equals(g, POINT(" + x + ", 7))"))
          .containsExactly("507");
      assertThat(sql.rows("SHOW WARNINGS")).hasSizeBetween(1, 2);
    }
  }

  /** The statements with which GDAL creates, fills and filters a layer. */
  @Test
  void layerOfGdalIsFilteredThroughItsIndex() throws SQLException {
    server.engine.raiseFormatLevel(FormatLevel.V0_5);
    sql.run(
        "CREATE TABLE layer (OGR_FID INT UNIQUE NOT NULL AUTO_INCREMENT, SHAPE GEOMETRY NOT NULL /*!80003 SRID 4326 */)",
        "ALTER TABLE layer ADD SPATIAL INDEX(SHAPE)",
        "INSERT INTO layer (SHAPE) SELECT ST_GeomFromText(ST_AsText(g), 4326, 'axis-order=long-lat') FROM old");
    assertSearches(
        "SELECT COUNT(*) FROM layer WHERE MBRIntersects(ST_GeomFromText("
            + "'POLYGON((9.5 19.5, 11.5 19.5, 11.5 21.5, 9.5 21.5, 9.5 19.5))', 4326, 'axis-order=long-lat'), SHAPE)",
        "4");
  }

  @Test
  void cachedPlanFollowsItsParameters() throws SQLException {
    createShops();
    sql.run("PREPARE s FROM 'SELECT COUNT(*) FROM shop WHERE ST_Distance(g, POINT(?, ?)) <= ?'");
    sql.run("SET @a = 5, @b = 20, @far = 99, @near = 1");
    assertThat(sql.row("EXECUTE s USING @a, @a, @far")).isEqualTo("900");
    assertSearches("EXECUTE s USING @a, @a, @near", "5");
    assertSearches("EXECUTE s USING @b, @a, @near", "5");
  }

  @Test
  void joinsAndSubqueriesSearchForEachOuterRow() throws SQLException {
    createShops();
    sql.run(
        "CREATE TABLE zone (id INT PRIMARY KEY, area POLYGON NOT NULL SRID 0, SPATIAL KEY (area))",
        """
        INSERT INTO zone SELECT id, ST_GeomFromText(CONCAT_WS(' ',
          'POLYGON((', x - 0.4, y - 0.2, ',', x + 0.4, y - 0.2, ',', x, y + 0.4, ',', x - 0.4, y - 0.2, '))'))
        FROM (SELECT id, ST_X(g) x, ST_Y(g) y FROM old) centre
        """);
    assertSearches(
        "SELECT SUM(s.id) FROM shop s JOIN zone z ON ST_Contains(z.area, s.g) WHERE z.id IN (101, 909)",
        "1010");
    assertSearches(
        "SELECT SUM(z.id) FROM zone z JOIN shop s ON ST_Contains(z.area, s.g) WHERE s.id IN (101, 909)",
        "1010");
    assertSearches(
        "SELECT (SELECT COUNT(*) FROM shop b WHERE ST_Distance(a.g, b.g) <= a.n + 1) FROM shop a WHERE id = 909",
        "5");
    assertSearches(
        "SELECT COUNT(*) FROM shop s WHERE id IN (101, 909) AND EXISTS (SELECT 1 FROM zone WHERE ST_Within(s.g, area))",
        "2");
  }

  /** Each second point is 4 to 5 km from the first, in feet, in grads, and across a pole. */
  @ParameterizedTest
  @CsvSource({
    "2263, 1e6, 2e5, 1015000, 2e5",
    "4807, 199.98, 10, -199.975, 10",
    "4326, 10, 89.98, -170, 89.98"
  })
  void distancesHaveTheUnitsOfTheirSystemAndArgument(
      int srid, double x, double y, double otherX, double otherY) throws SQLException {
    server.engine.raiseFormatLevel(FormatLevel.V0_5);
    sql.run(
        "CREATE TABLE t (g POINT NOT NULL SRID " + srid + ", SPATIAL KEY (g))",
        "INSERT INTO t VALUES (ST_SRID(POINT(%s, %s), %d)), (ST_SRID(POINT(0, 0), %3$d))"
            .formatted(otherX, otherY, srid),
        "SET @here = ST_SRID(POINT(%s, %s), %d)".formatted(x, y, srid));
    long before = examined();
    assertThat(
            sql.row(
                "SELECT COUNT(*) FROM t FORCE INDEX (g) WHERE ST_Distance(g, @here, 'kilometre') < 5"))
        .isEqualTo("1");
    assertThat(examined() - before).isLessThanOrEqualTo(2);
  }

  @Test
  void refusedArgumentsGiveTheErrorsOfAScan() throws SQLException {
    createShops();
    for (String condition :
        List.of(
            "ST_Within(g, 'nonsense')",
            "MBRWithin(g, ST_SRID(POINT(80, 80), 4326))",
            "ST_Distance_Sphere(g, POINT(200, 0)) < 1",
            "ST_Distance_Sphere(g, POINT(80, 0), -1) < 1",
            "ST_Distance(g, POINT(80, 0), 'foot') < 1")) {
      assertThat(sql.error("SELECT id FROM shop FORCE INDEX (g) WHERE " + condition))
          .as(condition)
          .isPositive()
          .isEqualTo(sql.error("SELECT id FROM old WHERE " + condition));
    }
  }

  @Test
  void lockingSearchPreventsPhantomsAndLeavesDistantRowsFree() throws SQLException {
    createShops();
    try (SqlClient other = new SqlClient(server.port(), "root")) {
      sql.run("BEGIN");
      assertSearches("SELECT COUNT(*) FROM shop" + IN_BOX + " FOR UPDATE", "4");
      other.run("SET innodb_lock_wait_timeout = 1");
      assertThat(other.error("SELECT n FROM shop WHERE id = 1010 FOR SHARE NOWAIT"))
          .isEqualTo(LOCK_NOWAIT);
      assertThat(other.error("INSERT INTO shop VALUES (1, 0, POINT(10.5, 10.5))"))
          .isEqualTo(LOCK_WAIT_TIMEOUT);
      other.run(
          "INSERT INTO shop VALUES (1, 0, POINT(25.5, 25.5))",
          "UPDATE shop SET g = POINT(29, 3.5) WHERE ST_Distance(g, POINT(25, 5)) < 2",
          "DELETE FROM shop WHERE ST_Distance(g, POINT(3, 25)) < 2");
    }
  }

  @Test
  void searchesOfDistantAreasShareNoRecordLock() throws SQLException {
    createShops();
    String search = "SELECT COUNT(*) FROM shop WHERE ST_Distance(g, %s) < 1 FOR UPDATE NOWAIT";
    try (SqlClient other = new SqlClient(server.port(), "root")) {
      sql.run("ALTER TABLE shop MODIFY g GEOMETRY NOT NULL SRID 0", "BEGIN");
      assertSearches(search.formatted("POINT(20, 5)"), "1");
      assertThat(other.row(search.formatted("POINT(5, 20)"))).isEqualTo("1");
    }
  }

  @Test
  void pastReadsUseTheIndexOnlyIfItExistedAtTheirTime() throws SQLException {
    createShops();
    sql.run(
        "SET GLOBAL polarj_flashback_window = 3600",
        "DROP INDEX g ON shop",
        "SET @before = NOW(6)",
        "DELETE FROM shop WHERE id = 1010",
        "ALTER TABLE shop ADD SPATIAL KEY g (g), LOCK = NONE",
        "SET @after = NOW(6)",
        "UPDATE shop SET g = POINT(-1, -1)" + IN_BOX);
    assertScans("SELECT COUNT(*) FROM shop AS OF TIMESTAMP @before" + IN_BOX, "4");
    assertSearches("SELECT COUNT(*) FROM shop AS OF TIMESTAMP @after" + IN_BOX, "3");
    assertSearches("SELECT COUNT(*) FROM shop" + IN_BOX, "0");
  }

  @Test
  void indexOfAnEarlierLevelIsReportedAndUnusedUntilItIsRebuilt() throws SQLException {
    assertThat(sql.row("SHOW WARNINGS")).contains("SPATIAL index 'g' is empty");
    List<String> rebuilds =
        List.of(
            "ALTER TABLE %s FORCE",
            "OPTIMIZE TABLE %s", "ALTER TABLE %s DROP KEY g, ADD SPATIAL KEY (g)");
    for (int i = 0; i < rebuilds.size(); i++) {
      sql.run("CREATE TABLE t" + i + " LIKE old", "INSERT INTO t" + i + " SELECT * FROM old");
      sql.run(rebuilds.get(i).formatted("t" + i));
    }
    server.engine.raiseFormatLevel(FormatLevel.V0_5);
    for (int i = 0; i < rebuilds.size(); i++) {
      String table = "t" + i;
      String comment =
          "SELECT comment FROM information_schema.statistics WHERE index_name = 'g' AND table_name = '%s'"
              .formatted(table);
      sql.run(
          "ALTER TABLE " + table + " ADD extra INT, ADD KEY (n), ALTER INDEX g VISIBLE",
          "UPDATE " + table + " SET g = POINT(10, 10) WHERE id = 101");
      assertScans("SELECT COUNT(*) FROM " + table + " FORCE INDEX (g)" + IN_BOX, "5");
      assertThat(sql.row(comment)).isEqualTo("empty");
      assertThat(sql.rows("SHOW INDEX FROM " + table)).anyMatch(row -> row.contains("empty"));
      assertThat(sql.rows("CHECK TABLE " + table)).hasSize(2).first().asString().contains("FORCE");
      sql.run(rebuilds.get(i).formatted(table));
      assertSearches("SELECT COUNT(*) FROM " + table + IN_BOX, "5");
      assertThat(sql.row(comment)).isEmpty();
      assertThat(sql.row("CHECK TABLE " + table)).endsWith("OK");
    }
    assertThat(server.engine.diagnostics().check()).isEmpty();
  }

  @Test
  void indexFollowsTheSridOfItsColumn() throws SQLException {
    createShops();
    sql.run("ALTER TABLE shop MODIFY g POINT NOT NULL");
    assertScans("SELECT COUNT(*) FROM shop FORCE INDEX (g)" + IN_BOX, "4");
    sql.run("CREATE TABLE t (g POINT NOT NULL, SPATIAL KEY (g))");
    assertThat(sql.row("SHOW WARNINGS")).startsWith("Warning 3674");
    sql.run("ALTER TABLE shop MODIFY g POINT NOT NULL SRID 0");
    assertSearches("SELECT COUNT(*) FROM shop" + IN_BOX, "4");
  }
}
