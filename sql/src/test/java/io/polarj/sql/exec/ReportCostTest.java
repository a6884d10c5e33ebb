package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.session.Redirect;
import io.polarj.sql.session.SessionPlacement;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which statements a node declines as reports, when the proxy asks it to. */
@NullMarked
@Tag("slow")
final class ReportCostTest {
  @AutoClose private static Engine engine;
  private SqlFixture db;

  @BeforeAll
  static void load(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    new SqlFixture(engine)
        .runAll(
            "CREATE TABLE small (id INT PRIMARY KEY, v INT)",
            "INSERT INTO small WITH RECURSIVE s (i) AS"
                + " (SELECT 0 UNION ALL SELECT i + 1 FROM s WHERE i < 399) SELECT i, i % 7 FROM s",
            "CREATE TABLE large (id INT PRIMARY KEY, v INT)",
            "INSERT INTO large SELECT STRAIGHT_JOIN a.id * 400 + b.id, b.id"
                + " FROM small a, small b WHERE a.id < 300 ORDER BY 1",
            "ANALYZE TABLE small, large",
            "CREATE FUNCTION total() RETURNS INT READS SQL DATA RETURN (SELECT SUM(v) FROM large)");
  }

  @BeforeEach
  void connect() {
    db = new SqlFixture(engine);
  }

  private boolean declines(Runnable statement) {
    db.session.placement().mode(SessionPlacement.Mode.HOME);
    db.session.placement().declineReports(true);
    try {
      statement.run();
      return false;
    } catch (Redirect redirect) {
      assertThat(redirect.reason()).isEqualTo(Redirect.Reason.REPORT);
      return true;
    }
  }

  private boolean declines(String sql) {
    return declines(() -> db.run(sql));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT SUM(v) FROM large",
        "SELECT * FROM large ORDER BY v LIMIT 1",
        "SELECT * FROM large LIMIT 110000, 1",
        "SELECT SQL_CALC_FOUND_ROWS * FROM large LIMIT 1",
        "SELECT v, COUNT(*) FROM large GROUP BY v LIMIT 1",
        "SELECT COUNT(*) FROM small a, small b, small c",
        "SELECT (SELECT SUM(v) FROM large)",
        "SELECT id FROM small WHERE id = 1 AND v < (SELECT AVG(v) FROM large)",
        "SELECT id, (SELECT COUNT(*) FROM small b WHERE b.v > a.v) FROM small a",
        "SELECT 1 UNION SELECT v FROM large",
        "WITH d AS (SELECT DISTINCT v FROM large) SELECT COUNT(*) FROM d",
        "SELECT SUM(v) FROM large INTO @sum"
      })
  void reportIsDeclinedAlsoWithACachedPlan(String sql) {
    assertThat(declines(sql)).isTrue();
    assertThat(declines(sql)).isTrue();
    PreparedPlan prepared = db.prepare(sql);
    assertThat(declines(() -> db.execute(prepared))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1",
        "SELECT SUM(v) FROM small",
        "SELECT * FROM large WHERE id = 5",
        "SELECT * FROM large WHERE id BETWEEN 100 AND 200",
        "SELECT * FROM large LIMIT 10",
        "SELECT v + 1 FROM large ORDER BY id DESC LIMIT 20",
        "SELECT * FROM large WHERE id > 10 AND v > 0 ORDER BY id LIMIT 20",
        "SELECT * FROM large l JOIN small s ON s.id = l.v ORDER BY l.id DESC LIMIT 20",
        "SELECT SUM(v) FROM (SELECT v FROM large ORDER BY id DESC LIMIT 20) latest",
        "SELECT id, (SELECT v FROM small s WHERE s.id = l.v) FROM large l LIMIT 20",
        "SELECT MAX(id) FROM large",
        "SELECT EXISTS (SELECT * FROM large)",
        "SELECT (SELECT v FROM large ORDER BY id DESC LIMIT 1)",
        "SELECT * FROM small s WHERE EXISTS (SELECT * FROM large l WHERE l.id = s.v)",
        "SELECT * FROM small WHERE id = 1 AND v IN (SELECT id FROM large)"
      })
  void queryThatReadsFewRowsRuns(String sql) {
    assertThat(declines(sql)).isFalse();
  }

  @Test
  void costFollowsTheValuesWhicheverCameFirst() {
    PreparedPlan narrowFirst = db.prepare("SELECT MIN(v) FROM large WHERE id BETWEEN 1 AND ?");
    PreparedPlan wideFirst = db.prepare("SELECT MAX(v) FROM large WHERE id BETWEEN 1 AND ?");
    db.execute(narrowFirst, 10L);
    db.execute(wideFirst, 119_000L);
    for (long last : new long[] {119_000, 10, 119_000}) {
      assertThat(declines(() -> db.execute(narrowFirst, last))).isEqualTo(last > 10);
      assertThat(declines(() -> db.execute(wideFirst, last))).isEqualTo(last > 10);
      assertThat(declines("SELECT AVG(v) FROM large WHERE id < " + last)).isEqualTo(last > 10);
    }
  }

  @Test
  void workThatCannotMoveIsNeverDeclined() {
    assertThat(declines("SELECT total()")).isFalse();
    assertThat(declines("UPDATE small SET v = (SELECT MIN(v) FROM large) WHERE id = 0")).isFalse();
    assertThat(declines("SELECT (SELECT SUM(v) FROM large) FROM small LIMIT 1 FOR SHARE"))
        .isFalse();
    db.run("START TRANSACTION READ ONLY");
    assertThat(declines("SELECT SUM(v) FROM large")).isFalse();
    db.run("COMMIT");
  }
}
