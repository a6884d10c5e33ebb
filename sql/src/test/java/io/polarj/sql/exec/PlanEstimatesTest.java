package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the planner uses stored statistics, equal columns and the branches of an OR. */
class PlanEstimatesTest {
  @TempDir static Path directory;
  @AutoClose private static PrimaryEngine engine;
  private static SqlFixture db;

  @BeforeAll
  static void create() throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    db.runAll(
        "CREATE TABLE digit (n INT PRIMARY KEY)",
        "INSERT INTO digit VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9)",
        "CREATE TABLE item (id INT PRIMARY KEY, kind INT, twin INT, name VARCHAR(20), KEY (twin))",
        "INSERT INTO item SELECT a.n + 10 * b.n + 100 * c.n + 1000 * d.n, a.n, a.n + 10 * b.n,"
            + " CONCAT('name', c.n) FROM digit a, digit b, digit c, digit d WHERE d.n < 5",
        "CREATE TABLE small (id INT PRIMARY KEY, a INT, b INT, s VARCHAR(5), KEY (a, b), KEY (s))",
        "INSERT INTO small SELECT x.n * 10 + y.n, NULLIF(x.n, 3), NULLIF(y.n, 2),"
            + " NULLIF(CONCAT(IF(y.n % 2, 'k', 'K'), y.n), 'k5') FROM digit x, digit y WHERE x.n < 6");
    analyze("item");
    analyze("small");
  }

  private static void analyze(String table) {
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, true);
    engine.statistics().analyze(engine.openTable(transaction, "test", table));
    transaction.commit();
  }

  private static String plan(String query) {
    return db.query("EXPLAIN FORMAT=TREE " + query);
  }

  private static long estimate(String query) {
    return Long.parseLong(plan(query).replaceFirst("(?s).*?rows=(\\d+).*", "$1"));
  }

  @Test
  void sampleEstimatesRangesPatternsAndCorrelatedColumns() {
    assertThat(estimate("SELECT * FROM item WHERE kind >= 1")).isBetween(4200L, 4800L);
    assertThat(estimate("SELECT * FROM item WHERE name LIKE '%me%'")).isEqualTo(5000);
    assertThat(estimate("SELECT * FROM item WHERE kind = 3 AND twin % 10 = 3"))
        .isBetween(350L, 650L);
    assertThat(estimate("SELECT * FROM item WHERE name = 'absent'")).isLessThan(10);
  }

  @Test
  void distinctValuesEstimateAJoinWithoutAnIndex() {
    assertThat(estimate("SELECT * FROM item x JOIN item y ON x.name = y.name"))
        .isEqualTo(5000L * 500);
    assertThat(estimate("SELECT * FROM small JOIN item ON item.twin = small.id"))
        .isEqualTo(60L * 50);
  }

  @Test
  void testingTheSampleRaisesNoWarning() {
    assertThat(db.query("SELECT id FROM item WHERE id < 1 AND name = 0")).isEqualTo("0");
    assertThat(db.session.warnings().entries()).hasSize(1);
  }

  @Test
  void newStatisticsReplaceOnlyThePlansOfTheirTable() {
    PreparedPlan prepared = db.prepare("SELECT COUNT(*) FROM small WHERE b > ?");
    Runnable statements =
        () -> {
          db.execute(prepared, 1L);
          db.query("SELECT COUNT(*) FROM small WHERE a > 2");
          db.query("SELECT kind FROM item WHERE id = 7");
        };
    statements.run();
    long misses = db.sql.planCacheMisses();
    statements.run();
    assertThat(db.sql.planCacheMisses()).isEqualTo(misses);
    analyze("small");
    statements.run();
    statements.run();
    assertThat(db.sql.planCacheMisses()).isEqualTo(misses + 2);
  }

  @Test
  void joinKeyAndFiltersAreTakenOutOfAnOr() {
    assertThat(
            plan(
                "SELECT * FROM item x, item y WHERE (y.id = x.twin AND x.id = 1 AND y.kind = 0)"
                    + " OR (x.twin = y.id AND x.id = 2 AND y.kind = 1)"))
        .contains("Single-row index lookup on item", "Index range scan on item using PRIMARY")
        .doesNotContain("Table scan");
  }

  @Test
  void columnThatEveryBranchRestrictsSelectsAnIndexRange() {
    assertThat(plan("SELECT * FROM item WHERE (twin = 5 AND kind = 5) OR (twin = 5 AND name = '')"))
        .contains("Index lookup on item using twin");
    assertThat(plan("SELECT * FROM item WHERE (id < 9 AND kind = 5) OR (id < 9 AND name = '')"))
        .contains("Index range scan on item using PRIMARY");
    assertThat(plan("SELECT * FROM item WHERE (id, kind) IN ((1, 1), (2, 2))"))
        .contains("Index range scan on item using PRIMARY");
  }

  @Test
  void subqueryBecomesIndexLookupsOnlyIfItHasFewRows() {
    String few = "SELECT SUM(kind) FROM item WHERE id IN (SELECT b FROM small WHERE id < 5)";
    assertThat(plan(few)).contains("Index range scan on item using PRIMARY");
    assertThat(db.query(few)).isEqualTo("8");
    assertThat(plan("SELECT SUM(b) FROM small WHERE id IN (SELECT kind FROM item)"))
        .doesNotContain("lookup");
  }

  @Test
  void groupsFollowAnIndexOnlyIfThatOrderIsFree() {
    String ordered = "SELECT a, COUNT(DISTINCT b), SUM(id) FROM small GROUP BY a ORDER BY a";
    assertThat(plan(ordered)).contains("in index order").doesNotContain("Sort");
    assertThat(db.query(ordered)).isEqualTo("null|9|345 0|9|45 1|9|145 2|9|245 4|9|445 5|9|545");
    assertThat(db.query(ordered + " DESC LIMIT 1")).isEqualTo("5|9|545");
    assertThat(db.query("SELECT a, COUNT(*) FROM small WHERE a > 9 GROUP BY a")).isEmpty();
    assertThat(plan("SELECT twin, SUM(kind) FROM item GROUP BY twin"))
        .doesNotContain("in index order");
  }

  @Test
  void oneSortServesDistinctAndOrderOnlyForFewRows() {
    String few = "SELECT DISTINCT id % 3 AS x, id % 2 AS y FROM small ORDER BY y DESC, x";
    assertThat(plan(few)).contains("Distinct of sorted rows").containsOnlyOnce("Sort");
    assertThat(db.query(few)).isEqualTo("0|1 1|1 2|1 0|0 1|0 2|0");
    assertThat(db.query(few + " LIMIT 2, 2")).isEqualTo("2|1 0|0");
    assertThat(plan(few.replace("y DESC, x", "y"))).contains("Distinct on");
    assertThat(plan(few.replace("small", "item"))).contains("Distinct on");
  }

  @Test
  void volatileConditionStaysInEachBranch() {
    assertThat(
            Long.parseLong(
                db.query(
                    "SELECT COUNT(*) FROM item WHERE (RAND() < RAND() AND id >= 0)"
                        + " OR (RAND() < RAND() AND kind >= 0)")))
        .isBetween(3200L, 4300L);
  }

  /** IF hides a condition from the planner, which then evaluates it on the cross product. */
  @Test
  void randomDisjunctionsReturnTheRowsOfTheUnrewrittenCondition() {
    Random random = new Random(7);
    List<String> forms =
        List.of(
            "FROM small x, small y WHERE %s",
            "FROM small x LEFT JOIN small y ON %s",
            "FROM small x LEFT JOIN small y ON x.b = y.id WHERE %s",
            "FROM small x RIGHT JOIN small y ON %s",
            "FROM small x WHERE EXISTS (SELECT * FROM small y WHERE %s)",
            "FROM small x, small y, digit d WHERE x.b = d.n AND d.n = y.a AND %s");
    for (int i = 0; i < 240; i++) {
      String common = predicate(random);
      String condition =
          IntStream.range(0, 2 + random.nextInt(2))
              .mapToObj(_ -> branch(random, common))
              .collect(Collectors.joining(" OR ", "(", ")"));
      String query = "SELECT COUNT(*), SUM(x.id), SUM(x.b) " + forms.get(i % forms.size());
      assertThat(db.query(query.formatted(condition)))
          .as(query.formatted(condition))
          .isEqualTo(
              db.query(
                  query.replace("= d.n", "= d.n + 0").formatted("IF(" + condition + ", 1, 0)")));
    }
  }

  private static String branch(Random random, String common) {
    String shared =
        switch (random.nextInt(6)) {
          case 0 -> predicate(random);
          case 1, 2 -> common.replaceAll("\\d", Integer.toString(random.nextInt(7)));
          default -> common;
        };
    return random.nextInt(8) == 0
        ? shared
        : "%s AND (%s %s %s)"
            .formatted(shared, predicate(random), pick(random, "AND", "OR"), predicate(random));
  }

  private static String predicate(Random random) {
    String table = pick(random, "x.", "y.");
    String operator = pick(random, " = ", " = ", " < ", " >= ", " > ", " <> ", " <=> ");
    String digit = Integer.toString(random.nextInt(7));
    return switch (random.nextInt(5)) {
      case 0 -> "x." + pick(random, "id", "a", "b") + operator + "y." + pick(random, "id", "a");
      case 1 -> table + "s" + operator + "'k" + digit + "'";
      case 2 -> table + pick(random, "a", "s") + pick(random, " IS NULL", " IS NOT NULL");
      default ->
          table
              + pick(random, "id", "a", "b")
              + operator
              + pick(random, digit, digit, digit + ".5", "'" + digit + "'", "NULL");
    };
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
