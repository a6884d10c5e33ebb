package io.polarj.sql.exec;

import static io.polarj.sql.exec.Templates.each;
import static io.polarj.sql.exec.Templates.nest;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Queries on both sides of a constant that selects an algorithm cost alike. {@link JoinSearchTest}
 * has the constants of joins and batches, and {@link ReusedTablesTest} the limit for copies.
 */
@NullMarked
@Tag("slow")
final class PlannerThresholdsTest {
  private static final int FACTOR = 5;
  private static final int NEGLIGIBLE_ROWS = 500;
  private static final int NEGLIGIBLE_BYTES = 2 << 20;

  /** {@code visible}: whether EXPLAIN shows the change, which proves that the sizes pass it. */
  record Sweep(String constant, boolean visible, IntFunction<String> query, List<Integer> sizes) {
    @Override
    public String toString() {
      return constant;
    }
  }

  private static PrimaryEngine engine;
  private static SqlFixture db;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    db.runAll(
        "CREATE TABLE rider (id INT PRIMARY KEY, club INT, KEY (club))",
        "INSERT INTO rider VALUES " + each(600, "(#, # % 300)", ","),
        "CREATE TABLE hashed (id INT) PARTITION BY HASH (id) PARTITIONS 4",
        "INSERT INTO hashed SELECT id FROM rider");
    for (int rows : List.of(3000, 6000, 9000)) {
      db.runAll(
          """
          CREATE TABLE trip%d (id INT PRIMARY KEY, rider INT, kind INT, day INT, fare DOUBLE,
            KEY (rider), KEY (kind))\
          """
              .formatted(rows),
          """
          INSERT INTO trip%d SELECT i, 1 + i %% 600, i %% 2, i DIV 200, i %% 997
          FROM (SELECT (a.id - 1) * 600 + b.id i FROM rider a, rider b WHERE a.id <= %d) n\
          """
              .formatted(rows, rows / 600));
    }
    db.runAll(
        "CREATE TABLE grid (x INT, y INT, PRIMARY KEY (x, y))",
        "INSERT INTO grid SELECT a.id, b.id FROM rider a, rider b WHERE a.id <= 130 AND b.id <= 130",
        "CREATE TABLE place (at POINT NOT NULL SRID 0, SPATIAL KEY (at))",
        "INSERT INTO place SELECT POINT(x, y) FROM grid WHERE x <= 40",
        "ANALYZE TABLE rider, trip3000, trip6000, trip9000, grid, place");
  }

  @AfterAll
  static void stop() {
    engine.close();
  }

  static Stream<Sweep> sweeps() {
    return Stream.of(
        visible(
            "AggregatePlanner.MAX_SORTED_DISTINCT_ROWS",
            "DISTINCT day FROM trip6000 WHERE id < ? ORDER BY 1",
            200,
            400,
            800,
            1600),
        visible(
            "AggregatePlanner.MAX_LOOKUP_FACTOR",
            "SUM(fare) FROM trip6000 WHERE id < ? GROUP BY rider",
            2000,
            2700,
            3600,
            4800),
        visible(
            "AggregatePlanner.NEGLIGIBLE_COST", "SUM(fare) FROM trip? GROUP BY rider", 6000, 9000),
        visible(
            "MembershipPlanner.CHEAP_RUN",
            "id FROM rider WHERE club < 0 OR club IN (SELECT id FROM trip6000 WHERE id < ?)",
            15,
            25,
            40,
            60),
        visible(
            "MembershipPlanner.CHEAP_RUN of a scalar subquery",
            "(SELECT MAX(fare) FROM trip? WHERE rider = r.id) FROM rider r",
            3000,
            6000),
        visible(
            "MembershipPlanner.NARROW_RUN",
            "id FROM rider WHERE club < 0 OR club IN (SELECT rider FROM trip9000 WHERE rider < ? AND day > 0)",
            2,
            3,
            4,
            6),
        hidden(
            "MembershipPlanner.PROBE_BUDGET",
            "id FROM trip9000 WHERE id < ? AND (day < 0 OR id IN (SELECT id FROM trip6000 WHERE day > 0))",
            400,
            800,
            1600,
            3200,
            6400),
        hidden(
            "ScalarPlanner.FEW_RUNS",
            "(SELECT MAX(1 / day) FROM trip9000 WHERE rider = r.id AND rider < ?) FROM rider r",
            4,
            6,
            9,
            14),
        visible(
            "SemiJoins.MIN_OUTER_COST",
            "id FROM trip6000 t WHERE id < ? AND EXISTS (SELECT 1 FROM rider WHERE id = t.id AND club = 7)",
            100,
            150,
            225,
            400),
        visible(
            "AccessPaths.MAX_PREFERRED_LOOKUP_COST",
            "fare FROM trip9000 WHERE kind = 1 LIMIT ?",
            1000,
            1500,
            2250,
            3400),
        hidden(
            "AccessPaths.SHORT_SCAN_ROWS",
            "fare FROM trip6000 WHERE id < ? AND day > 5 AND day < 3",
            10,
            15,
            25),
        hidden(
            "AccessPaths.LOCKED_TABLE_SHARE",
            "fare FROM trip6000 WHERE rider < ? FOR UPDATE",
            400,
            500,
            600),
        hidden("LevelPruning.MIN_LISTED_VALUES", "id FROM hashed WHERE id BETWEEN 1 AND ?", 32, 33),
        hidden("RangeSize.MAX_DIVES", "day FROM trip6000 WHERE rider IN ({#})", 200, 205),
        hidden(
            "RowSample.MAX_NODES",
            "SUM(club) FROM trip6000 t JOIN rider r ON r.id = rider WHERE day IN ({9#}, 3)",
            250,
            260),
        hidden(
            "RangePlan.MAX_RANGES", "SUM(y) FROM grid WHERE x IN ({#}) AND y IN ({#})", 128, 129),
        generated(
            "RestrictionFinder.MAX_DEPTH",
            size ->
                "day FROM trip6000 WHERE " + nest(size, "id = # OR day >= 0 AND (@)", "rider = 7"),
            11,
            12,
            13,
            14,
            40),
        generated(
            "RestrictionFinder.MAX_DEPTH with negations",
            size ->
                "day FROM trip6000 WHERE "
                    + nest(size, "id = # OR NOT (day < 0 OR NOT (@))", "id < 9"),
            5,
            6,
            7,
            20),
        generated(
            "NestedPlan.MAX_VARIANTS",
            size ->
                "COUNT(*) FROM %s, (SELECT rider, MAX(day) FROM trip6000 GROUP BY rider) t WHERE %s"
                    .formatted(
                        each(size, "rider r#", ","),
                        each(size, "t.rider = r#.club + 0 AND r#.id IN (7, 8)", " AND ")),
            6,
            7,
            8),
        generated(
            "any number of ORs",
            size ->
                "day FROM trip6000 WHERE %s AND (id = 7 OR rider = 7)"
                    .formatted(each(size, "(id > -# OR rider > #)", " AND ")),
            1,
            8,
            20),
        generated(
            "any number of impossible branches",
            size ->
                "day FROM trip6000 WHERE day = 0 AND (id = 7 OR rider = 7 OR %s)"
                    .formatted(each(size, "day = #", " OR ")),
            30,
            60,
            120),
        generated(
            "any number of spatial conditions",
            size ->
                "COUNT(*) FROM place WHERE "
                    + each(size, "MBREquals(at, POINT(40, # + 129))", " OR "),
            1000,
            1001));
  }

  /** The size replaces {@code ?}, and repeats the text in braces. */
  private static IntFunction<String> template(String query) {
    return size ->
        Pattern.compile("\\{(.*?)}")
            .matcher(query.replace("?", "" + size))
            .replaceAll(item -> each(size, item.group(1), ","));
  }

  private static Sweep visible(String constant, String query, Integer... sizes) {
    return new Sweep(constant, true, template(query), List.of(sizes));
  }

  private static Sweep hidden(String constant, String query, Integer... sizes) {
    return generated(constant, template(query), sizes);
  }

  private static Sweep generated(String constant, IntFunction<String> query, Integer... sizes) {
    return new Sweep(constant, false, query, List.of(sizes));
  }

  @ParameterizedTest
  @MethodSource("sweeps")
  void costHasNoStep(Sweep sweep) {
    Set<String> plans = new HashSet<>();
    Work previous = null;
    for (int size : sweep.sizes) {
      // The alias gives each size a plan of its own.
      String query =
          "SELECT " + sweep.query.apply(size).replaceFirst(" FROM", " n" + size + " FROM");
      if (sweep.visible) {
        plans.add(db.query("EXPLAIN FORMAT=TREE " + query).replaceAll("[0-9.]+", ""));
      }
      db.run(query);
      Work work = Work.of(db, query);
      if (previous != null) {
        assertAlike(size, previous.rows(), work.rows(), NEGLIGIBLE_ROWS);
        assertAlike(size, previous.bytes(), work.bytes(), NEGLIGIBLE_BYTES);
      }
      previous = work;
    }
    if (sweep.visible) {
      assertThat(plans).hasSizeGreaterThan(1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 6, 7, 53})
  void anIndexOnASetServesNumbersWhateverItsSize(int members) {
    db.runAll(
        "CREATE TABLE flags (id INT PRIMARY KEY, s SET(%s), KEY (s))"
            .formatted(each(members, "'m#'", ",")),
        "INSERT INTO flags SELECT id, IF(id < 9, id - 1, 4) FROM rider",
        "INSERT INTO flags VALUES (0, NULL), (-1, (1 << %d) - 1)".formatted(members));
    String largest = "" + ((1L << members) - 1);
    for (String operator : List.of("=", "<", "<=", ">", ">=", "<>", "<=>")) {
      for (String value :
          List.of(
              "-1", "-0.5", "0", "2.5", "3", "3e0", "7", "NULL", largest, largest + ".5", "1e30")) {
        String query = "SELECT id FROM flags %s WHERE s %s %s ORDER BY id + 0";
        assertThat(db.query(query.formatted("FORCE INDEX (s)", operator, value)))
            .as("%s %s", operator, value)
            .isEqualTo(db.query(query.formatted("IGNORE INDEX (s)", operator, value)));
      }
    }
    assertThat(Work.of(db, "SELECT id FROM flags WHERE s = 3 OR s > 5").rows()).isLessThan(10);
    db.run("DROP TABLE flags");
  }

  private static void assertAlike(int size, long before, long after, long negligible) {
    assertThat(after)
        .as("size %d", size)
        .isBetween(before / FACTOR - negligible, before * FACTOR + negligible);
  }
}
