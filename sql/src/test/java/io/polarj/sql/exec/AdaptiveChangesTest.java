package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements that change or lock rows notice wrong estimates, and have each effect once. */
@Tag("slow")
@NullMarked
final class AdaptiveChangesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int QUERIES = Integer.getInteger("polarj.rounds", 1);

  /**
   * The row with code 1 seems to have one match, and has 2,000. Each of them then reads half of s1
   * for three rows. The first match already gives a result row, and few others do.
   */
  private static final SkewedJoins.Query SLOW =
      new SkewedJoins.Query(
          List.of("s1 a1", "s2 a0", "s1 a2"),
          List.of(
              "a1.code = 1",
              "a0.r3 = a1.id",
              "a2.r1 = a0.r1",
              "a2.shrunk = 0",
              "(a0.id + a2.id) % 100 = 2"),
          new int[3],
          List.of());

  /** A fifth of the rows that the first plan of {@link #SLOW} reads. */
  private static final int FEW_ROWS = 100_000;

  private static final String JOIN = " FROM {tables} WHERE {where}";
  private static final String INSERT =
      "INSERT INTO copy (n) SELECT {hints} a0.id + {last}.id" + JOIN;

  private static Engine engine;
  private static SqlFixture db;

  private record Outcome(Work work, String effects) {}

  @BeforeAll
  static void load(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    SkewedJoins.load(db);
    db.run("CREATE TABLE marks (id INT PRIMARY KEY, n INT) SELECT id, 0 n FROM s2");
  }

  @AfterAll
  static void close() {
    engine.close();
  }

  @AfterEach
  void resetSession() {
    db.runAll("ROLLBACK", "SET transaction_isolation = DEFAULT, sql_safe_updates = DEFAULT");
  }

  static List<String> statements() {
    return List.of(
        INSERT,
        "REPLACE INTO marks SELECT {hints} a0.id, 1" + JOIN,
        "INSERT INTO marks SELECT {hints} a0.id, 1" + JOIN + " ON DUPLICATE KEY UPDATE n = n + 1",
        "INSERT INTO copy (n) VALUES ((SELECT {hints} COUNT(*)" + JOIN + "))",
        "UPDATE {hints} {tables} SET a0.y = a0.y + 100 WHERE {where}",
        "DELETE {hints} a0" + JOIN,
        "UPDATE marks SET n = n + 1 WHERE id IN (SELECT {hints} a0.id" + JOIN + ")",
        "UPDATE marks SET n = (SELECT {hints} COUNT(*)" + JOIN + ") WHERE id < 9",
        "DELETE FROM marks WHERE id + 0 > (SELECT {hints} COUNT(*)" + JOIN + ")",
        "SELECT {hints} COUNT(*), SUM(a0.id)" + JOIN + " FOR UPDATE");
  }

  /** Runs the statement after the preparations, and rolls it back. */
  private static Outcome run(String statement, String... preparations) {
    db.runAll(
        "DROP TABLE IF EXISTS copy",
        "CREATE TABLE copy (id INT AUTO_INCREMENT PRIMARY KEY, n INT)");
    db.runAll(preparations);
    db.runAll("SET @calls = 0", "BEGIN");
    Work work = Work.of(db, statement);
    String effects =
        db.query(
            """
            SELECT ROW_COUNT(), @@warning_count, @calls,
              (SELECT CONCAT_WS(' ', MIN(id), MAX(id), SUM(n)) FROM copy),
              (SELECT SUM(id * (n + 1)) FROM marks), (SELECT SUM(id * (y + 1)) FROM s2),
              (SELECT SUM(id * (y + 1)) FROM s3)\
            """);
    db.run("ROLLBACK");
    return new Outcome(work, work.answer() + "; " + effects);
  }

  /** Asserts that the statement has the effects of a good plan that cannot start over. */
  private static Work assertSameEffects(String template, String... preparations) {
    Outcome fixed = run(SLOW.text(template, "JOIN_ORDER(a2, a0, a1) NO_BNL()"), preparations);
    Outcome adaptive = run(SLOW.text(template, ""), preparations);
    assertThat(fixed.work.restarts()).isZero();
    assertThat(adaptive.effects).isEqualTo(fixed.effects);
    return adaptive.work;
  }

  private static void assertStartsOver(Work work) {
    assertThat(work.restarts()).isPositive();
    assertThat(work.rows()).isLessThan(FEW_ROWS);
  }

  @ParameterizedTest
  @MethodSource("statements")
  void slowPlanIsGivenUp(String template) {
    assertStartsOver(assertSameEffects(template));
  }

  @ParameterizedTest
  @MethodSource("statements")
  void generatedJoinReadsASmallMultipleOfTheBestHintedOrder(String form) {
    SkewedJoins joins = new SkewedJoins(SEED + form.hashCode());
    String template = form.replace("{where}", "{where} AND a0.id % 15 = 1");
    for (int i = 0; i < QUERIES; i++) {
      boolean locksSource = (SEED + form.length() + i) % 2 == 0;
      db.run("SET transaction_isolation = " + (locksSource ? "DEFAULT" : "'READ-COMMITTED'"));
      SkewedJoins.Query query = joins.next(5 + i % 8);
      String description = "seed " + SEED + ": " + query.text(template, "");
      Outcome own = run(query.text(template, ""));
      long best = Long.MAX_VALUE;
      for (String order : query.hintedOrders()) {
        Outcome hinted = run(query.text(template, order));
        assertThat(own.effects).as(description).isEqualTo(hinted.effects);
        best = Math.min(best, hinted.work.rows());
      }
      assertThat(own.work.rows()).as(description).isLessThan(3 * best + 100_000);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "TEMPORARY"})
  void createTableStartsOver(String kind) {
    String template = "CREATE %s TABLE made SELECT {hints} a0.id".formatted(kind) + JOIN;
    assertStartsOver(Work.of(db, SLOW.text(template, "")));
    assertThat(db.query("SELECT COUNT(*), SUM(id) FROM made"))
        .isEqualTo(db.query(SLOW.text("SELECT COUNT(*), SUM(a0.id)" + JOIN, "")));
    db.run("DROP TABLE made");
  }

  @Test
  void triggerFiresOnceForEachRow() {
    assertStartsOver(
        assertSameEffects(
            INSERT, "CREATE TRIGGER t BEFORE INSERT ON copy FOR EACH ROW SET @calls = @calls + 1"));
  }

  @Test
  void expressionOfAStoredProgramStartsOver() {
    String count = "(SELECT COUNT(*)" + JOIN + ")";
    db.run(
        SLOW.text(
            "CREATE PROCEDURE p() BEGIN DECLARE n INT DEFAULT " + count + "; SET @n = n; END", ""));
    assertStartsOver(Work.of(db, "CALL p()"));
    assertThat(db.query("SELECT @n")).isEqualTo(db.query(SLOW.text("SELECT " + count, "")));
  }

  @Test
  void repeatedStatementBeginsWithTheCorrectedPlan() {
    String update = SLOW.text("UPDATE {tables} SET a0.z = a0.z + 100 WHERE {where}", "");
    db.run("BEGIN");
    Work first = Work.of(db, update);
    Work second = Work.of(db, update);
    assertStartsOver(first);
    assertThat(second.restarts()).isZero();
    assertThat(second.rows()).isLessThan(first.rows());
    assertThat(db.query("SELECT DISTINCT z DIV 100 FROM s2 ORDER BY 1")).isEqualTo("0 2");
  }

  /** Deleting the first row sets the parent of the second to NULL, which then does not match. */
  @Test
  void scanSeesTheCascadesOfEarlierRows() {
    db.runAll(
        "CREATE TABLE tree (id INT PRIMARY KEY, up INT, FOREIGN KEY (up) REFERENCES tree (id) ON DELETE SET NULL)",
        "INSERT INTO tree VALUES (1, NULL), (2, 1), (3, 2)",
        "DELETE FROM tree WHERE up + 0 > 0 AND id + 0 < (SELECT COUNT(*) FROM s0 a JOIN s0 b ON b.id = a.r0)");
    assertThat(db.query("SELECT id FROM tree ORDER BY id")).isEqualTo("1 3");
  }

  @Test
  void warningsOfTheAbandonedRunAreDropped() {
    assertStartsOver(
        assertSameEffects("INSERT IGNORE INTO copy (n) SELECT {hints} 1 / (a0.id - a0.id)" + JOIN));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO copy (n) SELECT {hints} @calls" + JOIN,
        "UPDATE {hints} {tables} SET a0.y = 0 * (@calls := @calls + 1) WHERE {where}",
        "SELECT {hints} COUNT(*)" + JOIN + " FOR UPDATE SKIP LOCKED"
      })
  void statementThatWouldShowASecondRunHasNone(String template) {
    Work work =
        assertSameEffects(
            template,
            "CREATE TRIGGER t BEFORE INSERT ON copy FOR EACH ROW SET @calls = @calls + 1");
    assertThat(work.restarts()).isZero();
  }

  @Test
  void rowsOfBothRunsStayLocked() {
    db.run("BEGIN");
    assertStartsOver(Work.of(db, SLOW.text("SELECT a0.id" + JOIN + " FOR UPDATE", "")));
    SqlFixture other = new SqlFixture(engine);
    for (int id : new int[] {1, 3901}) {
      assertThatThrownBy(() -> other.run("SELECT 1 FROM s2 WHERE id = " + id + " FOR SHARE NOWAIT"))
          .hasMessageContaining("NOWAIT");
    }
  }

  /** The order is fixed, so only the join itself can adapt. */
  @ParameterizedTest
  @ValueSource(strings = {"READ-COMMITTED", "REPEATABLE-READ"})
  void joinChangesItsMethodUnlessThatLocksMoreRows(String isolation) {
    db.run("SET transaction_isolation = '" + isolation + "'");
    Work work =
        run("INSERT INTO copy (n) SELECT STRAIGHT_JOIN b.r0 FROM s3 a JOIN s1 b ON b.id = a.r1"
                + " WHERE a.grown = 0")
            .work;
    assertThat(work.lookups() < 2000).isEqualTo(isolation.equals("READ-COMMITTED"));
  }
}
