package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.sql.protocol.ServerFixture;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated joins and subqueries have the same answer under every strategy, and the same as in
 * MySQL. The properties {@code joins.seed} and {@code joins.queries} start a longer campaign.
 */
@Tag("heavy")
@Tag("nightly")
class RandomJoinsTest {
  private static final long SEED = Long.getLong("polarj.seed", 29);
  private static final int QUERIES = Integer.getInteger("joins.queries", 150);
  private static final List<String> SUBQUERY_HINTS =
      List.of("SUBQUERY(INTOEXISTS)", "SUBQUERY(MATERIALIZATION)", "SEMIJOIN(LOOSESCAN)");

  @TempDir Path directory;

  @Test
  void everyStrategyReturnsTheSameRows() throws Exception {
    try (ServerFixture server = ServerFixture.start(directory);
        SqlClient client = new SqlClient(server)) {
      compare(client, client, "JOIN_FIXED_ORDER() HASH_JOIN()");
    }
  }

  @Test
  @Tag("system")
  void everyStrategyReturnsMysqlsRows() throws Exception {
    try (ServerFixture server = ServerFixture.start(directory);
        SqlClient client = new SqlClient(server);
        PrivateMysql mysql = PrivateMysql.start();
        SqlClient reference = new SqlClient(mysql.url("mysql"))) {
      reference.run("CREATE DATABASE joins");
      reference.run("USE joins");
      // MySQL's own semi-joins and materialized subqueries lose rows when collations are mixed.
      reference.run("SET optimizer_switch = 'semijoin=off,materialization=off'");
      compare(client, reference, "");
    }
  }

  private static void compare(SqlClient client, SqlClient reference, String referenceHints)
      throws SQLException {
    JoinGenerator generator = new JoinGenerator(SEED);
    for (String statement : generator.createTables()) {
      for (SqlClient each : Stream.of(client, reference).distinct().toList()) {
        each.run(statement);
      }
    }
    Random random = new Random(SEED);
    SoftAssertions checks = new SoftAssertions();
    for (int i = 0; i < QUERIES && checks.errorsCollected().size() < 5; i++) {
      JoinGenerator.Query query = generator.next();
      List<String> all = reference.rows(query.withoutLimit(referenceHints, ""));
      List<String> variants = new ArrayList<>(List.of(query.withHints("", "")));
      for (String subQueries : SUBQUERY_HINTS) {
        List<String> order = new ArrayList<>(query.aliases());
        Collections.shuffle(order, random);
        String method = List.of("", "HASH_JOIN()", "NO_BNL()").get(random.nextInt(3));
        variants.add(
            query.withHints("JOIN_ORDER(" + String.join(", ", order) + ") " + method, subQueries));
      }
      for (String variant : variants) {
        List<String> actual = client.rows(variant);
        checks.check(() -> check(query, "seed " + SEED + ": " + variant, actual, all));
      }
      client.run("SET polarj_batch_execution = FORCED");
      List<String> onBatches = client.rows(variants.getFirst());
      client.run("SET polarj_batch_execution = DEFAULT");
      checks.check(() ->
          check(query, "seed " + SEED + ", on batches: " + variants.getFirst(), onBatches, all));
    }
    checks.assertAll();
  }

  /** LIMIT may choose among rows that ORDER BY does not distinguish. */
  private static void check(
      JoinGenerator.Query query, String description, List<String> actual, List<String> all) {
    int count = query.limit() == 0 ? all.size() : Math.min(query.limit(), all.size());
    assertThat(actual.size()).as(description).isEqualTo(count);
    Map<String, Integer> available = new HashMap<>();
    all.forEach(row -> available.merge(row, 1, Integer::sum));
    for (int i = 0; i < count; i++) {
      assertThat(available.merge(actual.get(i), -1, Integer::sum))
          .as("row %s of %s", actual.get(i), description)
          .isNotNegative();
      assertThat(sortKey(query, actual.get(i)))
          .as(description)
          .isEqualTo(sortKey(query, all.get(i)));
    }
  }

  private static List<String> sortKey(JoinGenerator.Query query, String row) {
    return Arrays.stream(row.split("\\|")).limit(query.orderColumns()).toList();
  }
}
