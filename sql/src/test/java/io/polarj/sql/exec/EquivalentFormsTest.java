package io.polarj.sql.exec;

import static io.polarj.sql.exec.Templates.each;
import static io.polarj.sql.exec.Templates.nest;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A query reads about as many rows as its best equivalent form, and is planned in polynomial time.
 */
@NullMarked
@Tag("slow")
final class EquivalentFormsTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int TRIPS = 6000;
  private static final int RIDERS = 600;
  private static final String BY_DAY = "SELECT day, SUM(fare) fares FROM trip GROUP BY day";
  private static final String BY_RIDER = "SELECT rider, SUM(fare) fares FROM trip GROUP BY rider";

  private static PrimaryEngine engine;
  private static SqlFixture db;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    db.runAll(
        "CREATE TABLE rider (id INT PRIMARY KEY, club INT, KEY (club))",
        "INSERT INTO rider VALUES " + each(RIDERS, "(#, # % 300)", ","),
        """
        CREATE TABLE trip (id INT PRIMARY KEY, rider INT, bike VARCHAR(9), day INT,
          fare DECIMAL(6, 2), KEY (rider), KEY (bike), KEY ((UPPER(bike))))\
        """,
        """
        INSERT INTO trip SELECT i, 1 + i % 600, CONCAT('b', i % 499), i DIV 200, i % 997 / 10
        FROM (SELECT (a.id - 1) * 600 + b.id i FROM rider a, rider b WHERE a.id <= 10) n\
        """,
        "ANALYZE TABLE rider, trip",
        "CREATE VIEW daily_view AS " + BY_DAY);
  }

  @AfterAll
  static void stop() {
    engine.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BY_DAY + " ORDER BY fares DESC, day LIMIT 10",
        BY_DAY + " WITH ROLLUP",
        BY_DAY + " UNION ALL SELECT 0, 1",
        BY_DAY + " UNION SELECT 0, 1",
        "SELECT club, fares FROM (" + BY_DAY + ") d JOIN rider ON id = day",
        "SELECT fare fares FROM trip ORDER BY fare DESC LIMIT 10",
        "SELECT RANK() OVER (ORDER BY fare) fares FROM trip",
        "SELECT * FROM daily_view"
      })
  void costlyRowsAreComputedOnceForAllReferences(String query) {
    String uses = each(6, "(SELECT fares FROM c ORDER BY fares LIMIT #, 1)", ",");
    assertThat(rowsRead("WITH c AS (" + query + ") SELECT " + uses)).isLessThan(2 * TRIPS);
    db.run("CREATE OR REPLACE VIEW c AS " + query);
    assertThat(rowsRead("SELECT " + uses)).isLessThan(2 * TRIPS);
  }

  @Test
  void referenceComputesItsOwnGroupsOnlyIfThatIsCheaper() {
    String with = "WITH d AS (" + BY_DAY + "), r AS (" + BY_RIDER + ") SELECT ";
    assertThat(rowsRead(with + each(6, "(SELECT fares FROM r WHERE rider = #)", ",")))
        .isLessThan(100);
    String sorted = "(SELECT fares FROM r WHERE rider < 4 ORDER BY fares DESC LIMIT #, 1)";
    assertThat(rowsRead(with + each(2, sorted, ","))).isLessThan(100);
    assertThat(rowsRead(with + each(6, "(SELECT MAX(fares) FROM r WHERE rider > #)", ",")))
        .isLessThan(2 * TRIPS);
    assertThat(rowsRead(with + each(6, "(SELECT fares FROM d WHERE day = #)", ",")))
        .isLessThan(2 * TRIPS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT day, (SELECT fares FROM @ b WHERE b.day = a.day - 1) FROM @ a",
        "SELECT day, (SELECT SUM(fares) FROM @ b WHERE b.day <= a.day) FROM @ a",
        "SELECT day FROM @ a WHERE EXISTS (SELECT 1 FROM @ b WHERE b.day < a.day AND b.fares > a.fares)",
        "SELECT * FROM @ a, LATERAL (SELECT fares f FROM @ b WHERE b.day < a.day ORDER BY day DESC LIMIT 1) p",
        "SELECT (SELECT fares FROM @ b WHERE b.day = id) FROM rider WHERE id < 20",
        "SELECT (SELECT MAX(fares) FROM @ b JOIN rider r ON r.id = day WHERE club = o.id) FROM rider o WHERE id < 20"
      })
  void correlatedReferenceDoesNotScanForEachOuterRow(String query) {
    for (String table : List.of("daily", "daily_view")) {
      assertThat(rowsRead("WITH daily AS (" + BY_DAY + ") " + query.replace("@", table)))
          .as(table)
          .isLessThan(3 * TRIPS);
    }
  }

  @Test
  void correlatedReferenceUsesAnIndexUntilAllGroupsAreCheaper() {
    String with = "WITH r AS (" + BY_RIDER + ") ";
    String query = with + "SELECT (SELECT fares FROM r WHERE rider = t.id % 600) FROM trip t";
    assertThat(rowsRead(query + " WHERE id < 4")).isLessThan(50);
    assertThat(rowsRead(query, false)).isLessThan(4 * TRIPS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(SELECT bike, @ FROM trip) t WHERE bike = 'b77' AND n = 1",
        "(SELECT bike, @ FROM trip) t WHERE bike LIKE 'b177%'",
        "(SELECT bike, @ FROM trip) t WHERE (bike = 'b7' AND n = 1) OR (bike = 'b8' AND n = 2)",
        "(SELECT bike, @, SUM(fare + 1) OVER (PARTITION BY day, bike) s FROM trip) t WHERE bike = 'b7'",
        "(SELECT bike, @ FROM trip GROUP BY bike, id) t WHERE bike = 'b7'",
        "(SELECT bike, @ FROM (TABLE trip UNION ALL TABLE trip) u) t WHERE bike = 'b7'",
        "(SELECT bike, @, (SELECT club FROM rider WHERE id = rider) c FROM trip) t WHERE bike = 'b7' AND c > 0",
        "(SELECT UPPER(bike) b, RANK() OVER (PARTITION BY UPPER(bike) ORDER BY id) n FROM trip) t WHERE b = 'B7'",
        "(SELECT bike, COUNT(*) n FROM trip GROUP BY bike) t WHERE (bike = 'b7' AND n > 1) OR (bike = 'b8' AND n > 2)"
      })
  void conditionOnAPartitionReachesTheIndex(String rows) {
    String window = "ROW_NUMBER() OVER (PARTITION BY bike ORDER BY id DESC) n";
    assertThat(rowsRead("SELECT * FROM " + rows.replace("@", window))).isLessThan(50);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 7, 8, 9, 20})
  void selectiveSubQueryDrivesAfterAnyNumberOfOthers(int others) {
    for (String test :
        List.of(
            "EXISTS (SELECT 1 FROM rider r WHERE r.id = t.rider AND club @)",
            "rider IN (SELECT id FROM rider WHERE club @)")) {
      String query =
          "SELECT id FROM trip t WHERE "
              + each(others, test.replace("@", "< 300 + #"), " AND ")
              + " AND "
              + test.replace("@", "= 7");
      assertThat(rowsRead(query)).as(query).isLessThan(50 + 10 * others);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 8})
  void selectiveSubQueryDrivesFromAnyDepth(int depth) {
    String inner = "SELECT 1 FROM rider r WHERE r.id = t" + depth + ".rider AND club = 7";
    String nested = nest(depth, "SELECT 1 FROM trip t# WHERE t#.id = t^.id AND EXISTS (@)", inner);
    assertThat(rowsRead("SELECT id FROM trip t0 WHERE EXISTS (" + nested + ")"))
        .isLessThan(50L * (depth + 1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT rider FROM trip WHERE rider IN (@)",
        "SELECT rider + 1 FROM trip WHERE rider IN (@)",
        "SELECT rider FROM trip JOIN rider r ON r.id = rider WHERE rider IN (@)",
        "SELECT rider FROM trip WHERE rider IN (@) GROUP BY rider, day",
        "SELECT rider FROM trip WHERE rider IN (@) UNION ALL SELECT 9",
        "SELECT id FROM trip WHERE id IN (@)"
      })
  void uncorrelatedSubQueriesReadAlikeAtEachDepth(String level) {
    for (int depth : List.of(2, 3, 4, 8)) {
      String nested = nest(depth, level, "SELECT id FROM rider WHERE club = 7");
      assertThat(rowsRead("SELECT id FROM trip WHERE rider IN (" + nested + ")"))
          .as("depth %d", depth)
          .isLessThan(50L * (depth + 1));
    }
  }

  /** The sizes lie on both sides of the limit for copies of an expression. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT v FROM @ WHERE id = 7",
        "SELECT v FROM @ ORDER BY k LIMIT 1",
        "SELECT v FROM @ JOIN trip t ON t.rider = d.id WHERE t.id = 7",
        "SELECT v + v FROM @ WHERE id = 7",
        "SELECT v + v FROM @ ORDER BY k LIMIT 1",
        "SELECT w FROM (SELECT id, v + v w FROM @) e WHERE id = 7",
        "SELECT w FROM (SELECT id, v + v w FROM @) e JOIN trip t ON t.rider = e.id WHERE t.id = 7"
      })
  void storedFunctionInAnExpressionOfAnySizeRunsOnlyForTheResult(String query) {
    db.run(
        """
        CREATE FUNCTION IF NOT EXISTS club_of(r INT) RETURNS INT READS SQL DATA
        RETURN (SELECT club FROM rider WHERE id = r)\
        """);
    for (int size : List.of(990, 1010)) {
      String item = "GREATEST(club_of(id), " + each(size, "#", ",") + ")";
      assertThat(
              rowsRead(
                  query.replace("@", "(SELECT id, -id k, " + item + " v FROM rider) d"), false))
          .as("size %d", size)
          .isLessThan(10 + (query.contains("ORDER BY") ? RIDERS : 0));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 63, 64, 65, 200})
  void commonFactorOfAnOrIsFoundAtAnyPosition(int position) {
    String branch = "(" + each(position, "r.club + t.day <> -#@", " AND ") + " AND r.id = t.id)";
    String query =
        "SELECT t.id FROM trip t, rider r WHERE r.club = 7 AND (%s OR %s)"
            .formatted(branch.replace("@", "1"), branch.replace("@", "2"));
    assertThat(rowsRead(query, false)).isLessThan(10);
  }

  /** Only the first keys of a long ORDER BY can make later ones redundant. */
  @Test
  void longSortKeysCostAlikeWithAUniqueKeyAtAnyPosition() {
    String query = "SELECT id FROM trip ORDER BY %s, id, fare";
    long early = bytes(query.formatted(each(31, "day + #", ",")));
    assertThat(bytes(query.formatted(each(33, "day + #", ",")))).isLessThan(2 * early);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SUM(CASE WHEN bike = 'b#' THEN fare END)",
        "SUM(IF(day = #, fare, 0))",
        "SUM(IF(day = #, fare * 1.5, fare))",
        "SUM(IF(day BETWEEN # AND 20, 1, 0))",
        "SUM(IFNULL(IF(day = #, fare, NULL), 0))"
      })
  void conditionalAggregateNeedsFewPassesOverABatch(String aggregate) {
    IntFunction<String> pivot =
        count -> "SELECT " + each(count, aggregate, ",") + " FROM trip GROUP BY id % 2";
    String byRows = db.query(pivot.apply(12));
    db.run("SET polarj_batch_execution = FORCED");
    try {
      assertThat(db.query(pivot.apply(12))).isEqualTo(byRows);
      db.run(pivot.apply(2));
      long perRow = (bytes(pivot.apply(12)) - bytes(pivot.apply(2))) / 10 / TRIPS;
      assertThat(perRow).isLessThan(48);
    } finally {
      db.run("SET polarj_batch_execution = DEFAULT");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT rider, SUM(fares) fares FROM @ JOIN rider r ON r.id = rider GROUP BY rider",
        "SELECT rider + rider rider, fares FROM @ JOIN rider r ON r.id = rider",
        "SELECT rider, SUM(fares) OVER (PARTITION BY rider) fares FROM @ JOIN rider r ON r.id = rider",
        "SELECT rider, fares FROM @ JOIN rider r ON r.id = rider ORDER BY fares LIMIT 9000",
        "SELECT r.id rider, fares FROM rider r LEFT JOIN @ ON r.id = rider",
        "SELECT rider, fares FROM @ UNION SELECT rider, fare FROM trip",
        "SELECT rider, fare fares FROM trip WHERE rider IN (SELECT rider FROM @)",
        "SELECT id rider, (SELECT MAX(fares) FROM @ WHERE rider = r.id) fares FROM rider r GROUP BY id"
      })
  void planningOfStackedViewsIsPolynomial(String level) {
    db.run("CREATE OR REPLACE VIEW c0 AS " + BY_RIDER);
    for (int i = 1; i <= 12; i++) {
      db.run("CREATE OR REPLACE VIEW c" + i + " AS " + level.replace("@", "c" + (i - 1)));
    }
    assertAtMostCubic(depth -> "SELECT SUM(fares) FROM c" + depth + " WHERE rider > 5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT rider FROM trip t# WHERE rider > # AND rider IN (@)",
        "SELECT rider FROM trip t# WHERE day = t^.day OR rider NOT IN (@)",
        "SELECT rider FROM trip t# WHERE t#.day = t^.day AND EXISTS (@)",
        "SELECT rider FROM trip t# WHERE t#.day = t0.day AND rider IN (@)",
        "SELECT rider FROM trip t# WHERE t#.day = t^.day AND RAND() < 2 AND rider IN (@)",
        "SELECT MAX(rider) FROM trip t# WHERE t#.day = t^.day AND rider > (@)",
        "SELECT rider FROM trip t# JOIN rider r ON r.id = rider WHERE day = t^.day AND club IN (@)",
        "SELECT rider FROM trip t# WHERE rider IN (@) UNION SELECT id FROM rider",
        "SELECT MAX(rider) FROM (SELECT rider FROM trip WHERE rider IN (@) ORDER BY fare LIMIT 999) t#"
      })
  void planningOfNestedSubQueriesIsPolynomial(String level) {
    assertAtMostCubic(
        depth -> "SELECT id FROM trip t0 WHERE rider IN (" + nest(depth, level, "SELECT 7") + ")");
  }

  private static void assertAtMostCubic(IntFunction<String> query) {
    try {
      for (String mode : List.of("ON", "FORCED")) {
        db.run("SET polarj_batch_execution = " + mode);
        db.run("EXPLAIN " + query.apply(2)); // Loads the classes.
        long small = bytes("EXPLAIN " + query.apply(6));
        assertThat(bytes("EXPLAIN " + query.apply(12))).as(mode).isLessThan(8 * small);
      }
    } finally {
      db.run("SET polarj_batch_execution = DEFAULT");
    }
  }

  private static long bytes(String statement) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    db.run(statement);
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }

  private static long rowsRead(String query) {
    return rowsRead(query, true);
  }

  /** With {@code compare}, the answer must be that of the plan without rewrites. */
  private static long rowsRead(String query, boolean compare) {
    long before = rowsExamined();
    List<List<Object>> rows = db.run(query).rows;
    long read = rowsExamined() - before;
    assertThat(rows).isNotEmpty();
    if (compare) {
      assertThat(db.run(query.replaceFirst("SELECT", "SELECT /*+ NO_REWRITES() */")).rows)
          .containsExactlyInAnyOrderElementsOf(rows);
    }
    return read;
  }

  private static long rowsExamined() {
    return Long.parseLong(
        db.run("SHOW SESSION STATUS LIKE 'Polarj_rows_examined'")
            .rows
            .getFirst()
            .get(1)
            .toString());
  }
}
