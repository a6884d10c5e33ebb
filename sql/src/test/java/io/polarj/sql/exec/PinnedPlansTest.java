package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.ServerFixture;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A generated query that is pinned to a random plan keeps that plan, without its hints and after
 * its tables have changed, and returns the same rows.
 */
@NullMarked
@Tag("slow")
final class PinnedPlansTest {
  private static final long SEED = Long.getLong("polarj.seed", 3);
  private static final int QUERIES = Integer.getInteger("polarj.rounds", 60);
  private static final Pattern STEP = Pattern.compile("lookup on \\w+ using \\w+|on [a-z]+|join:");

  private record Pinned(String query, String sample, List<String> plan) {}

  @Test
  void pinnedPlanOutlastsItsHintsAndItsStatistics(@TempDir Path directory) throws Exception {
    try (ServerFixture server = ServerFixture.start(directory);
        SqlClient client = new SqlClient(server)) {
      JoinGenerator generator = new JoinGenerator(SEED);
      for (String statement : generator.createTables()) {
        client.run(statement);
      }
      Random random = new Random(SEED);
      Map<String, Pinned> pinned = new LinkedHashMap<>();
      for (int i = 0; i < QUERIES; i++) {
        JoinGenerator.Query generated = generator.next();
        String query = generated.withoutLimit("", "");
        String digest = client.rows("SELECT STATEMENT_DIGEST(\"" + query + "\")").getFirst();
        if (!pinned.containsKey(digest)) {
          pinned.put(digest, pin(client, query, sample(generated, random)));
        }
      }
      client.run("DELETE FROM large WHERE id > 3");
      client.run(
          "INSERT small WITH RECURSIVE n (i) AS (SELECT 10 UNION ALL SELECT i + 1 FROM n WHERE i < 900)"
              + " SELECT i, 1, 1, i * 2, 'a1', 'a1' FROM n");
      client.run("ANALYZE TABLE large, small");
      List<Pinned> complete = pinned.values().stream().filter(p -> !p.plan().isEmpty()).toList();
      assertThat(complete).hasSizeGreaterThan(QUERIES / 2);
      SoftAssertions checks = new SoftAssertions();
      List<String> inexact = new ArrayList<>();
      for (Pinned each : complete) {
        List<String> plan = plan(client, each.query());
        checks
            .assertThat(outerJoin(plan))
            .as("seed %d: %s", SEED, each.sample())
            .isEqualTo(outerJoin(each.plan()));
        if (!plan.equals(each.plan())) {
          inexact.add(each.sample());
        }
      }
      checks.assertAll();
      // Sorts, and the conditions that narrow a search, remain the planner's choice.
      assertThat(inexact).as("seed %d", SEED).hasSizeLessThan(complete.size() / 3);
    }
  }

  private static String sample(JoinGenerator.Query query, Random random) {
    List<String> order = new ArrayList<>(query.aliases());
    Collections.shuffle(order, random);
    String method = List.of("", "HASH_JOIN()", "NO_BNL()").get(random.nextInt(3));
    String strategy =
        List.of("", "SUBQUERY(INTOEXISTS)", "SUBQUERY(MATERIALIZATION)", "SEMIJOIN(LOOSESCAN)")
            .get(random.nextInt(4));
    return query.withoutLimit(
        random.nextBoolean() ? "" : "JOIN_ORDER(" + String.join(", ", order) + ") " + method,
        strategy);
  }

  /** The plan is empty if the server has warned that it can pin only a part. */
  private static Pinned pin(SqlClient client, String query, String sample) throws SQLException {
    List<String> rows = client.rows(query);
    List<String> plan = plan(client, sample);
    client.run("CALL dbms_rule.pin_plan('test', \"" + sample + "\")");
    boolean partial = client.rows("SHOW WARNINGS").toString().contains("cannot pin");
    assertThat(client.rows(query))
        .as("seed %d: %s", SEED, sample)
        .containsExactlyInAnyOrderElementsOf(rows);
    assertThat(client.rows("SHOW WARNINGS")).as("seed %d: %s", SEED, sample).isEmpty();
    return new Pinned(query, sample, partial ? List.of() : plan);
  }

  /**
   * The tables of the outer query in their order, with the indexes of their lookups. A join without
   * any index is pinned as a hash join, even if the sample's hints have ruled that out.
   */
  private static List<String> outerJoin(List<String> plan) {
    return plan.stream()
        .takeWhile(line -> !line.startsWith("-> Select #"))
        .flatMap(line -> STEP.matcher(line).results().map(MatchResult::group))
        .toList();
  }

  private static List<String> plan(SqlClient client, String query) throws SQLException {
    return client
        .rows("EXPLAIN FORMAT=TREE " + query)
        .getFirst()
        .lines()
        .filter(line -> !line.startsWith("Statement rule"))
        .map(line -> line.replaceAll(" +\\(rows=.*", ""))
        .toList();
  }

  @Test
  void planOnBatchesStaysOnBatches(@TempDir Path directory) throws Exception {
    try (ServerFixture server = ServerFixture.start(directory);
        SqlClient client = new SqlClient(server)) {
      for (String statement : new JoinGenerator(SEED).createTables()) {
        client.run(statement);
      }
      String query = "SELECT n, COUNT(*) FROM large GROUP BY n";
      for (String mode : List.of("FORCED", "OFF")) {
        client.run("SET polarj_batch_execution = " + mode);
        client.run("CALL dbms_rule.pin_plan('test', '" + query + "')");
        client.run("SET polarj_batch_execution = " + (mode.equals("OFF") ? "FORCED" : "OFF"));
        long before = client.status("Polarj_batch_runs");
        client.rows(query);
        assertThat(client.status("Polarj_batch_runs") > before).isEqualTo(mode.equals("FORCED"));
      }
    }
  }
}
