package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A running query notices wrong estimates, and nothing but its cost shows that. */
@Tag("slow")
@NullMarked
final class AdaptiveJoinsTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int QUERIES = Integer.getInteger("polarj.rounds", 4);

  /** Half of s3 references the row of s1 with code 1, and the others one each. */
  private static final String POPULAR =
      " FROM s1 d JOIN s3 p ON p.r3 = d.id JOIN s3 t ON t.id = p.code JOIN s2 r ON r.id = t.r2 WHERE d.code = ";

  private static final String TOTALS = "SELECT SUM(t.r1), MAX(r.code)" + POPULAR;

  private static Engine engine;
  private static SqlFixture db;

  @BeforeAll
  static void load(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    SkewedJoins.load(db);
  }

  @AfterAll
  static void close() {
    engine.close();
  }

  @BeforeEach
  void emptyPlanCache() {
    db = new SqlFixture(engine);
    db.run("SET polarj_parallel_degree = 1");
  }

  /** The answer of a plan that neither adapts nor starts over. */
  private static String fixedAnswer(String query) {
    Work work = Work.of(db, query.replaceFirst("SELECT", "SELECT /*+ NO_REWRITES() */"));
    assertThat(work.restarts()).isZero();
    return work.answer();
  }

  @Test
  void skewedJoinCostsASmallMultipleOfTheBestHintedOrder() {
    SkewedJoins joins = new SkewedJoins(SEED);
    for (int i = 0; i < QUERIES; i++) {
      SkewedJoins.Query query = joins.next(List.of(5, 7, 9, 12, 17, 30).get(i % 6));
      String description = "seed " + SEED + ": " + query.text("");
      db.run("SET polarj_parallel_degree = 4");
      String parallel = db.query(query.text(""));
      emptyPlanCache();
      Work work = Work.of(db, query.text(""));
      assertThat(work.restarts()).as(description).isLessThan(4);
      Work best =
          query.hintedOrders().stream()
              .map(order -> Work.of(db, query.text(order)))
              .min(Comparator.comparingLong(Work::bytes))
              .orElseThrow();
      assertThat(List.of(work.answer(), parallel)).as(description).containsOnly(best.answer());
      long untilCheckpoint = (4L + query.tables().size()) * (3 << 20);
      assertThat(work.bytes()).as(description).isLessThan(3 * best.bytes() + untilCheckpoint);
    }
  }

  @Test
  void popularKeyMovesToBatchesAndOtherKeysPayNothing() {
    String expected = fixedAnswer(TOTALS + 1);
    for (int run = 0; run < CorrectedPlans.MAX_USES + 3; run++) {
      Work rare = Work.of(db, TOTALS + 2);
      assertThat(rare.rows()).isLessThan(10);
      assertThat(rare.restarts()).isZero();
      Work popular = Work.of(db, TOTALS + 1);
      assertThat(popular.answer()).isEqualTo(expected);
      assertThat(popular.restarts()).isEqualTo(run % (CorrectedPlans.MAX_USES + 1) == 0 ? 1 : 0);
      assertThat(popular.batchRuns()).isEqualTo(1);
      assertThat(popular.lookups()).isLessThan(8000);
    }
  }

  @Test
  void correctedPlanIsNotKeptForAnotherValueOfAVariable() {
    db.run("SET @code = 1");
    assertThat(Work.of(db, TOTALS + "@code").restarts()).isEqualTo(1);
    db.run("SET @code = 2");
    assertThat(Work.of(db, TOTALS + "@code").rows()).isLessThan(10);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          p.r3 IN (SELECT id FROM s1 WHERE code = 1)              | 16000
          EXISTS (SELECT 1 FROM s1 WHERE id = p.r3 AND code = 1)  | 16000
          p.grown = 0                                             | 28800
          """)
  void subqueryOrStaleFilterThatKeepsManyRowsIsNoticed(String condition, int lookupsOfFirstPlan) {
    String query =
        "SELECT SUM(t.r1), MAX(r.code) FROM s3 p JOIN s3 t ON t.id = p.code JOIN s2 r ON r.id = t.r2 WHERE "
            + condition;
    Work work = Work.of(db, query);
    assertThat(work.answer()).isEqualTo(fixedAnswer(query));
    assertThat(work.batchRuns()).isPositive();
    assertThat(work.lookups()).isLessThan(lookupsOfFirstPlan * 2 / 3);
  }

  @Test
  void preparedStatementAndSelectIntoStartOverToo() {
    String expected = fixedAnswer(TOTALS + 1);
    db.runAll("PREPARE totals FROM '" + TOTALS + "?'", "SET @code = 1");
    Work prepared = Work.of(db, "EXECUTE totals USING @code");
    assertThat(prepared.answer()).isEqualTo(expected);
    assertThat(prepared.restarts()).isEqualTo(1);
    assertThat(Work.of(db, TOTALS + "1 INTO @sum, @most").restarts()).isEqualTo(1);
    assertThat(db.query("SELECT @sum, @most")).isEqualTo(expected);
    assertThat(db.query("EXPLAIN ANALYZE " + TOTALS + 1)).contains("Batch execution");
  }

  @Test
  void rowsAndWarningsOfTheAbandonedRunAreDropped() {
    String query = "SELECT t.id, 1 / (t.id - t.id)" + POPULAR + "1 AND (t.id + r.code) % 400 = 2";
    Work work = Work.of(db, query);
    String warnings = db.query("SELECT @@warning_count");
    assertThat(work.restarts()).isEqualTo(1);
    assertThat(work.answer().split(" ", -1))
        .hasSize(Integer.parseInt(warnings))
        .hasSizeGreaterThan(10)
        .containsExactlyInAnyOrder(fixedAnswer(query).split(" ", -1));
  }

  @Test
  void queryDoesNotStartOverAfterTheClientHasRows() {
    String query = "SELECT t.id, REPEAT('x', 200), r.code" + POPULAR + 1;
    Work work = Work.of(db, query);
    assertThat(work.restarts()).isZero();
    assertThat(work.answer().split(" ", -1)).hasSize(8000).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {" AND (@seen := t.id) > 0", " AND RAND() < 2"})
  void queryWithEffectsRunsOnce(String end) {
    Work work = Work.of(db, TOTALS + 1 + end);
    assertThat(work.restarts()).isZero();
    assertThat(work.answer()).isEqualTo(fixedAnswer(TOTALS + 1));
  }

  @Test
  void hintsWinOverCounts() {
    String query =
        "SELECT /*+ JOIN_ORDER(d, p, t, r) NO_BNL() */ SUM(t.r1), MAX(r.code)" + POPULAR + 1;
    Work work = Work.of(db, query);
    assertThat(work.restarts()).isZero();
    assertThat(work.lookups()).isGreaterThan(16_000);
  }

  @Test
  void secondRunReadsTheSnapshotOfTheFirst() {
    String expected = fixedAnswer(TOTALS + 1);
    SqlFixture writer = new SqlFixture(engine);
    db.runAll("BEGIN", "SELECT COUNT(*) FROM s0");
    writer.run("UPDATE s3 SET r1 = r1 + 1 WHERE id = 1");
    Work work = Work.of(db, TOTALS + 1);
    db.run("COMMIT");
    String changed = db.query(TOTALS + 1);
    writer.run("UPDATE s3 SET r1 = r1 - 1 WHERE id = 1");
    assertThat(work.restarts()).isEqualTo(1);
    assertThat(work.answer()).isEqualTo(expected).isNotEqualTo(changed);
  }

  /** The hints leave no better plan, so the first one continues after the planner has run. */
  @Test
  void planningAgainKeepsTheSnapshotUnderReadCommitted() {
    String query =
        "SELECT /*+ JOIN_ORDER(d, p, t, r) NO_BNL() */ SUM(t.r1), MAX(r.code)" + POPULAR + 1;
    db.runAll("SET TRANSACTION ISOLATION LEVEL READ COMMITTED", "BEGIN");
    String answer = db.query(query);
    db.run("COMMIT");
    assertThat(answer).isEqualTo(fixedAnswer(TOTALS + 1));
  }

  /** The order is fixed and the query stays on rows, so only the join itself can adapt. */
  @ParameterizedTest
  @CsvSource({"grown, 14400", "shrunk, 3"})
  void joinChangesItsMethod(String stale, int matches) {
    String table = stale.equals("grown") ? "s1 b ON b.id = a.r1" : "s3 b ON b.id = a.r3";
    String query =
        "SELECT STRAIGHT_JOIN a.id, REPEAT('x', 200), b.r0 FROM s3 a JOIN %s WHERE a.%s = 0"
            .formatted(table, stale);
    Work work = Work.of(db, query);
    assertThat(work.answer()).isEqualTo(fixedAnswer(query));
    assertThat(work.answer().split(" ", -1)).hasSize(matches);
    assertThat(work.lookups()).isLessThan(2000);
    assertThat(work.rows()).isLessThan(16_000 + 3000);
  }

  @Test
  void batchesGiveWayToLookupsIfAFilterKeepsFewRows() {
    String query =
        "SELECT SUM(b.r1 + c.r0) FROM s1 a JOIN s3 b ON b.code = a.id JOIN s3 c ON c.code = b.r3"
            + " JOIN s3 d ON d.code = c.r3 WHERE a.shrunk = 0";
    Work work = Work.of(db, query);
    assertThat(work.answer()).isEqualTo(fixedAnswer(query));
    assertThat(work.rows()).isLessThan(16_000);
  }
}
