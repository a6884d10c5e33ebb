package io.polarj.sql.greedy;

import static io.polarj.sql.greedy.MeteredSession.MAX_DELAY;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.greedy.MeteredSession.Ending;
import io.polarj.sql.greedy.MeteredSession.Outcome;
import io.polarj.sql.operator.PlanNode;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every physical operator on many rows and on long values. No query may ignore KILL or
 * max_execution_time for long. The test fails for an operator that none of its queries runs.
 */
@NullMarked
@Tag("heavy")
final class GreedyOperatorsTest implements CountingJvm.Scenario {
  private static final boolean CAMPAIGN = Boolean.getBoolean("polarj.campaign");
  private static final Duration LIMIT = Duration.ofMillis(CAMPAIGN ? 1500 : 40);

  /** Each reads the table {@code #}. The values of {@code s} differ only at their end. */
  private static final List<String> QUERIES =
      """
      SELECT s, k + 1 FROM # WHERE s <> 'a' AND CONNECTION_ID() > 0 LIMIT 1, 1000000
      SELECT s FROM # ORDER BY s
      SELECT MAX(s) FROM # HAVING NOW() > 0
      SELECT s FROM # ORDER BY s DESC LIMIT 1000
      SELECT DISTINCT s FROM # LIMIT 10
      SELECT g, s, COUNT(*) FROM # WHERE g < 16 GROUP BY g, s ORDER BY g LIMIT 10
      SELECT s, COUNT(*) FROM # GROUP BY s HAVING COUNT(*) > 0
      SELECT COUNT(DISTINCT s), SUM(k + LENGTH(s)) FROM # WHERE 1 < 2
      SELECT GROUP_CONCAT(DISTINCT s ORDER BY s), JSON_OBJECTAGG(id, s), MAX(s) FROM #
      SELECT g, MAX(s) FROM # FORCE INDEX (g) GROUP BY g
      SELECT a.id, COUNT(*) FROM # a STRAIGHT_JOIN # b ON b.g = a.g GROUP BY a.id LIMIT 10
      SELECT s, g, COUNT(*) FROM # GROUP BY s, g WITH ROLLUP
      SELECT g, MIN(k) FROM # GROUP BY g
      SELECT MIN(k) FROM # WHERE g = 1 AND CRC32(k) < 0
      SELECT (SELECT MAX(k) FROM # WHERE g = a.g) FROM # a
      SELECT a.id FROM # a JOIN # b USING (id) JOIN # c USING (id) WHERE c.k + b.k < a.g ORDER BY a.s LIMIT 1
      SELECT COUNT(*) FROM # a JOIN # b ON a.s = b.s
      SELECT COUNT(*) FROM # a LEFT JOIN # b ON a.s < b.s
      SELECT COUNT(*) FROM # a JOIN # b FORCE INDEX (g) ON a.g = b.g AND a.s < b.s
      SELECT COUNT(*) FROM # a LEFT JOIN (# b JOIN # c ON c.id = b.k) ON b.g = a.g WHERE a.id < 3
      SELECT COUNT(*) FROM (SELECT id, s FROM # LIMIT 100000) a JOIN # b ON b.id < a.id
      SELECT COUNT(*) FROM # a, LATERAL (SELECT MAX(s) FROM # b WHERE b.id < a.id) x
      SELECT COUNT(*) FROM # a WHERE s NOT IN (SELECT s FROM # b WHERE b.k > 3)
      SELECT COUNT(*) FROM # a WHERE s > ALL (SELECT s FROM # b WHERE b.k <> a.k)
      SELECT COUNT(*) FROM # a JOIN (SELECT s FROM # UNION SELECT 'a') b USING (s)
      SELECT COUNT(DISTINCT s) FROM (SELECT s FROM # UNION ALL SELECT s FROM #) u
      SELECT s FROM # INTERSECT SELECT s FROM # EXCEPT ALL SELECT s FROM #
      SELECT RANK() OVER (PARTITION BY s), CUME_DIST() OVER (ORDER BY s) FROM #
      SELECT MAX(s) OVER (ORDER BY k RANGE BETWEEN 100000 PRECEDING AND 1 PRECEDING) FROM #
      SELECT STD(k) OVER (ORDER BY id ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING) FROM #
      SELECT COUNT(*) FROM (WITH c AS (SELECT s, RAND() FROM #) SELECT 1 FROM c a, c b WHERE a.s < b.s) x
      SELECT COUNT(*) FROM (WITH RECURSIVE r (s) AS (SELECT s FROM # UNION ALL SELECT s FROM r) SELECT s FROM r) x
      SELECT (SELECT n FROM (SELECT g, s, COUNT(*) n FROM # GROUP BY g, s) d WHERE d.g = a.g AND d.s = a.s) FROM # a
      SELECT (SELECT n FROM (SELECT id, MAX(s) n FROM # GROUP BY id) d WHERE d.id = a.k) FROM # a
      SELECT COUNT(*) FROM (WITH a AS (SELECT s FROM #), b AS (TABLE a UNION TABLE a UNION TABLE a UNION TABLE a), c AS (TABLE b UNION TABLE b UNION TABLE b UNION TABLE b), d AS (TABLE c UNION TABLE c UNION TABLE c) TABLE d UNION TABLE d) x
      SELECT COUNT(u), COUNT(v) FROM (WITH a AS (SELECT id, s FROM #), b AS (TABLE a UNION ALL TABLE a UNION ALL TABLE a UNION ALL TABLE a), c AS (TABLE b UNION ALL TABLE b UNION ALL TABLE b UNION ALL TABLE b), d AS (TABLE c UNION ALL TABLE c UNION ALL TABLE c UNION ALL TABLE c) SELECT (SELECT MAX(s) FROM d WHERE id = x.k) u, (SELECT MAX(s) FROM d WHERE id = x.g) v FROM # x) y
      SELECT COUNT(*) FROM # a, JSON_TABLE(JSON_ARRAY(a.s, a.s), '$[*]' COLUMNS (v TEXT PATH '$')) j
      SELECT COUNT(*) FROM # a STRAIGHT_JOIN information_schema.COLUMNS c ON c.TABLE_NAME = CONCAT('many', LEFT(a.s, 0))
      SELECT COUNT(*) FROM information_schema.COLUMNS c STRAIGHT_JOIN # a
      SELECT * FROM (VALUES ROW((SELECT MAX(s) FROM #)), ROW('a')) v
      """
          .lines()
          .toList();

  @Test
  void noQueryOutlastsItsInterruption(@TempDir Path directory) throws Exception {
    CountingJvm.run(GreedyOperatorsTest.class, directory);
  }

  @Override
  public void run(MeteredSession db) throws IOException {
    List<String> findings = new ArrayList<>();
    CallGenerator.SCHEMA.forEach(db::run);
    load(db, "many", CAMPAIGN ? 64 : 4, 4096, "VARCHAR(40)", 20);
    load(db, "lengthy", 1, CAMPAIGN ? 128 : 32, "LONGTEXT", 1 << 18);
    db.run("SET cte_max_recursion_depth = 1000000000, group_concat_max_len = 1000000000");
    for (String mode : List.of("OFF", "FORCED")) {
      db.run("SET polarj_batch_execution = " + mode);
      for (String query : QUERIES) {
        for (String table : List.of("many", "lengthy")) {
          test(db, query.replace("#", table), mode, findings);
        }
      }
    }
    List<Class<?>> unused = operators();
    unused.removeAll(db.classesInUse());
    unused.forEach(operator -> findings.add(operator.getSimpleName() + " needs a query"));
    assertThat(findings).isEmpty();
  }

  private static void load(
      MeteredSession db, String table, int copies, int rows, String type, int length) {
    db.run(
        "CREATE TABLE %s (id INT PRIMARY KEY, g INT, k INT, s %s, KEY g (g, k))"
            .formatted(table, type));
    db.run(
        """
        INSERT INTO %s SELECT n, n %% 16, n * 7919 %% 100003, CONCAT(REPEAT('a', %d), CRC32(n))
        FROM (SELECT 4096 * a.id + b.id n FROM series a, series b WHERE a.id < %d AND b.id < %d) x
        """
            .formatted(table, length, copies, rows));
    db.run("ANALYZE TABLE " + table);
  }

  private static void test(MeteredSession db, String sql, String mode, List<String> findings) {
    Ending ending = Ending.values()[Math.floorMod((sql + mode).hashCode(), 2)];
    Outcome outcome = db.measure(sql, LIMIT, ending);
    // A first run also loads classes.
    if (outcome.delay() > MAX_DELAY) {
      outcome = db.measure(sql, LIMIT, ending);
    }
    if (outcome.code() != 0 && outcome.code() != ending.error) {
      findings.add("%s, batches %s: %s".formatted(sql, mode, outcome.error()));
    } else if (outcome.delay() > MAX_DELAY) {
      findings.add(
          "%s, batches %s: ignores KILL for %d units of work"
              .formatted(sql, mode, outcome.delay()));
    }
  }

  /** The public ones, which the planner can choose. */
  private static List<Class<?>> operators() throws IOException {
    List<Class<?>> found = new ArrayList<>();
    ClassPath classes = ClassPath.from(PlanNode.class.getClassLoader());
    for (ClassPath.ClassInfo info : classes.getTopLevelClassesRecursive("io.polarj.sql")) {
      Class<?> type = info.load();
      if ((PlanNode.class.isAssignableFrom(type) || BatchOperator.class.isAssignableFrom(type))
          && Modifier.isPublic(type.getModifiers())
          && !Modifier.isAbstract(type.getModifiers())) {
        found.add(type);
      }
    }
    assertThat(found).isNotEmpty();
    return found;
  }
}
