package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What histograms do to estimates, and how they are stored. The corpus has their statements. */
@NullMarked
final class HistogramsTest {
  private static final String COLUMNS =
      "SELECT COLUMN_NAME FROM information_schema.COLUMN_STATISTICS ORDER BY 1";

  /** Of 20,000 rows, 20 have each of the states 1 to 9. The ages fall off, and a tenth is NULL. */
  private static SqlFixture filled(Engine engine) {
    SqlFixture db = new SqlFixture(engine);
    db.runAll(
        "SET cte_max_recursion_depth = 20000",
        "CREATE TABLE t (id INT PRIMARY KEY, state VARCHAR(9), age INT)",
        "INSERT INTO t WITH RECURSIVE r (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r WHERE i < 20000) SELECT i, IF(i % 1000 < 10, i % 1000, 'done'), IF(i % 10, 1000000 DIV i, NULL) FROM r",
        "ANALYZE TABLE t");
    return db;
  }

  private static Engine create(Path directory, FormatLevel level) throws IOException {
    return StoredDatabase.create(
        new LocalFileSystem(directory, false), EngineConfig.small(), level);
  }

  private static double estimate(SqlFixture db, String condition) {
    String plan = db.query("EXPLAIN FORMAT=TREE SELECT id FROM t WHERE " + condition);
    return Double.parseDouble(plan.replaceFirst("(?s).*?rows=([0-9.e+]+).*", "$1"));
  }

  @Test
  void rareValuesAndRangesAreEstimatedFromTheirBuckets(@TempDir Path directory) throws IOException {
    try (Engine engine = create(directory, FormatLevel.NEWEST)) {
      SqlFixture db = filled(engine);
      double withoutHistogram = estimate(db, "state = 'unknown'");
      db.run("ANALYZE TABLE t UPDATE HISTOGRAM ON state, age WITH 200 BUCKETS");
      for (String condition :
          List.of(
              "state = '3'",
              "state IN ('1', '2')",
              "state <> 'DONE'",
              "age IS NULL",
              "age = 60",
              "age > 1000",
              "age BETWEEN 100 AND 200")) {
        assertThat(estimate(db, condition))
            .as(condition)
            .isCloseTo(
                Double.parseDouble(db.query("SELECT COUNT(*) FROM t WHERE " + condition)),
                withinPercentage(25));
      }
      assertThat(estimate(db, "state = 'unknown'")).isEqualTo(1).isLessThan(withoutHistogram);
      db.run("ANALYZE TABLE t DROP HISTOGRAM ON state");
      assertThat(estimate(db, "state = 'unknown'")).isEqualTo(withoutHistogram);
    }
  }

  @Test
  void aSampledHistogramSurvivesARestart(@TempDir Path directory) throws IOException {
    try (Engine engine = create(directory, FormatLevel.NEWEST)) {
      filled(engine)
          .runAll(
              "SET histogram_generation_max_mem_size = 1000000",
              "ANALYZE TABLE t UPDATE HISTOGRAM ON age");
    }
    try (Engine engine =
        StoredDatabase.open(new LocalFileSystem(directory, false), EngineConfig.small())) {
      SqlFixture db = new SqlFixture(engine);
      assertThat(
              db.query(
                  "SELECT HISTOGRAM->'$.\"sampling-rate\"' BETWEEN 0.2 AND 0.8 FROM information_schema.COLUMN_STATISTICS"))
          .isEqualTo("1");
      assertThat(estimate(db, "age IS NULL")).isCloseTo(2000, withinPercentage(25));
    }
  }

  @Test
  void aDatabaseThatCanStillBeRolledBackStoresNone(@TempDir Path directory) throws IOException {
    try (Engine engine = create(directory, FormatLevel.V0_5)) {
      SqlFixture db = new SqlFixture(engine);
      db.run("CREATE TABLE t (age INT)");
      assertThatThrownBy(() -> db.run("ANALYZE TABLE t UPDATE HISTOGRAM ON age"))
          .hasMessageContaining("0.6");
      assertThatThrownBy(() -> db.run("CREATE PROCEDURE p() ANALYZE TABLE t DROP HISTOGRAM ON age"))
          .hasMessageContaining("0.6");
      assertThat(db.query(COLUMNS)).isEmpty();
    }
  }
}
