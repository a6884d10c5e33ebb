package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.LogPosition;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reads that a proxy sends to the primary of its host, and repeats after a failover (P1). */
@NullMarked
final class RestrictedReadTest {
  @AutoClose private static Engine engine;

  @BeforeAll
  static void load(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    new SqlFixture(engine)
        .runAll(
            "CREATE TABLE t (id INT PRIMARY KEY, v INT)",
            "INSERT INTO t VALUES (1, 0)",
            "CREATE FUNCTION bump() RETURNS INT MODIFIES SQL DATA BEGIN UPDATE t SET v = v + 1; RETURN 1; END",
            "CREATE VIEW bumping AS SELECT bump() AS b");
  }

  private static SqlFixture connect() {
    SqlFixture db = new SqlFixture(engine);
    db.session.placement().mode(SessionPlacement.Mode.HOME);
    return db;
  }

  /** The first run leaves a cached plan, which the restricted one must not use. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT bump()",
        "SELECT * FROM bumping",
        "WITH d AS (SELECT 1 AS id) UPDATE t JOIN d USING (id) SET v = v + 1",
        "WITH d AS (SELECT 2 AS id) DELETE t FROM t JOIN d USING (id)",
        "SELECT * FROM t FOR UPDATE",
        "SELECT GET_LOCK('a', 0), RELEASE_LOCK('a')"
      })
  void statementWithAnEffectIsReturnedBeforeIt(String sql) {
    SqlFixture db = connect();
    db.run(sql);
    LogPosition before = engine.visiblePosition();
    db.session.placement().restrict(true);
    assertThatThrownBy(() -> db.run(sql))
        .isInstanceOfSatisfying(
            Redirect.class,
            redirect -> assertThat(redirect.reason()).isEqualTo(Redirect.Reason.NEEDS_PRIMARY));
    assertThat(engine.visiblePosition()).isEqualTo(before);

    db.session.placement().restrict(false);
    db.run(sql);
  }

  @Test
  void plainQueryRuns() {
    SqlFixture db = connect();
    db.session.placement().restrict(true);
    assertThatNoException().isThrownBy(() -> db.run("SELECT v FROM t WHERE id = 1"));
  }
}
