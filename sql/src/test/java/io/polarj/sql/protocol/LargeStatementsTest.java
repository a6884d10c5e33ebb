package io.polarj.sql.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.lex.StatementLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Long and deeply nested statements either work or are refused with an error that names the limit.
 */
@Tag("slow")
class LargeStatementsTest {
  @TempDir static Path directory;
  @AutoClose private static ServerFixture server;
  @AutoClose private RawClient client;

  @BeforeEach
  void connect() throws IOException {
    client = RawClient.connect(server.port);
  }

  @BeforeAll
  static void start() throws IOException {
    server = ServerFixture.start(directory);
    try (RawClient setup = RawClient.connect(server.port)) {
      setup.run("CREATE TABLE t (id INT PRIMARY KEY, n INT)");
      setup.run("INSERT INTO t VALUES (1, 1), (9999, 9999), (20000, 20000)");
    }
  }

  private static String joined(int count, String term, String separator) {
    return IntStream.range(0, count)
        .mapToObj(i -> term.replace("#", Integer.toString(i)))
        .collect(Collectors.joining(separator));
  }

  private List<String> ids(String condition) throws IOException {
    return client.run("SELECT id FROM t WHERE " + condition + " ORDER BY id").values();
  }

  @Test
  void tenThousandTermsWork() throws IOException {
    for (String term : List.of("id = #", "n = #", "(id = # AND n = #)")) {
      assertThat(ids(joined(10_000, term, " OR "))).containsExactly("1", "9999");
    }
    assertThat(ids(joined(10_000, "id <> #", " AND "))).containsExactly("20000");
  }

  @Test
  void longInListsOnAnIndexDeleteOnlyMatchingRows() throws IOException {
    client.run("CREATE TABLE pairs (a INT, b INT, PRIMARY KEY (a, b))");
    client.run("INSERT INTO pairs VALUES (1, 1), (1, 500), (9000, 1)");
    String hundred = joined(100, "#", ",");
    client.run("SET sql_safe_updates = 1"); // makes the planner use the index
    client.run("DELETE FROM pairs WHERE a IN (" + hundred + ") AND b IN (" + hundred + ")");
    assertThat(client.run("SELECT b FROM pairs").values()).containsExactly("500", "1");
    client.run("DELETE FROM pairs WHERE a IN (" + joined(5000, "#", ",") + ")");
    assertThat(client.run("SELECT a FROM pairs").values()).containsExactly("9000");
  }

  @Test
  void longUnionWorks() throws IOException {
    assertThat(client.run(joined(1000, "SELECT #", " UNION ALL ")).values())
        .hasSize(1000)
        .startsWith("0", "1", "2")
        .endsWith("999");
  }

  @Test
  void nestingUpToTheLimitsWorks() throws IOException {
    assertThat(ids("(".repeat(1000) + "n = 1" + " OR n = 2)".repeat(1000))).containsExactly("1");
    assertThat(ids("n" + " + 1".repeat(3900) + " = 3901")).containsExactly("1");
  }

  @Test
  void statementsPastTheLimitsAreRefused() throws IOException {
    for (String expression :
        List.of(
            "(".repeat(1001) + "1" + ")".repeat(1001),
            "1" + " + 1".repeat(5000),
            "NOT ".repeat(5000) + "1",
            "NULLIF(".repeat(40) + "1" + ", 2)".repeat(40))) {
      assertThat(client.query("SELECT " + expression).error()).isEqualTo(1436);
    }
    assertThat(client.query("SELECT 1 FROM " + joined(300, "t AS t#", ",")).error())
        .isEqualTo(1116);
    assertThat(client.query("SELECT " + "9".repeat(1_000_000)).error()).isEqualTo(3170);
    assertThat(client.query("SELECT 1" + ",1".repeat((int) StatementLimits.MAX_TOKENS / 2)).error())
        .isEqualTo(3170);
    assertThat(ids("n = 1")).containsExactly("1");
  }

  @Test
  void unclosedParenthesesAreSyntaxErrors() throws IOException {
    assertThat(client.query("SELECT 1 FROM t JOIN t u JOIN (t v").error()).isEqualTo(1064);
    assertThat(client.query("SELECT " + "(".repeat(900) + "1").error()).isEqualTo(1064);
  }
}
