package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * With default settings, common shapes of reports read each table a bounded number of times, on
 * batches, and return the rows of a plainer query that is equivalent.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // The engine is started once for all tests.
@NullMarked
final class ReportShapesTest {
  private static final int SALES = 40_000;
  private static final String JOIN = " FROM sale s JOIN cal ON cal.id = s.day ";

  @AutoClose private static Engine engine;

  private final SqlFixture db = new SqlFixture(engine);

  @BeforeAll
  static void load(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    new SqlFixture(engine)
        .runAll(
            "CREATE TABLE n (i INT PRIMARY KEY) WITH RECURSIVE r (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM r WHERE i < 199) SELECT i FROM r",
            "CREATE TABLE sale (id INT PRIMARY KEY, day INT, cust INT, amount DECIMAL(7, 2))",
            "INSERT INTO sale SELECT i, 3000 + i * 7 % 1825, i * 13 % 1999, i * 31 % 10007 / 100 FROM (SELECT a.i * 200 + b.i i FROM n a, n b) x ORDER BY i",
            "CREATE TABLE cal (id INT PRIMARY KEY, yr INT, mon INT) SELECT id, 2015 + id DIV 365 yr, id % 365 DIV 31 mon FROM sale WHERE id < 7300",
            "CREATE TABLE cust (id INT PRIMARY KEY, region INT) SELECT id, id % 50 region FROM sale WHERE id < 2000",
            "ANALYZE TABLE sale, cal, cust");
  }

  /** J is the join of sales and days, and Y the sales of one year by customer. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          1; SELECT COUNT(*) FROM cust c WHERE (SELECT SUM(amount) FROM sale s WHERE s.cust = c.id) > 1000; SELECT COUNT(*) FROM (SELECT SUM(amount) t FROM sale GROUP BY cust) g WHERE t > 1000
          1; SELECT COUNT(*) FROM cust c WHERE (SELECT COUNT(*) FROM sale s WHERE s.cust = c.id) < 21; SELECT COUNT(*) FROM cust LEFT JOIN (SELECT cust, COUNT(*) t FROM sale GROUP BY cust) g ON cust = id WHERE COALESCE(t, 0) < 21
          1; SELECT id, (SELECT SUM(amount % 7) FROM sale s WHERE s.cust = c.id) FROM cust c; SELECT id, t FROM cust LEFT JOIN (SELECT cust, SUM(amount % 7) t FROM sale GROUP BY cust) g ON cust = id
          1; Y SELECT COUNT(*) FROM y a WHERE t > (SELECT 1.5 * AVG(t) FROM y b WHERE b.region = a.region); Y SELECT COUNT(*) FROM (SELECT t, AVG(t) OVER (PARTITION BY region) m FROM y) w WHERE t > 1.5 * m
          1; Y SELECT COUNT(*), SUM(c.t) FROM y a JOIN y b USING (cust) JOIN y c USING (cust); Y SELECT COUNT(*), SUM(t) FROM y
          1; SELECT yr, mon, SUM(amount), AVG(amount), COUNT(*) J GROUP BY yr, mon WITH ROLLUP; SELECT yr, mon, SUM(t), SUM(t) / SUM(n), SUM(n) FROM (SELECT yr, mon, SUM(amount) t, COUNT(*) n J GROUP BY 1, 2) g GROUP BY yr, mon WITH ROLLUP
          1; SELECT GROUP_CONCAT(s.id ORDER BY s.id) J WHERE yr = 2024 AND amount > 99.5; SELECT GROUP_CONCAT(id ORDER BY id) FROM sale WHERE day DIV 365 = 9 AND amount > 99.5
          1; SELECT STDDEV(amount), SUM(amount * 1e-1) J WHERE yr = 2024; SELECT STDDEV(amount), SUM(amount * 1e-1) FROM cal STRAIGHT_JOIN sale s ON cal.id = s.day WHERE yr = 2024
          1; SELECT MAX(t) FROM (SELECT SUM(amount) OVER (PARTITION BY cust) t FROM sale WHERE amount > 90) w; SELECT MAX(t) FROM (SELECT SUM(amount) t FROM sale WHERE amount > 90 GROUP BY cust) g
          1; SELECT s.id J WHERE yr = 2024 ORDER BY amount; SELECT id FROM sale WHERE day DIV 365 = 9
          1; WITH w AS (SELECT cust, RANK() OVER (ORDER BY SUM(amount), cust) r FROM sale GROUP BY cust) SELECT COUNT(*) FROM w a JOIN w b ON b.r = a.r + 1; SELECT COUNT(DISTINCT cust) - 1 FROM sale
          1; SELECT COUNT(*) FROM (SELECT 'a' k, cust J GROUP BY cust UNION ALL SELECT 'b', day J GROUP BY day) u WHERE k = 'b'; SELECT COUNT(DISTINCT day) FROM sale
          2; SELECT cust J WHERE yr = 2024 AND mon = 1 INTERSECT SELECT cust J WHERE yr = 2025; SELECT cust J GROUP BY cust HAVING MAX(yr = 2024 AND mon = 1) AND MAX(yr = 2025)
          1; SELECT SUM(amount) J WHERE yr = 2024 AND (amount > 99 OR cust IN (SELECT id FROM cust WHERE region = 3)); SELECT SUM(amount) J WHERE yr = 2024 AND (amount > 99 OR cust % 50 = 3)
          2; SELECT yr, SUM(amount) FROM (SELECT day, amount FROM sale UNION ALL SELECT day, -amount FROM sale WHERE id % 4 = 0) s JOIN cal ON cal.id = s.day GROUP BY yr; SELECT yr, SUM(amount) J WHERE s.id % 4 > 0 GROUP BY yr
          1; SELECT MAX(r) FROM (SELECT ROW_NUMBER() OVER (PARTITION BY cust ORDER BY amount) r J WHERE yr = 2024) w; SELECT COUNT(*) J WHERE yr = 2024 GROUP BY cust ORDER BY 1 DESC LIMIT 1
          """)
  void theFactTableIsReadOnBatches(int scans, String shape, String equivalent) {
    String query = expanded(shape);
    long before = examined();
    String[] rows = db.query(query).split(" ", -1);
    assertThat(examined() - before).as(query).isLessThan((scans + 1L) * SALES);
    assertThat(db.query("EXPLAIN FORMAT=TREE " + query))
        .contains("Column scan on sale")
        .doesNotContain("Table scan on sale");
    db.run("SET polarj_batch_execution = OFF");
    assertThat(rows).containsExactlyInAnyOrder(db.query(expanded(equivalent)).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          true; amount > 99 OR cust IN (SELECT id FROM cust WHERE region = 3)
          true; EXISTS (SELECT * FROM cust c WHERE c.id = s.cust AND region > amount) OR NOT EXISTS (SELECT * FROM cal, n WHERE cal.id = day AND i = mon AND i < 9)
          false; amount >= 0 OR cust IN (SELECT id FROM cust WHERE 1 / region > 0)
          false; amount >= 0 OR cust IN (SELECT id FROM cust WHERE region = '3 apples')
          """)
  void aSubqueryBelowOrIsJoinedUnlessItCanWarn(boolean joined, String condition) {
    String query = "SELECT SUM(amount) FROM sale s WHERE " + condition;
    String plan = db.query("EXPLAIN FORMAT=TREE " + query);
    assertThat(plan.contains("Hash mark join")).as(plan).isEqualTo(joined);
    String answer = db.query(query) + db.query("SHOW WARNINGS");
    db.run("SET polarj_batch_execution = OFF");
    assertThat(answer).isEqualTo(db.query(query) + db.query("SHOW WARNINGS"));
  }

  @Test
  void theStoredRowsOfALargeCteAreJoinedOnBatches() {
    String query =
        "WITH v AS (SELECT cust, day FROM sale GROUP BY 1, 2) SELECT COUNT(*), COUNT(b.day)"
            + " FROM v a LEFT JOIN v b ON b.cust = a.cust + 13 AND b.day = a.day + 7";
    assertThat(db.query("EXPLAIN FORMAT=TREE " + query))
        .containsSubsequence("Batch execution", "Left hash join", "Rows to batches", "Materialize");
    String answer = db.query(query);
    db.run("SET polarj_batch_execution = OFF");
    assertThat(answer).isEqualTo(db.query(query));
  }

  @Test
  void aCorrelatedAggregateIsComputedOnceOnRowsToo() {
    db.run("SET polarj_batch_execution = OFF");
    long before = examined();
    db.run("SELECT id, (SELECT SUM(amount) FROM sale s WHERE s.cust = c.id) FROM cust c");
    assertThat(examined() - before).isLessThan(4L * SALES);
  }

  /** Sale 5 belongs to customer 65, and sale 6 to customer 78. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          SUM(amount / (s.id - 5)); 60; 0
          SUM(amount / (s.id - 5)); 70; 1
          COUNT(DISTINCT 7 DIV (s.id - 5)) + AVG(day / (s.id - 6)) + COUNT(*); 80; 2
          MAX(IF(s.id = 6, ~0, 0) + 1); 70; 0
          """)
  void aRowThatWarnsOrFailsCausesNoScanPerOuterRow(String aggregate, int customers, int warnings) {
    long before = examined();
    String rows =
        db.query(
            "SELECT id, (SELECT %s FROM sale s WHERE s.cust = c.id) FROM cust c WHERE id < %d ORDER BY id"
                .formatted(aggregate, customers));
    assertThat(db.query("SELECT @@warning_count")).isEqualTo("" + warnings);
    assertThat(examined() - before).isLessThan(4L * SALES);
    assertThat(rows)
        .isEqualTo(
            db.query(
                "SELECT cust, %s FROM sale s WHERE cust < %d GROUP BY cust ORDER BY cust"
                    .formatted(aggregate, customers)));
  }

  @Test
  void theArmsOfASetOperationLoseTheirDuplicatesOnBatches() {
    assertThat(
            db.query(
                expanded(
                    "EXPLAIN FORMAT=TREE SELECT cust J WHERE yr = 2024 EXCEPT SELECT cust J WHERE yr = 2025")))
        .containsSubsequence(
            "EXCEPT", "Distinct", "Column scan on sale", "Distinct", "Column scan on sale");
  }

  /** The sales use a quarter of the calendar, and have 8,000 rows in each of their years. */
  @Test
  void aJoinWithPartOfACalendarIsEstimatedFromTheReferencedDays() {
    assertThat(estimatedJoinRows(2024)).isBetween(4000.0, 16_000.0);
    assertThat(estimatedJoinRows(2016)).isLessThan(500);
  }

  private double estimatedJoinRows(int year) {
    String plan =
        new SqlFixture(engine)
            .query(expanded("EXPLAIN FORMAT=TREE SELECT SUM(amount) J WHERE yr = " + year));
    return Double.parseDouble(plan.replaceFirst("(?s).*?join[^\\n]*?rows=([0-9.e+]+).*", "$1"));
  }

  @Test
  void aConditionOnAKeyPassesHaving() {
    long before = examined();
    assertThat(
            db.query(
                "SELECT t FROM (SELECT id, SUM(amount) t FROM sale GROUP BY id HAVING t > 1) g WHERE id = 7"))
        .isEqualTo("2.17");
    assertThat(examined() - before).isLessThan(1000);
  }

  private static String expanded(String query) {
    return query
        .replaceFirst(
            "^Y ",
            "WITH y AS (SELECT s.cust, region, SUM(amount) t J JOIN cust c ON c.id = s.cust WHERE yr = 2024 GROUP BY 1, 2) ")
        .replace(" J ", JOIN);
  }

  private long examined() {
    return Long.parseLong(
        db.query("SHOW SESSION STATUS LIKE 'Polarj_rows_examined'").split("\\|", 2)[1]);
  }
}
