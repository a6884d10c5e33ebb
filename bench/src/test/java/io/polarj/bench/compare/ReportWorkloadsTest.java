package io.polarj.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.bench.BenchCommand;
import io.polarj.bench.TestServer;
import io.polarj.bench.jdbc.Answer;
import io.polarj.bench.jdbc.DuckDb;
import io.polarj.bench.jdbc.Endpoint;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The comparison of reports: DuckDB as a target, the events workload and the writer. */
@NullMarked
@Tag("heavy")
class ReportWorkloadsTest {
  private static final String UNUSED_SERVER = "a=jdbc:mariadb://127.0.0.1:1/unused";

  private final StringWriter errors = new StringWriter();
  private final Path directory;

  ReportWorkloadsTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void eventsHaveEqualAnswersUntilOneValueDiffers(@TempDir Path data) throws Exception {
    try (TestServer server = new TestServer(data)) {
      String[] options = {
        "duck=" + duckDbUrl(), driverOption(), "--workloads=events", "--events-size=2000", "--reuse"
      };
      assertThat(compare("polarj=" + server.endpoint("a").url(), options))
          .as("%s", errors)
          .isZero();
      JsonNode steps = results().at("/timings/0/steps");
      assertThat(steps).hasSize(13);
      assertThat(steps.findValuesAsText("result")).noneMatch(result -> result.startsWith("0 row"));

      execute(
          server.endpoint("a"),
          "UPDATE events SET revenue = revenue + 0.01 WHERE revenue > 0 ORDER BY id LIMIT 1");
      assertThat(compare("polarj=" + server.readOnlyEndpoint("a").url(), options)).isEqualTo(1);
      assertThat(results().get("loads")).isEmpty();
      assertThat(errors.toString())
          .contains("events daily totals: duck returned the row 2025-01-")
          .doesNotContain("daily users");
    }
  }

  @Test
  @Tag("nightly")
  void tpchHasEqualAnswersWhileTheWriterChangesRows(@TempDir Path data) throws Exception {
    try (TestServer server = new TestServer(data)) {
      Endpoint primary = server.endpoint("a");
      String[] tpch = {"--workloads=tpch", "--scale=0.01", "--reuse", "--queries=6"};
      assertThat(compare("primary=" + primary.url(), tpch)).as("%s", errors).isZero();
      int exitCode =
          compare(
              "replica=" + server.readOnlyEndpoint("a").url(),
              "duck=" + duckDbUrl(),
              driverOption(),
              "--workloads=tpch",
              "--scale=0.01",
              "--reuse",
              "--writer=replica=" + primary.url());
      assertThat(exitCode).as("%s", errors).isZero();
      JsonNode writers = results().at("/timings/0/writers");
      assertThat(writers.findValuesAsText("server")).containsExactly("replica");
      assertThat(value(primary, "SELECT COUNT(*) FROM lineitem WHERE l_comment LIKE 'updated %'"))
          .isBetween(1L, writers.at("/0/updates").asLong());
      assertThat(Files.readString(directory.resolve("report.html"))).contains("of 200 requested");
    }
  }

  @Test
  void writerCountsItsCommitsAndNeverExceedsItsRate(@TempDir Path data) throws Exception {
    try (TestServer server = new TestServer(data)) {
      Endpoint endpoint = server.endpoint("a");
      endpoint.createDatabase();
      execute(endpoint, "CREATE TABLE t (id INT PRIMARY KEY, n INT)");
      execute(endpoint, "INSERT INTO t VALUES (1, 0)");
      PacedWriter writer = new PacedWriter(endpoint, 50);
      PacedWriter.Progress progress = write(writer, "UPDATE t SET n = n + 1", 20);
      assertThat(progress.updates())
          .isEqualTo(value(endpoint, "SELECT n FROM t"))
          .isBetween(20L, 1 + (long) (50 * progress.seconds()));

      assertThatThrownBy(() -> write(writer, "UPDATE t SET n = 0 WHERE id = 2", 1))
          .hasMessageContainingAll("writer on " + endpoint, "no row matches");
    }
  }

  @Test
  void doublesMustAgreeWithEveryDigitOfADecimal() throws Exception {
    try (DuckDb database = new DuckDb(driverJar(), DuckDb.SCHEME);
        Connection connection = endpoint(database).connect();
        Statement statement = connection.createStatement()) {
      String[][] equal = {
        {"(0.6667)", "(2 / 3)"},
        {"(0.13)", "(1 / 8)"},
        {"(1.50)", "(1.5)"},
        {"(7::BIGINT)", "(7.00)"},
        {"(0.1e0 + 0.2e0)", "(0.3e0)"},
        {"(1, NULL), (2, 'a')", "(2, 'a'), (1, NULL)"},
        {"(0.33, 'a'), (0.33, 'b')", "(0.331e0, 'a'), (0.329e0, 'b')"}
      };
      String[][] different = {
        {"(0.6666)", "(2 / 3)"},
        {"(0.6668)", "(2 / 3)"},
        {"(0.5000)", "(0.5001e0)"},
        {"(0.67)", "(0.6667)"},
        {"(123456789012.34)", "(123456789012.35e0)"},
        {"(1.000000000001e0)", "(1e0)"},
        {"(NULL)", "(0)"},
        {"(NULL)", "('NULL')"},
        {"('a')", "('A')"},
        {"(1), (1), (2)", "(1), (2), (2)"},
        {"(1)", "(1), (1)"},
        {"(1)", "(1, 1)"}
      };
      for (String[][] pairs : List.of(equal, different)) {
        for (String[] pair : pairs) {
          Answer left = Answer.of(statement, "VALUES " + pair[0]);
          Answer right = Answer.of(statement, "VALUES " + pair[1]);
          assertThat(List.of(left.difference(right), right.difference(left)))
              .as("%s and %s", pair[0], pair[1])
              .allMatch(difference -> difference.isEmpty() == (pairs == equal));
        }
      }
    }
  }

  @Test
  void duckDbNeitherInstallsNorLoadsExtensions() throws Exception {
    try (DuckDb database = new DuckDb(driverJar(), DuckDb.SCHEME + ";threads=1")) {
      String disabled =
          "SELECT COUNT(*) FROM duckdb_settings() WHERE value = 'false'"
              + " AND name IN ('autoinstall_known_extensions', 'autoload_known_extensions')";
      assertThat(value(endpoint(database), disabled)).isEqualTo(2);
      assertThat(database.settings()).containsEntry("threads", "1");
    }
  }

  @Test
  void unusableArgumentsAreRefusedWithTheRemedy() throws Exception {
    String duck = "duck=" + duckDbUrl();
    String version = driverJar().getFileName().toString().replaceAll(".*-|\\.jar", "");
    String download = "mvn dependency:copy -Dartifact=org.duckdb:duckdb_jdbc:" + version;
    Path otherFile = Files.createFile(directory.resolve("other.jar"));
    assertRefused(download, duck, "--workloads=tpch");
    assertRefused(download, duck, "--duckdb-driver=" + directory.resolve("missing.jar"));
    assertRefused("is not DuckDB's JDBC driver", duck, "--duckdb-driver=" + otherFile);
    assertRefused("only --workloads tpch, tpcds and events", duck, driverOption());
    assertRefused("only --workloads tpch", duck, driverOption(), "--workloads=tpch,spatial");
    assertRefused("need each other", duck, driverOption(), "--workloads=tpcds");
    assertRefused("need each other", UNUSED_SERVER, "--tpcds-queries=" + otherFile);
    assertRefused(
        "not a readable", UNUSED_SERVER, "--workloads=tpcds", "--tpcds-queries=" + directory);
    assertRefused(
        "two files are named",
        UNUSED_SERVER,
        "--workloads=tpcds",
        "--tpcds-queries=" + otherFile + "," + otherFile);
    assertRefused("--space cannot", duck, driverOption(), "--workloads=tpch", "--space");
    assertRefused("not DuckDB", duck, driverOption(), "--writer=" + duck);
    assertRefused("no server is named 'ba'", UNUSED_SERVER, "--writer=b" + UNUSED_SERVER);
    assertRefused("needs --workloads tpch", UNUSED_SERVER, "--writer=" + UNUSED_SERVER);
    assertRefused("--update-rate needs --writer", UNUSED_SERVER, "--update-rate=5");
    assertThat(directory.resolve("peer.duckdb")).doesNotExist();
  }

  private void assertRefused(String message, String server, String... options) {
    errors.getBuffer().setLength(0);
    assertThat(compare(server, options)).isEqualTo(2);
    assertThat(errors.toString().lines().findFirst().orElseThrow()).contains(message);
  }

  /** Runs the writer until it has begun {@code count} updates. */
  private static PacedWriter.Progress write(PacedWriter writer, String update, int count)
      throws Exception {
    AtomicInteger begun = new AtomicInteger();
    return writer.during(
        () -> await().atMost(Duration.ofMinutes(1)).until(() -> begun.get() >= count),
        () -> {
          begun.incrementAndGet();
          return update;
        });
  }

  private int compare(String firstServer, String... options) {
    List<String> arguments = new ArrayList<>(List.of("compare", firstServer));
    arguments.addAll(List.of(options));
    arguments.addAll(List.of("--rounds=1", "--warmup=0"));
    arguments.add("--report=" + directory.resolve("report.html"));
    arguments.add("--json=" + directory.resolve("report.json"));
    return new CommandLine(new BenchCommand())
        .setErr(new PrintWriter(errors))
        .execute(arguments.toArray(String[]::new));
  }

  private JsonNode results() throws Exception {
    return new ObjectMapper().readTree(directory.resolve("report.json").toFile());
  }

  private String duckDbUrl() {
    return DuckDb.SCHEME + directory.resolve("peer.duckdb");
  }

  private static Endpoint endpoint(DuckDb database) {
    return new Endpoint(DuckDb.SCHEME, "", "", false, Optional.of(database));
  }

  private static String driverOption() throws Exception {
    return "--duckdb-driver=" + driverJar();
  }

  private static Path driverJar() throws Exception {
    Class<?> driver =
        ReportWorkloadsTest.class.getClassLoader().loadClass("org.duckdb.DuckDBDriver");
    return Path.of(driver.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static void execute(Endpoint endpoint, String sql) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static long value(Endpoint endpoint, String query) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      assertThat(row.next()).isTrue();
      return row.getLong(1);
    }
  }
}
