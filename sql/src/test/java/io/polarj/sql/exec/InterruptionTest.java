package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.session.TestSessions;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * KILL and max_execution_time end a statement in each phase. A statement has a mistake at its end,
 * or is only explained, so the error shows that the phase did not finish.
 */
@NullMarked
@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InterruptionTest {
  private static final int INTERRUPTED = 1317;
  private static final int TIMEOUT = 3024;
  private static final String ITEMS = "a + b, ".repeat(20_000);

  private PrimaryEngine engine;
  private SqlFixture db;
  private String killAt = "";
  private int callsBeforeKill;
  private boolean killsConnection;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db =
        new SqlFixture(
            TestSessions.intercepted((_, method, arguments) -> {
              if (method.getName().equals(killAt) && callsBeforeKill-- == 0) {
                TestSessions.kill(db.session, killsConnection);
              }
              try {
                return method.invoke(engine, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
    db.run("CREATE TABLE t (a INT, b INT)");
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  private static void assertFails(int code, ThrowingCallable statement) {
    assertThatThrownBy(statement)
        .isInstanceOfSatisfying(SqlException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  /**
   * The engine's catalog is first read when a statement begins, and again before it is validated.
   * Its tables are opened before it is planned.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          catalog   | 0 | false | SELECT %s FROM FROM
          catalog   | 0 | true  | SELECT %s FROM FROM
          catalog   | 0 | false | CREATE PROCEDURE p() DO %s FROM
          catalog   | 0 | false | CREATE TABLE u (c INT CHECK (c IN (%s FROM
          catalog   | 1 | false | SELECT %s missing FROM t
          catalog   | 1 | true  | SELECT %s missing FROM t
          openTable | 0 | false | EXPLAIN SELECT %s 1 FROM t
          openTable | 0 | true  | EXPLAIN SELECT %s 1 FROM t
          """)
  void killEndsParsingAndPlanning(String call, int earlierCalls, boolean connection, String sql) {
    killAt = call;
    callsBeforeKill = earlierCalls;
    killsConnection = connection;
    assertFails(INTERRUPTED, () -> db.run(sql.formatted(ITEMS)));
    if (!connection) {
      assertThat(db.run("SELECT " + "a, ".repeat(1000) + "b FROM t").columns).hasSize(1001);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, FROM FROM", "1, missing FROM t"})
  void killEndsPrepare(int earlierCalls, String end) {
    killAt = "catalog";
    callsBeforeKill = earlierCalls;
    assertFails(INTERRUPTED, () -> db.prepare("SELECT " + ITEMS + end));
  }

  @Test
  void theTimeLimitCoversParsingAndPlanning() {
    assertFails(
        TIMEOUT, () -> db.run("SELECT /*+ MAX_EXECUTION_TIME(1) */ " + ITEMS + "missing FROM t"));
    PreparedPlan prepared = db.prepare("SELECT " + ITEMS + "? FROM t");
    db.run("SET max_execution_time = 1");
    assertFails(TIMEOUT, () -> db.run("SELECT " + ITEMS + "FROM FROM"));
    assertFails(TIMEOUT, () -> db.execute(prepared, 1L));
    assertFails(TIMEOUT, () -> db.prepare("SELECT " + ITEMS + "? FROM t"));
  }

  @Test
  void theTimeLimitSparesChangesAndYieldsToAHint() {
    String value = "COALESCE(" + "a + b, ".repeat(3000) + "1)";
    db.runAll(
        "SET max_execution_time = 1",
        "WITH c AS (SELECT 1) UPDATE t SET a = " + value,
        "INSERT INTO t SELECT " + value + ", 1 FROM t",
        "CREATE TABLE copy AS SELECT " + value + " v FROM t",
        "SELECT /*+ MAX_EXECUTION_TIME(1000000) */ " + value + " FROM t");
  }

  /** Each of these would run for minutes or longer. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "@text LIKE CONCAT('%', @part)",
        "LOCATE(@part, @text)",
        "LOCATE(BINARY @part, BINARY @text)",
        "REPLACE(@text, @part, '')",
        "SUBSTRING_INDEX(@text, @part, 1)",
        "SUBSTRING_INDEX(BINARY @text, BINARY @part, -1)",
        "FIND_IN_SET(CONCAT(@ignorable, 'b'), REPEAT('a,', 100000))",
        "BENCHMARK(1e12, 1)",
        "JSON_SEARCH(JSON_ARRAY(@text), 'one', CONCAT('%', @part))",
        "JSON_CONTAINS(CONCAT('[', REPEAT('1,', 200000), '2]'), CONCAT('[', REPEAT('2,', 200000), '2]'))",
        "JSON_EXTRACT(CONCAT('[', REPEAT('1,', 10000), '2]'), CONCAT('$', REPEAT('**[0 to 9999]', 100000)))",
        "endless()"
      })
  void aLongEvaluationEnds(String expression) {
    db.runAll(
        "CREATE FUNCTION endless() RETURNS INT DETERMINISTIC l: LOOP IF 0 THEN RETURN 1; END IF; END LOOP",
        "SET @text = REPEAT('a', 4000000), @part = CONCAT(REPEAT('a', 2000000), 'b')",
        "SET @ignorable = REPEAT('\\0', 2000000)",
        "SET max_execution_time = 300");
    assertFails(TIMEOUT, () -> db.run("SELECT " + expression));
  }

  /** Without the check, the match would end with its own error, after 100 million steps. */
  @Test
  void aRegularExpressionEnds() {
    db.run("SET max_execution_time = 1");
    assertFails(TIMEOUT, () -> db.run("SELECT REPEAT('a', 100) REGEXP '(.*a){30}b'"));
  }

  @Test
  void aSchemaWithExponentialReferencesEnds() {
    StringBuilder schema =
        new StringBuilder("{\"$ref\": \"#/definitions/d0\", \"definitions\": {\"d60\": {}");
    for (int i = 0; i < 60; i++) {
      String next = "{\"$ref\": \"#/definitions/d" + (i + 1) + "\"}";
      schema.append(", \"d%d\": {\"allOf\": [%s, %s]}".formatted(i, next, next));
    }
    db.run("SET max_execution_time = 1000");
    assertFails(TIMEOUT, () -> db.run("SELECT JSON_SCHEMA_VALID('" + schema + "}}', '1')"));
  }
}
