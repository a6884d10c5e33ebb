package io.polarj.sql.exec;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The size of a join or of a statement has no point beyond which its plan is much worse. */
@Tag("slow")
@NullMarked
final class JoinSearchTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int TRIPS = 30_000;

  private static Engine engine;
  private static SqlFixture db;

  @BeforeAll
  static void load(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    db.runAll(
        "SET cte_max_recursion_depth = 100000, polarj_parallel_degree = 1",
        "CREATE TABLE rider (id INT PRIMARY KEY, club INT, KEY (club))",
        "CREATE TABLE tariff (id INT PRIMARY KEY)",
        "CREATE TABLE dock (id INT PRIMARY KEY, name VARCHAR(9), zone INT, KEY (zone))",
        """
        CREATE TABLE trip (id INT PRIMARY KEY, rider INT, tariff INT, dock INT, day INT,
          fare DECIMAL(6, 2), KEY (rider))\
        """,
        """
        INSERT INTO trip WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
        SELECT i, 1 + i %% 3000, i %% 3, 1 + i %% 130, i DIV 10, i %% 997 / 10 FROM n\
        """
            .formatted(TRIPS),
        "INSERT INTO rider SELECT id, id % 600 FROM trip WHERE id <= 3000",
        "INSERT INTO tariff VALUES (0), (1), (2)",
        "INSERT INTO dock SELECT id, CONCAT('d', id % 7), id % 50 FROM trip WHERE id <= 200",
        "ANALYZE TABLE rider, tariff, dock, trip");
  }

  @AfterAll
  static void close() {
    engine.close();
  }

  @AfterEach
  void chooseBatchesByCost() {
    db.run("SET polarj_batch_execution = DEFAULT");
  }

  /** The text for each number from 1, which replaces {@code @}. {@code ^} is the number before. */
  private static String each(int count, String text) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> text.replace("@", "" + i).replace("^", "" + (i - 1)))
        .collect(joining(" "));
  }

  private static String docks(int count, String kind) {
    return each(count, kind + " JOIN dock d@ ON d@.id = t.dock + @");
  }

  private static String plan(String query) {
    return db.query("EXPLAIN FORMAT=TREE " + query);
  }

  private static void assertReadsLike(String query, String equivalent) {
    Work work = Work.of(db, query);
    Work usual = Work.of(db, equivalent);
    assertThat(work.answer()).as("seed %d: %s", SEED, query).isEqualTo(usual.answer());
    assertThat(work.rows()).as("seed %d: %s", SEED, query).isLessThanOrEqualTo(2 * usual.rows());
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 8, 9, 10, 16, 17, 30, 61})
  void joinStartsAtItsSelectiveTable(int tables) {
    String rest =
        "SUM(fare) FROM rider r JOIN trip t ON t.rider = r.id JOIN tariff f ON f.id = t.tariff "
            + docks(tables - 3, "")
            + " WHERE r.club = 7";
    assertReadsLike("SELECT " + rest, "SELECT STRAIGHT_JOIN " + rest);
  }

  /**
   * Each branch multiplies the rows by 4 or by 10. Only the second kind leads to a filter, so a
   * greedy search would take all of the first kind before it.
   */
  @ParameterizedTest
  @ValueSource(ints = {3, 7, 12, 25, 50})
  void joinTakesAFanOutThatLeadsToAFilterFirst(int others) {
    List<String> tables = new ArrayList<>(List.of("rider r"));
    List<String> conditions = new ArrayList<>(List.of("r.club = 7"));
    for (int i = 0; i < 3; i++) {
      tables.addAll(List.of("trip t" + i, "dock e" + i));
      conditions.add(
          "t%d.rider = r.id AND e%1$d.id = t%1$d.dock AND e%1$d.id %% 13 = 7".formatted(i));
    }
    for (int i = 0; i < others; i++) {
      tables.add("dock d" + i);
      conditions.add(i < 3 ? "d%d.zone = r.id %% 50".formatted(i) : "d%d.id = d2.id".formatted(i));
    }
    String where = " WHERE " + String.join(" AND ", conditions);
    String written = "SELECT STRAIGHT_JOIN COUNT(*) FROM " + String.join(", ", tables) + where;
    Collections.shuffle(tables, new Random(SEED));
    assertReadsLike("SELECT COUNT(*) FROM " + String.join(", ", tables) + where, written);
  }

  @ParameterizedTest
  @ValueSource(ints = {15, 16, 60})
  void reportRunsOnBatchesWithAnyNumberOfTables(int docks) {
    Work work = Work.of(db, "SELECT COUNT(*) FROM trip t " + docks(docks, ""));
    assertThat(work.answer()).isEqualTo("" + TRIPS);
    assertThat(work.batchRuns()).isEqualTo(1);
    assertThat(work.lookups()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6, 20})
  void optionalViewIsComputedOnlyForItsOuterRows(int docks) {
    String rest =
        "JOIN (SELECT t.rider, t.fare FROM trip t %s) v ON v.rider = r.id WHERE r.id = 7"
            .formatted(docks(docks, ""));
    assertReadsLike(
        "SELECT SUM(fare) FROM rider r LEFT " + rest, "SELECT SUM(fare) FROM rider r " + rest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT rider, SUM(fare) fare FROM trip t JOIN dock d ON d.id = t.dock GROUP BY rider",
        "SELECT rider, SUM(fare) OVER (PARTITION BY rider ORDER BY id) fare FROM trip",
        "SELECT rider, fare FROM trip WHERE tariff = 1 UNION ALL SELECT rider, -fare FROM trip",
        "SELECT t.rider, d.zone fare FROM trip t LEFT JOIN (dock d LEFT JOIN"
            + " (dock e JOIN tariff f ON f.id = e.zone) ON e.id = d.zone) ON d.id = t.dock"
      })
  void viewWithOtherOperatorsIsLookedUp(String view) {
    String rest =
        "SUM(fare) FROM rider r LEFT JOIN (" + view + ") v ON v.rider = r.id WHERE club = 7";
    Work work = Work.of(db, "SELECT " + rest);
    assertThat(work.answer()).isEqualTo(db.query("SELECT /*+ NO_REWRITES() */ " + rest));
    assertThat(work.rows()).isLessThan(300);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT rider, SUM(fare) fare FROM trip GROUP BY rider",
        "SELECT rider, SUM(fare) OVER (PARTITION BY rider ORDER BY id) fare FROM trip"
      })
  void viewThatIsUsedTwiceIsLookedUp(String view) {
    String query =
        "WITH v AS ("
            + view
            + ") SELECT %s SUM(a.fare), SUM(b.fare) FROM rider r LEFT JOIN v a ON a.rider = r.id"
            + " LEFT JOIN v b ON b.rider = r.id + 1 WHERE club = 7";
    Work work = Work.of(db, query.formatted(""));
    assertThat(work.answer()).isEqualTo(db.query(query.formatted("/*+ NO_REWRITES() */")));
    assertThat(work.rows()).isLessThan(3000);
  }

  @Test
  void lastPartsOfALongReportRunOnBatches() {
    String part =
        """
        SELECT @, zone, COUNT(*) FROM dock JOIN (SELECT dock FROM trip WHERE fare > @ INTERSECT
          SELECT dock FROM trip WHERE tariff = 1 AND fare < @ + 50) used ON used.dock = dock.id
        GROUP BY zone UNION ALL\
        """;
    assertThat(plan(each(40, part) + " SELECT 0, 0, 0"))
        .contains("Column scan on trip")
        .doesNotContain("Table scan on trip");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT (SELECT AVG(fare) FROM trip WHERE tariff = 1 GROUP BY tariff)",
        "SELECT (SELECT AVG(fare) FROM trip WHERE day = 9 GROUP BY day)",
        "SELECT AVG(fare) FROM trip WHERE tariff = 1 GROUP BY tariff LIMIT 1",
        "SELECT (SELECT id FROM trip WHERE day = 9 AND fare = 9.5)"
      })
  void partThatReturnsTooFewRowsToStopEarlyRunsOnBatches(String query) {
    Work work = Work.of(db, query);
    assertThat(work.batchRuns()).isEqualTo(1);
    db.run("SET polarj_batch_execution = OFF");
    assertThat(work.answer()).isEqualTo(db.query(query));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          trip t | t.fare DESC, t.id LIMIT 20
          trip t | t.fare DESC, t.id LIMIT 7 OFFSET 30
          trip t | t.fare - t.day, t.id LIMIT 20
          trip t JOIN tariff f ON f.id = t.tariff | f.id, t.fare, t.id LIMIT 20
          """)
  void sortedPageJoinsOnlyItsOwnRows(String core, String page) {
    String rest =
        "%s CONCAT(m.zone, '!'), t.id FROM %s %s LEFT JOIN dock m ON m.zone = t.dock WHERE t.day > 5 ORDER BY %s"
            .formatted(each(3, "d@.name,"), core, docks(3, "LEFT"), page);
    String expected = db.query("SELECT /*+ NO_REWRITES() */ " + rest);
    for (String mode : List.of("OFF", "ON")) {
      db.run("SET polarj_batch_execution = " + mode);
      assertThat(plan("SELECT " + rest)).containsSubsequence("left join", "Sort, limit");
      Work work = Work.of(db, "SELECT " + rest);
      assertThat(work.answer()).isEqualTo(expected);
      assertThat(work.lookups()).isLessThan(400);
    }
  }

  /**
   * Contrary to its estimate, the second filter rejects the first page, whose last key has ties.
   */
  @ParameterizedTest
  @CsvSource({"TRUE, 1", "u.fare + t.fare < 197, 2"})
  void sortedPageOfInnerJoinsSortsItsFirstTable(String filter, long scans) {
    String rest =
        "t.fare, u.id FROM trip t JOIN trip u ON u.id = t.id JOIN rider r ON r.id = u.rider WHERE %s ORDER BY t.fare DESC, t.day, t.id LIMIT 9"
            .formatted(filter);
    db.run("SET polarj_batch_execution = OFF");
    assertThat(plan("SELECT " + rest)).contains("Sort further rows on demand");
    Work work = Work.of(db, "SELECT " + rest);
    assertThat(work.answer()).isEqualTo(db.query("SELECT /*+ NO_REWRITES() */ " + rest));
    assertThat(work.rows()).isBetween(scans * TRIPS, scans * TRIPS + 2000);
  }

  /** Each sweep passes a constant that selects an algorithm, and the cost has no step there. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Batch execution | SUM(fare) FROM trip WHERE id < ?
          Batch execution | SUM(club) FROM trip t JOIN rider r ON r.id = t.rider WHERE t.id < ?
          hash join | STRAIGHT_JOIN SUM(club) FROM trip t JOIN rider r ON r.id = t.rider WHERE t.id < ?
          first input's keys | SUM(u.fare) FROM trip t LEFT JOIN trip u ON u.day = t.id WHERE t.id < ?
          on demand | club FROM trip t JOIN trip u USING (id) JOIN rider r ON r.id = u.rider ORDER BY t.fare LIMIT ?
          """)
  void costsAreAlikeOnBothSidesOfAChoice(String operator, String rest) {
    Set<Boolean> sides = new HashSet<>();
    long previous = 0;
    for (int size = 100; size < TRIPS; size = size * 3 / 2) {
      // The alias gives each size a plan of its own.
      String query =
          "SELECT " + rest.replace("?", "" + size).replace(" FROM", " n" + size + " FROM");
      sides.add(plan(query).contains(operator));
      db.run(query);
      long bytes = Work.of(db, query).bytes();
      if (previous > 0) {
        assertThat(bytes).as(query).isBetween(previous / 4 - (1 << 20), previous * 4 + (1 << 20));
      }
      previous = bytes;
    }
    assertThat(sides).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WHERE d.id IS NULL ORDER BY t.fare, t.id",
        "WHERE COALESCE(d.zone, t.day) = 9 ORDER BY t.fare, t.id",
        "ORDER BY t.fare, d.id DESC, t.id"
      })
  void pageThatDependsOnTheOptionalTableIsSelectedLast(String end) {
    String rest = "t.id, d.id FROM trip t LEFT JOIN dock d ON d.zone = t.dock " + end + " LIMIT 9";
    assertThat(db.query("SELECT " + rest))
        .isEqualTo(db.query("SELECT /*+ NO_REWRITES() */ " + rest));
  }

  /** Doubling the size of a cubic cost multiplies it by 8. */
  @ParameterizedTest
  @CsvSource({
    "chain, 30",
    "star, 30",
    "clique, 30",
    "outer joins, 12",
    "unequal outer joins, 10",
    "windows, 8",
    "unions, 8",
    "pages, 8"
  })
  void planningGrowsPolynomially(String shape, int size) {
    long small = Work.of(db, "EXPLAIN " + statement(shape, size)).steps();
    long large = Work.of(db, "EXPLAIN " + statement(shape, 2 * size)).steps();
    assertThat(large).isBetween(small / 2, 8 * small);
  }

  private static String statement(String shape, int size) {
    String joins = "SELECT COUNT(*) FROM trip t0 ";
    return switch (shape) {
      case "chain" -> joins + each(size, "JOIN trip t@ ON t@.id = t^.rider");
      case "star" -> joins + each(size, "JOIN trip t@ ON t@.id = t0.rider + @");
      case "clique" -> joins + each(size, "JOIN trip t@ ON t@.id = t^.id");
      case "outer joins" ->
          nested(size, "SELECT a.id, v.day FROM trip a LEFT JOIN (%s) v ON v.id = a.rider");
      case "unequal outer joins" ->
          nested(
              size,
              "SELECT v.id + a.day id, a.day FROM trip a LEFT JOIN (%s) v ON v.id + 0 = a.rider OR v.day IS NULL");
      case "windows" ->
          nested(
              size,
              "SELECT a.id, SUM(v.day) OVER (ORDER BY a.id) day FROM trip a JOIN (%s) v ON v.id = a.rider");
      case "unions" ->
          nested(
              size,
              "SELECT a.id, v.day FROM trip a JOIN (%s) v ON v.id = a.rider UNION SELECT id, day FROM trip");
      case "pages" ->
          nested(
              size,
              "SELECT v.id, v.day FROM (%s) v LEFT JOIN trip a ON a.rider = v.id ORDER BY v.day LIMIT 25000");
      default -> throw new IllegalArgumentException(shape);
    };
  }

  private static String nested(int levels, String level) {
    return levels == 0
        ? "SELECT id, day FROM trip"
        : level.replace("%s", nested(levels - 1, level));
  }
}
