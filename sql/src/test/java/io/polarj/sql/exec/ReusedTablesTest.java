package io.polarj.sql.exec;

import static io.polarj.sql.exec.Templates.each;
import static io.polarj.sql.exec.Templates.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.StatementLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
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

/** Views and common table expressions that refer to their predecessor several times. */
@NullMarked
@Tag("slow")
final class ReusedTablesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int ROWS = 2000;

  /** A few thousand for each level of a chain. */
  private static final long MAX_STEPS = 80_000;

  private static final String BASE = "SELECT id, v FROM item";
  private static final String JOIN = "SELECT a.id, a.v + b.v v FROM @ a JOIN @ b ON a.id = b.id";
  private static final String UNION = "TABLE @ UNION ALL TABLE @";

  private static PrimaryEngine engine;
  private static SqlFixture db;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    db.runAll(
        "CREATE TABLE item (id INT PRIMARY KEY, v INT)",
        "INSERT INTO item VALUES " + each(ROWS, "(#, #)", ","),
        "ANALYZE TABLE item",
        "CREATE FUNCTION same(x INT) RETURNS INT DETERMINISTIC RETURN x",
        "CREATE FUNCTION counted() RETURNS INT NO SQL RETURN @calls := @calls + 1");
  }

  @AfterAll
  static void stop() {
    engine.close();
  }

  @AfterEach
  void chooseBatchesByCost() {
    db.run("SET polarj_batch_execution = DEFAULT");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        JOIN,
        UNION,
        "SELECT * FROM @ WHERE id <> # UNION ALL SELECT * FROM @ WHERE id <> -#",
        "SELECT id + 1 id, v FROM @ WHERE v > # UNION ALL SELECT id * 2, v FROM @ WHERE v > -#",
        JOIN + " WHERE a.v > # AND b.v > -#",
        "SELECT a.id, SUM(b.v) v FROM @ a JOIN @ b USING (id) GROUP BY a.id",
        "SELECT id, v FROM @ WHERE v > (SELECT AVG(v) FROM @)",
        "SELECT id, v + RAND() v FROM @ WHERE id IN (SELECT id FROM @)",
        "SELECT id, same(v) v FROM @ a WHERE EXISTS (SELECT 1 FROM @ b WHERE b.id = a.id + #)",
        "SELECT a.id, counted() v FROM @ a JOIN @ b USING (id)",
        "SELECT a.id, b.v FROM @ a, LATERAL (SELECT v FROM @ x WHERE x.id = a.id) b"
      })
  void planningOfCommonTablesIsPolynomial(String level) {
    assertPolynomial(
        depth -> with(BASE, level, depth) + "SELECT SUM(v) FROM c" + depth + " WHERE id < 9");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DEFINER | v | SELECT id, SUM(v) v FROM (TABLE @ UNION ALL TABLE @) u GROUP BY id
          DEFINER | v | SELECT id, (SELECT v FROM @ b WHERE b.id = a.id) + v v FROM @ a
          INVOKER | v | SELECT a.id, a.v + b.v v FROM @ a JOIN @ b USING (id)
          DEFINER | same(v) | SELECT a.id, a.v + b.v v FROM @ a JOIN @ b USING (id)
          INVOKER | v | SELECT id, same(SUM(v)) v FROM (TABLE @ UNION ALL TABLE @) u GROUP BY id
          """)
  void planningOfViewsIsPolynomial(String security, String value, String level) {
    createViews(security, "SELECT id, " + value + " v FROM item WHERE id < 3", level, 16);
    assertThat(db.query("SELECT SUM(v) FROM c16")).isEqualTo("" + (3 << 16));
    assertPolynomial(depth -> "SELECT SUM(v) FROM c" + depth);
  }

  @Test
  void longChainIsComputedOnce() {
    String query = with(BASE + " WHERE id < 3", JOIN, 40) + "SELECT SUM(v) FROM c40";
    Work work = Work.of(db, query);
    assertThat(work.answer()).isEqualTo("" + (3L << 40));
    assertThat(work.rows()).isLessThan(1000);
    assertThat(db.query("EXPLAIN ANALYZE " + query)).contains("materialized common table");
    assertThat(db.query("EXPLAIN FORMAT=TREE " + query)).contains("on item");
  }

  /** Each query reads the rows 7 and 8. The sizes lie on both sides of the limit for copies. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT (SELECT SUM(v) FROM @ WHERE id = 7) + (SELECT SUM(v) FROM @ WHERE id = 8)",
        "SELECT (SELECT SUM(v) FROM @ WHERE id = i.id) + (SELECT SUM(v) FROM @ WHERE id = i.id + 1) FROM item i WHERE id = 7",
        "SELECT SUM(v) FROM (SELECT x.v FROM item i JOIN @ x ON x.id = i.v WHERE i.id = 7 UNION ALL SELECT x.v FROM item i LEFT JOIN @ x ON x.id = i.v WHERE i.id = 8) u",
        "SELECT (SELECT SUM(v) FROM @ WHERE id = 7) * 15 DIV 7 FROM item WHERE id = 8 AND v IN (SELECT id FROM @)"
      })
  void keyReachesTheIndexThroughAnyNumberOfCopies(String query) {
    for (int copies : List.of(StatementLimits.MAX_COPIES, StatementLimits.MAX_COPIES + 1)) {
      String all = each(copies, "TABLE @", " UNION ALL ");
      assertReadsKeys(with(BASE, all, 1) + query.replace("@", "c1"), copies);
    }
    for (int depth : List.of(4, 5, 12)) {
      assertReadsKeys(with(BASE, JOIN, depth) + query.replace("@", "c" + depth), 1 << depth);
    }
    String different = "SELECT * FROM @ WHERE v > -# UNION ALL SELECT * FROM @ WHERE v <> -#";
    createViews("INVOKER", BASE, different, 9);
    for (int depth : List.of(4, 5, 9)) {
      assertReadsKeys(query.replace("@", "c" + depth), 1 << depth);
    }
  }

  private static void assertReadsKeys(String query, int copies) {
    Work work = Work.of(db, query);
    assertThat(work.answer()).as(query).isEqualTo("" + 15 * copies);
    assertThat(work.rows()).as(query).isLessThan(ROWS);
  }

  @Test
  void generatedChainsAnswerAsWithoutRewrites() {
    List<String> levels =
        List.of(
            JOIN + " WHERE a.v % 50 <> ?",
            "SELECT a.id, b.v FROM @ a LEFT JOIN @ b ON b.id = a.id + ? AND b.v > ?",
            "SELECT a.id, b.v FROM @ a JOIN @ b ON b.id <=> a.v % 90",
            "SELECT * FROM @ WHERE id < ? UNION ALL SELECT id + 100, v FROM @ WHERE id > 60",
            "SELECT id, v + ? v FROM @ WHERE id % 2 UNION SELECT * FROM @ WHERE id % 2 = 0",
            "SELECT a.id, MAX(b.v) v FROM @ a JOIN @ b ON b.id IN (a.id, ?) GROUP BY a.id",
            "SELECT id, (SELECT MIN(v) FROM @ b WHERE b.id = a.id - ?) v FROM @ a",
            "SELECT * FROM @ WHERE id + 1 NOT IN (SELECT id FROM @ WHERE v < ?)",
            "SELECT a.id, b.v FROM @ a JOIN (TABLE @ ORDER BY id, v LIMIT 90) b USING (id)");
    List<String> queries =
        List.of(
            "a.v, b.v FROM @ a, @ b WHERE a.id = ? AND b.id < ?",
            "a.v, b.v FROM item i LEFT JOIN @ a ON a.id = i.v JOIN @ b ON b.id = i.id + 1 WHERE i.id < ?",
            "(SELECT SUM(v) FROM @ WHERE id = i.id AND v > ?), v IN (SELECT v FROM @) FROM item i WHERE id < ?");
    Random random = new Random(SEED);
    for (int round = 0; round < (Boolean.getBoolean("polarj.campaign") ? 60 : 6); round++) {
      StringBuilder with = new StringBuilder("WITH c0 AS (" + BASE + " WHERE id < 120)");
      for (int i = 1; i <= 7; i++) {
        String level = levels.get(random.nextInt(levels.size())).replace("@", "c^");
        with.append(numbered(", c# AS (" + level + ")", i));
      }
      String query =
          Pattern.compile("\\?")
              .matcher(
                  with + " SELECT HINT " + queries.get(round % queries.size()).replace("@", "c7"))
              .replaceAll(_ -> "" + (2 + random.nextInt(12)));
      assertThat(db.run(query.replace("HINT", "")).rows)
          .as("seed %d: %s", SEED, query)
          .containsExactlyInAnyOrderElementsOf(
              db.run(query.replace("HINT", "/*+ NO_REWRITES() */")).rows);
    }
  }

  @Test
  void lookupsGiveWayToComputingAllRows() {
    String query =
        with(BASE, JOIN, 8)
            + "SELECT SUM((SELECT v FROM c8 WHERE id = i.id) - (SELECT v FROM c8 WHERE id = i.id - 1)) FROM item i WHERE id > 1";
    Work work = Work.of(db, query);
    assertThat(work.answer()).isEqualTo("" + 256 * (ROWS - 1));
    assertThat(work.rows()).isLessThan(4 * 32 * ROWS);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 8})
  void referencesToACommonTableSeeTheSameVolatileValues(int depth) {
    String level = "SELECT a.id, a.v FROM @ a JOIN @ b ON a.id = b.id AND a.v = b.v WHERE b.id < 9";
    db.run("SET @calls = 0");
    String with = with("SELECT id, counted() v FROM item WHERE id < 4", level, depth);
    String join = "SELECT COUNT(*) FROM c1 JOIN c%d USING (v) JOIN c2 USING (v)".formatted(depth);
    assertThat(db.query(with + join)).isEqualTo("3");
    assertThat(db.query("SELECT @calls")).isEqualTo("3");
  }

  @Test
  void volatileViewRunsForEachReferenceUpToALimit() {
    createViews("DEFINER", "SELECT 1 id, counted() v", UNION, 7);
    db.run("SET @calls = 0");
    assertThat(db.query("SELECT COUNT(DISTINCT v) FROM c7")).isEqualTo("128");
    assertRefused(() -> createViews("DEFINER", "SELECT 1 id, counted() v", UNION, 13));
  }

  @Test
  void correlatedCommonTablesAreCopiedUpToALimit() {
    IntFunction<String> query =
        depth ->
            "SELECT (%s SELECT SUM(v) FROM c%d) FROM item i WHERE id IN (1, 2)"
                .formatted(with(BASE + " WHERE id = i.id", UNION, depth), depth);
    assertThat(db.query(query.apply(7))).isEqualTo("128 256");
    assertRefused(() -> db.run(query.apply(30)));
  }

  /** An INVOKER view runs as the definer of the view that contains it. */
  @Test
  void invokerViewsAreSharedOnlyWithinOneAccount() {
    db.runAll("CREATE USER other", "GRANT SELECT ON test.* TO other");
    createViews("INVOKER", "SELECT DISTINCT CURRENT_USER() v FROM item", UNION, 7);
    for (String view : List.of("c0", "c7")) {
      db.run("CREATE OR REPLACE DEFINER = other VIEW of_other AS TABLE " + view);
      assertThat(db.query("TABLE %s UNION TABLE of_other UNION TABLE %s".formatted(view, view)))
          .isEqualTo(db.query("SELECT CURRENT_USER()") + " other@%");
    }
  }

  private static void assertRefused(Runnable statement) {
    assertThatThrownBy(statement::run)
        .isInstanceOfSatisfying(SqlException.class, e -> assertThat(e.code()).isEqualTo(3170))
        .hasMessageContaining(StatementLimits.MAX_UNSHARED_COPIES + " copies");
  }

  /** Both depths lie beyond the limit for copies. The longer chain has 256 times as many paths. */
  private static void assertPolynomial(IntFunction<String> query) {
    for (String mode : List.of("ON", "FORCED")) {
      db.run("SET polarj_batch_execution = " + mode);
      Work small = Work.of(db, "EXPLAIN " + query.apply(8));
      Work large = Work.of(db, "EXPLAIN " + query.apply(16));
      assertThat(large.steps()).as(mode).isLessThan(Math.min(8 * small.steps(), MAX_STEPS));
      assertThat(large.bytes()).as(mode).isLessThan(8 * small.bytes());
    }
  }

  private static String with(String first, String level, int depth) {
    return "WITH c0 AS (%s), %s "
        .formatted(first, each(depth, "c# AS (" + level.replace("@", "c^") + ")", ","));
  }

  private static void createViews(String security, String first, String level, int depth) {
    String create = "CREATE OR REPLACE SQL SECURITY " + security + " VIEW c# AS ";
    for (int i = 0; i <= depth; i++) {
      db.run(numbered(create + (i == 0 ? first : level.replace("@", "c^")), i));
    }
  }
}
