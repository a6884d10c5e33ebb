package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.sql.protocol.ServerFixture;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule keeps the cost of a query that runs on batches or starts over, or it is refused. */
@NullMarked
@Tag("slow")
final class PinnedReportsTest {
  private static final Pattern COLUMN_SCAN = Pattern.compile("Column (range )?scan on \\w+");

  /** Half of s3 references the row of s1 with code 1. */
  private static final String POPULAR =
      "SELECT SUM(t.r1), MAX(r.code) FROM s1 d JOIN s3 p ON p.r3 = d.id JOIN s3 t ON t.id = p.code"
          + " JOIN s2 r ON r.id = t.r2 WHERE d.code = 1";

  private static ServerFixture server;
  private static SqlClient client;

  @BeforeAll
  static void load(@TempDir Path directory) throws Exception {
    server = ServerFixture.start(directory);
    client = new SqlClient(server);
    for (String statement : SkewedJoins.createTables()) {
      client.run(statement);
    }
    client.run("CREATE VIEW one AS SELECT * FROM s3 WHERE id = 7");
    client.run("SET polarj_parallel_degree = 1");
  }

  @AfterAll
  static void close() throws Exception {
    client.close();
    server.close();
  }

  @AfterEach
  void dropRules() throws SQLException {
    for (String digest :
        client.rows("SELECT DIGEST FROM information_schema.POLARJ_STATEMENT_RULES")) {
      call("drop_rule", digest);
    }
  }

  private static void call(String procedure, String statement) throws SQLException {
    client.run("CALL dbms_rule." + procedure + "('test', '" + statement + "')");
  }

  private static List<String> columnScans(String query) throws SQLException {
    String plan = client.rows("EXPLAIN FORMAT=TREE " + query).getFirst();
    return COLUMN_SCAN.matcher(plan).results().map(MatchResult::group).sorted().toList();
  }

  private static void assertKeptOrRefused(String query) throws SQLException {
    List<String> scans = columnScans(query);
    long rows = client.rowsExamined(query);
    try {
      call("pin_plan", query);
    } catch (SQLException e) {
      assertThat(e.getMessage())
          .as(query)
          .matches(".*(hints cannot reproduce|given this plan up).*");
      return;
    }
    assertThat(columnScans(query)).as(query).containsAll(scans);
    assertThat(client.rowsExamined(query)).as(query).isLessThan(3 * rows + 100);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT SUM(b.r1 + c.r0) FROM s3 a JOIN s3 b ON b.id = a.r3 JOIN s2 c ON c.id = b.r2",
        "SELECT SUM(b.r1) FROM s3 a JOIN s3 b ON b.id = a.r3 JOIN s3 c ON c.r0 = b.r0 WHERE c.id = 7",
        "SELECT SUM(b.r1) FROM s3 a JOIN s3 b ON b.id = a.r3 JOIN one c ON c.r0 = b.r0",
        "SELECT SUM(b.r1) FROM s3 a JOIN s3 b ON b.id = a.r3 JOIN (SELECT x.r0 FROM s3 x JOIN s3 y"
            + " ON y.id = x.r3 WHERE x.id < 5 LIMIT 3) c ON c.r0 = b.r0",
        "SELECT COUNT(*) FROM s3 a JOIN s3 b ON b.id = a.r3 WHERE a.r0 IN (SELECT r0 FROM s3 WHERE id < 9)",
        "SELECT a.id FROM s3 a JOIN s3 b ON b.id = a.r3 JOIN s3 c ON c.id = b.r3 LIMIT 12000",
        "WITH g AS (SELECT b.r1, SUM(a.r0) n FROM s3 a JOIN s3 b ON b.id = a.r3 GROUP BY b.r1)"
            + " SELECT MAX(x.n - y.n) FROM g x JOIN g y ON y.r1 = x.r1 + 1 JOIN s1 d ON d.id = x.r1",
        "SELECT SUM((SELECT SUM(b.r1) FROM s3 a JOIN s3 b ON b.id = a.r3)) FROM s1 d JOIN s2 e"
            + " ON e.id = d.r2 WHERE d.id < 4"
      })
  void reportStaysOnBatches(String query) throws SQLException {
    assertThat(columnScans(query))
        .as("%s", client.rows("EXPLAIN FORMAT=TREE " + query))
        .isNotEmpty();
    assertKeptOrRefused(query);
  }

  @Test
  void skewedJoinKeepsItsCost() throws SQLException {
    SkewedJoins joins = new SkewedJoins(Long.getLong("polarj.seed", 1));
    for (int i = 0; i < Integer.getInteger("polarj.rounds", 6); i++) {
      assertKeptOrRefused(joins.next(3 + i % 6).text(""));
    }
  }

  @Test
  void abandonedPlanIsRefusedAndItsRemedyHolds() throws SQLException {
    List<String> answer = client.rows(POPULAR);
    String digest = client.rows("SELECT STATEMENT_DIGEST('" + POPULAR + "')").getFirst();
    for (String target : List.of(POPULAR, digest)) {
      assertThatThrownBy(() -> call("pin_plan", target)).hasMessageContaining("given this plan up");
    }
    call(
        "pin_plan",
        POPULAR.replace("SELECT", "SELECT /*+ SET_VAR(polarj_batch_execution = FORCED) */"));
    long runs = client.status("Polarj_batch_runs");
    assertThat(client.rows(POPULAR)).isEqualTo(answer);
    assertThat(client.status("Polarj_batch_runs")).isGreaterThan(runs);
  }

  @Test
  void rowPlanThatOnlyOtherNodesMayHaveRunGetsAWarning() throws SQLException {
    String query = POPULAR.replace("MAX", "MIN").replace("= 1", "= 2");
    call("pin_plan", query);
    assertThat(client.rows("SHOW WARNINGS")).singleElement().asString().contains("has not run");
    call("drop_rule", query);
    client.rows(query);
    call("pin_plan", query);
    assertThat(client.rows("SHOW WARNINGS")).isEmpty();
  }

  @Test
  void restartIsOneExecutionAndKeepsTheHintsOfItsRule() throws SQLException {
    String query = POPULAR + " AND r.id > 0"; // No other test has left a corrected plan for it.
    client.run("CALL dbms_rule.limit_concurrency('test', '" + query + "', 1, 0)");
    long restarts = client.status("Polarj_query_restarts");
    List<String> answer = client.rows(query);
    assertThat(client.status("Polarj_query_restarts")).isEqualTo(restarts + 1);
    assertThat(client.rows("SELECT HITS, REJECTED FROM information_schema.POLARJ_STATEMENT_RULES"))
        .containsExactly("1|0");

    client.run(
        "CALL dbms_rule.set_hints('test', '"
            + query
            + "', 'SET_VAR(polarj_batch_execution = OFF)')");
    long runs = client.status("Polarj_batch_runs");
    assertThat(client.rows(query)).isEqualTo(answer);
    assertThat(client.status("Polarj_batch_runs")).isEqualTo(runs);
  }
}
