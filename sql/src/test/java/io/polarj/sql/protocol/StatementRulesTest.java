package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.FormatLevel;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.session.monitor.StatementDigest;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Refusals, hints and the management of statement rules. */
@NullMarked
@Tag("slow")
final class StatementRulesTest {
  private static final int REFUSED = 1227;
  private static final int INVALID = 1210;
  private static final String QUERY = "SELECT COUNT(b) FROM t WHERE a = 7";
  private static final String RULES = " FROM information_schema.POLARJ_STATEMENT_RULES";

  private final ServerFixture server;
  private final SqlClient root;

  StatementRulesTest(@TempDir Path directory) throws IOException, SQLException {
    server = ServerFixture.start(directory, FormatLevel.V0_6);
    root = new SqlClient(server.port, "root");
    root.run(
        "CREATE TABLE t (id INT PRIMARY KEY, a INT, b INT, KEY by_a (a))",
        "INSERT t WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 200)"
            + " SELECT i, i, i FROM n",
        "CREATE USER app",
        "GRANT ALL ON test.* TO app");
    assertThatThrownBy(() -> root.run(call("refuse", QUERY))).hasMessageContaining("0.7");
    assertThat(root.error("CREATE VIEW d AS SELECT STATEMENT_DIGEST('DO 1')")).isNotZero();
    server.engine.raiseFormatLevel(FormatLevel.V0_7);
  }

  @AfterEach
  void stop() throws SQLException {
    try (server) {
      root.close();
    }
  }

  static String call(String procedure, String statement, Object... more) {
    return Stream.of(more)
        .map(value -> ", " + (value instanceof String text ? "'" + text + "'" : value))
        .collect(
            Collectors.joining(
                "", "CALL dbms_rule.%s('test', \"%s\"".formatted(procedure, statement), ")"));
  }

  private long examined(String sql) throws SQLException {
    String status = "SHOW SESSION STATUS LIKE 'Polarj_rows_examined'";
    long before = Long.parseLong(root.row(status).replaceAll("\\D", ""));
    root.run(sql);
    return Long.parseLong(root.row(status).replaceAll("\\D", "")) - before;
  }

  @Test
  void refusalReachesEveryFormOfAStatementThatHasAlreadyRun() throws SQLException {
    try (SqlClient app = new SqlClient(server.port, "app");
        Connection binary =
            DriverManager.getConnection(server.mariadbUrl("useServerPrepStmts=true"));
        PreparedStatement prepared =
            binary.prepareStatement("SELECT COUNT(b) FROM t WHERE a = ?")) {
      app.run(
          "PREPARE s FROM 'SELECT COUNT(b) FROM t WHERE a = ?'",
          "SET @v = 1",
          "CREATE PROCEDURE p() " + QUERY,
          "CREATE PROCEDURE c() BEGIN DECLARE k CURSOR FOR " + QUERY + "; OPEN k; END");
      prepared.setInt(1, 3);
      List<String> forms =
          List.of(
              "select /* x */ COUNT (b) from t where a=-1;",
              "EXECUTE s USING @v",
              "CALL p()",
              "CALL c()");
      for (int expected : new int[] {0, REFUSED, 0}) {
        forms.forEach(sql -> assertThat(app.error(sql)).as(sql).isEqualTo(expected));
        if (expected == 0) {
          assertThat(prepared.execute()).isTrue();
        } else {
          assertThatThrownBy(prepared::execute).hasMessageContaining("refuses");
          assertThat(app.error("SELECT COUNT(b) FROM t WHERE id = 7")).isZero();
          assertThat(root.row("SELECT HITS, REJECTED" + RULES)).isEqualTo("5 5");
        }
        root.run(call(expected == 0 ? "refuse" : "allow", QUERY));
      }
      root.run(call("drop_rule", QUERY), call("refuse", "CALL p()"));
      assertThat(app.error("CALL p()")).isEqualTo(REFUSED);
      assertThat(app.error("CALL c()")).isZero();
    }
  }

  @Test
  void ruleNamesADatabaseOrAllAndOutlastsIt() throws SQLException {
    root.run("SELECT 5 + 5", "CREATE DATABASE other");
    String digest = root.row("SELECT STATEMENT_DIGEST('SELECT 1 + 2')");
    assertThat(
            root.row(
                "SELECT DIGEST FROM performance_schema.events_statements_summary_by_digest"
                    + " WHERE DIGEST_TEXT = 'SELECT ? + ?'"))
        .isEqualTo(digest);
    root.run(call("refuse", digest), "USE other", "SELECT 5 + 5");
    assertThat(root.row("SELECT DB, DIGEST_TEXT" + RULES)).isEqualTo("test SELECT ? + ?");
    root.run("DROP DATABASE test", "CREATE DATABASE test", "USE test");
    assertThat(root.error("SELECT 5 + 5")).isEqualTo(REFUSED);
    root.run("CALL dbms_rule.refuse(NULL, '" + digest + "')", "USE other");
    assertThat(root.error("SELECT 5 + 5")).isEqualTo(REFUSED);
  }

  @Test
  void statementsThatDifferLateHaveTheirOwnRules() throws SQLException {
    String prefix = "SELECT id" + ", a".repeat(3000) + " FROM t WHERE ";
    root.run(call("refuse", prefix + "a = 1"));
    assertThat(root.error(prefix + "a = 2")).isEqualTo(REFUSED);
    assertThat(root.error(prefix + "b = 2")).isZero();
  }

  @Test
  void hintsChangeThePlanOfEveryFormUntilTheRuleIsDropped() throws SQLException {
    root.run(
        "PREPARE s FROM 'SELECT COUNT(b) FROM t WHERE a = ?'",
        "SET @v = 1",
        "CREATE PROCEDURE p(v INT) BEGIN DECLARE n INT; SELECT b INTO n FROM t WHERE a = v; END");
    List<String> ruled =
        List.of(QUERY, "SELECT b INTO n FROM t WHERE a = v", "UPDATE t SET b = 0 WHERE a = 1");
    List<String> forms =
        List.of(
            QUERY,
            "SELECT /*+ INDEX(t by_a) */ COUNT(b) FROM t WHERE a = 7",
            "EXECUTE s USING @v",
            "CALL p(3)",
            "UPDATE t SET b = 9 WHERE a = 9");
    for (long expected : new long[] {1, 200, 1}) {
      for (String sql : forms) {
        assertThat(examined(sql)).as(sql).isEqualTo(expected);
      }
      for (String sql : ruled) {
        root.run(expected == 1 ? call("set_hints", sql, "NO_INDEX(t)") : call("drop_rule", sql));
      }
    }
    assertThat(root.row("EXPLAIN " + QUERY)).contains(" ALL ", "Statement rule");
    assertThat(root.row("SHOW WARNINGS")).contains("adds the hints NO_INDEX(t)");
    assertThat(root.row("EXPLAIN FORMAT=TREE " + QUERY)).contains("Table scan", "Statement rule");
  }

  @Test
  void cachedPlanOfAStoredStatementIsPinnedByItsDigest() throws SQLException {
    root.run(
        "CREATE PROCEDURE p(v INT) BEGIN DECLARE n INT; SELECT b INTO n FROM t WHERE a = v; END");
    String digest =
        StatementDigest.of(null, "SELECT b INTO n FROM t WHERE a = v", LexerOptions.CLIENT).hash();
    assertThat(root.error(call("pin_plan", digest))).isEqualTo(INVALID);
    root.run("CALL p(1)", call("pin_plan", digest));
    assertThat(root.row("SELECT HINTS" + RULES)).startsWith("INDEX(`t` `by_a`)");
  }

  @Test
  void pinWithoutItsIndexWarnsAndLeavesThePlanToThePlanner() throws SQLException {
    String join = "SELECT COUNT(y.b) FROM t x JOIN t y ON y.a = x.b";
    root.run(call("pin_plan", join.replace("SELECT", "SELECT /*+ JOIN_ORDER(x, y) NO_BNL(y) */")));
    assertThat(root.row("EXPLAIN FORMAT=TREE " + join)).contains("using by_a");
    for (String ddl : List.of("ALTER INDEX by_a INVISIBLE", "DROP INDEX by_a")) {
      root.run("ALTER TABLE t " + ddl);
      assertThat(root.row(join)).isEqualTo("200");
      assertThat(root.row("SHOW WARNINGS")).contains("3128", "`by_a`");
      assertThat(root.row("EXPLAIN FORMAT=TREE " + join)).containsIgnoringCase("hash");
    }
    root.run("CREATE INDEX by_a ON t (a)");
    assertThat(root.row("EXPLAIN FORMAT=TREE " + join)).contains("using by_a");
  }

  @Test
  void hintedTimeLimitEndsTheStatementAndKeepsItsOwnHints() throws SQLException {
    String slow = "SELECT id FROM t WHERE SLEEP(600) = 0";
    root.run(call("set_hints", slow, "MAX_EXECUTION_TIME(1)"));
    assertThat(root.error(slow)).isEqualTo(3024);
    root.run(call("set_hints", QUERY, "MAX_EXECUTION_TIME(600000)"));
    assertThat(examined(QUERY.replace("SELECT", "SELECT /*+ NO_INDEX(t) */"))).isEqualTo(200);
  }

  @Test
  void ruleThatCouldNotWorkIsRefused() throws SQLException {
    for (String sql :
        List.of(
            call("set_hints", QUERY, "INDEX(t"),
            call("set_hints", QUERY, "INDEX(nothing by_a)"),
            call("set_hints", QUERY, "MERGE(t)"),
            call("set_hints", QUERY, "SET_VAR(foreign_key_checks = 0)"),
            call("set_hints", QUERY, "SET_VAR(sql_mode = ANSI)"),
            call("set_hints", "CALL p()", "NO_INDEX(t)"),
            call("limit_concurrency", QUERY, 0),
            call("limit_concurrency", QUERY, 1, -1),
            call("limit_concurrency", QUERY, 1.5),
            call("pin_plan", "SELECT 1"),
            call("pin_plan", "SELECT b FROM t WHERE a = ?"),
            call("pin_plan", QUERY.replace("SELECT", "SELECT /*+ INDEX(t by_b) */")),
            call("pin_plan", QUERY.replace("SELECT", "SELECT /*+ INDEX(z by_a) */")),
            call("pin_plan", QUERY.replace("SELECT", "SELECT /*+ INDEX(t by_a */")),
            call("refuse", QUERY + " ORDR BY 1"),
            call("refuse", "SELECT 1; SELECT 2"),
            call("refuse", "abc123"),
            call("refuse", "DROP TABLE t"),
            call("refuse", "SELECT @@version"),
            call("refuse", "CALL dbms_rule.allow(1, 2)"),
            call("refuse", "SELECT *" + RULES),
            call("drop_rule", QUERY),
            "CALL dbms_rule.refuse('test', NULL)")) {
      assertThat(root.error(sql)).as(sql).isEqualTo(INVALID);
    }
    assertThat(root.error("CALL dbms_rule.refuse('typo', 'SELECT 1')")).isEqualTo(1049);
    assertThat(root.error("SELECT STATEMENT_DIGEST('SELEC')")).isEqualTo(3676);
    assertThat(root.rows("SELECT *" + RULES)).isEmpty();
  }

  @Test
  void ruleThatMayNotDoWhatItSeemsToGetsAWarning() throws SQLException {
    root.run(call("set_hints", QUERY, "INDEX(t by_b)"));
    assertThat(root.row("SHOW WARNINGS")).contains("3128", "`by_b`");
    root.run("CALL dbms_rule.refuse(NULL, '" + QUERY + "')");
    assertThat(root.row("SHOW WARNINGS")).contains("of test overrides", "which refuses");
    root.run(call("pin_plan", QUERY));
    assertThat(root.row("SHOW WARNINGS")).contains("of test overrides", "which refuses");
  }

  @Test
  void ruleIsFoundByItsNameInAnErrorMessage() throws SQLException {
    root.run("CALL dbms_rule.refuse(NULL, '" + QUERY + "')");
    String name = root.row("SELECT LEFT(DIGEST, 12)" + RULES);
    assertThatThrownBy(() -> root.run(QUERY)).hasMessageContaining(name + " of all databases");
    assertThatThrownBy(() -> root.run(call("allow", name))).hasMessageContaining("NULL for all");
    root.run("CALL dbms_rule.allow(NULL, '" + name + "')", QUERY);
  }

  @Test
  void noRuleBlocksTheManagementOfRules() throws SQLException {
    for (String sql : List.of("SELECT DB" + RULES, "SELECT (1)", call("allow", QUERY))) {
      root.run(call("refuse", StatementDigest.of(null, sql, LexerOptions.CLIENT).hash()));
    }
    root.run("SET GLOBAL super_read_only = ON", call("refuse", QUERY), call("allow", QUERY));
    assertThat(root.rows("SELECT DB" + RULES)).hasSize(3);
  }

  @Test
  void onlyAnAdministratorManagesRulesAndNoneChangesTheOperators() throws SQLException {
    try (SqlClient app = new SqlClient(server.port, "app");
        SqlClient reader = new SqlClient(server.readOnlyPort, "root")) {
      assertThat(reader.error(call("refuse", QUERY))).isEqualTo(1290);
      assertThatThrownBy(() -> app.run(call("refuse", QUERY))).hasMessageContaining("SUPER");
      root.run(call("refuse", QUERY));
      assertThat(app.rows("SELECT DB" + RULES)).isEmpty();
      root.run("GRANT SYSTEM_VARIABLES_ADMIN ON *.* TO app");
      assertThat(app.rows("SELECT DB" + RULES)).hasSize(1);
      root.run(call("drop_rule", QUERY));
      server.services.globals().confine();

      app.run(call("refuse", QUERY));
      assertThat(app.error(QUERY)).isEqualTo(REFUSED);
      assertThat(root.error(QUERY)).as("a team's rule does not bind the operator").isZero();

      root.run("CALL dbms_rule.refuse(NULL, '" + QUERY + "')");
      app.run(call("set_hints", QUERY, "NO_INDEX(t)"), call("allow", QUERY));
      assertThat(app.error("CALL dbms_rule.allow(NULL, '" + QUERY + "')")).isEqualTo(INVALID);
      assertThat(app.error(QUERY)).isEqualTo(REFUSED);
    }
  }

  @Test
  void changeOfARuleKeepsTheTransactionAndOtherPlans() throws SQLException {
    root.run(QUERY, "BEGIN", "DELETE FROM t", call("refuse", "SELECT 1"), "ROLLBACK");
    long misses = server.server.context().engine().planCacheMisses();
    assertThat(root.row(QUERY)).isEqualTo("1");
    assertThat(server.server.context().engine().planCacheMisses()).isEqualTo(misses);
  }
}
