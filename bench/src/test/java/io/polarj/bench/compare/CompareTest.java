package io.polarj.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.bench.BenchCommand;
import io.polarj.bench.TestServer;
import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedWorkload;
import io.polarj.bench.jdbc.Workload.Measurement;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("heavy")
@Tag("nightly")
class CompareTest {
  private final StringWriter errors = new StringWriter();
  @TempDir private Path directory;

  private int bench(String... arguments) {
    return new CommandLine(new BenchCommand()).setErr(new PrintWriter(errors)).execute(arguments);
  }

  private static List<Measurement> rounds(double... throughputs) {
    return Arrays.stream(throughputs)
        .mapToObj(value -> new Measurement(value, 1, 2, 3, 0, List.of(value)))
        .toList();
  }

  @Test
  void ratioComparesMedians() {
    Comparison.Series series =
        Comparison.Series.of("b", rounds(900, 10, 30), List.of(), rounds(25, 1, 15, 70));
    assertThat(series.median()).isEqualTo(30);
    assertThat(series.ratioText()).isEqualTo("1.50");
    assertThat(Comparison.Series.of("b", rounds(1), List.of(), rounds(0)).ratioText())
        .isEqualTo("n/a");
  }

  @Test
  void largeTableReportsEveryStepAndDropsItsTable(@TempDir Path data) throws Exception {
    Path html = directory.resolve("report.html");
    Path json = directory.resolve("report.json");
    try (TestServer server = new TestServer(data)) {
      int exitCode =
          bench(
              "compare",
              "a=" + server.endpoint("first").url(),
              "b=" + server.endpoint("second").url(),
              "--workloads=large_table",
              "--large-table-size=1001",
              "--rounds=2",
              "--warmup=0",
              "--report=" + html,
              "--json=" + json);
      assertThat(exitCode).as("%s", errors).isZero();
      assertThat(server.endpoint("first").existing(List.of("sbtest_large"))).isEmpty();
    }
    JsonNode steps = new ObjectMapper().readTree(json.toFile()).at("/timings/0/steps");
    assertThat(steps.findValuesAsText("name"))
        .containsExactly(
            "load", "full scan", "ADD COLUMN", "CREATE INDEX", "UPDATE", "DELETE", "total");
    JsonNode update = steps.at("/4/series");
    assertThat(update.at("/1/result").asText()).isEqualTo("250");
    assertThat(update.at("/1/roundSeconds")).hasSize(2);
    assertThat(update.at("/1/ratio").asDouble())
        .isEqualTo(
            update.at("/1/medianSeconds").asDouble() / update.at("/0/medianSeconds").asDouble());
    assertThat(Files.readString(html)).contains("CREATE INDEX in seconds", "b / a");
  }

  @Test
  void everydayWorkGivesEqualResultsAndDropsItsDatabase(@TempDir Path data) throws Exception {
    Path json = directory.resolve("report.json");
    try (TestServer server = new TestServer(data)) {
      int exitCode =
          bench(
              "compare",
              "a=" + server.endpoint("first").url(),
              "b=" + server.endpoint("second").url(),
              "--workloads=everyday",
              "--everyday-size=1000",
              "--rounds=1",
              "--warmup=0",
              "--report=" + directory.resolve("report.html"),
              "--json=" + json);
      assertThat(exitCode).as("%s", errors).isZero();
      assertThatThrownBy(() -> server.endpoint("first_everyday").connect())
          .hasMessageContaining("Unknown database");
    }
    Map<String, String> results = new HashMap<>();
    for (JsonNode step : new ObjectMapper().readTree(json.toFile()).at("/timings/0/steps")) {
      results.put(step.get("name").asText(), step.at("/series/1/result").asText());
    }
    assertThat(results)
        .containsEntry("latest page of a join", "20 rows")
        .containsEntry("NOT IN", "1 rows")
        .containsKeys("migrations", "catalog queries", "cascading delete", "DROP DATABASE");
  }

  @Test
  void spatialQueriesFindTheSamePointsInBothEngines(@TempDir Path data) throws Exception {
    Path json = directory.resolve("report.json");
    try (TestServer server = new TestServer(data)) {
      int exitCode =
          bench(
              "compare",
              "a=" + server.endpoint("first").url(),
              "b="
                  + server.endpoint("second").url()
                  + "?sessionVariables=default_storage_engine=XENGINE",
              "--workloads=spatial",
              "--spatial-size=1000",
              "--rounds=1",
              "--warmup=0",
              "--report=" + directory.resolve("report.html"),
              "--json=" + json);
      assertThat(exitCode).as("%s", errors).isZero();
    }
    assertThat(
            new ObjectMapper()
                .readTree(json.toFile())
                .at("/timings/0/steps/0/series/1/result")
                .asText())
        .matches("[1-9]\\d+ rows, .*");
  }

  @Test
  void spaceIsReportedForBothEnginesOfOneServer(@TempDir Path data) throws Exception {
    try (TestServer server = new TestServer(data)) {
      Path json = data.resolve("results.json");
      assertThat(
              bench(
                  "compare",
                  "btree=" + server.endpoint("a").url(),
                  "lsm="
                      + server.endpoint("b").url()
                      + "?sessionVariables=default_storage_engine=XENGINE",
                  "--workloads=oltp_point_select",
                  "--tables=1",
                  "--table-size=5000",
                  "--threads=1",
                  "--rounds=1",
                  "--time=1",
                  "--warmup=0",
                  "--space",
                  "--report=" + data.resolve("report.html"),
                  "--json=" + json))
          .as("%s", errors)
          .isZero();
      JsonNode space = new ObjectMapper().readTree(json.toFile()).get("space");
      assertThat(space.findValuesAsText("engine")).containsExactly("InnoDB", "XENGINE");
      assertThat(space.get(1).get("bytes").asLong())
          .isBetween(1L, space.get(0).get("bytes").asLong() * 2 / 3);
    }
  }

  @Test
  void randomInsertsFallBetweenTheLoadedRows(@TempDir Path data) throws Exception {
    try (TestServer server = new TestServer(data)) {
      Endpoint endpoint = server.endpoint("a");
      for (String action : List.of("prepare", "run")) {
        assertThat(
                bench(
                    "sysbench",
                    "random_insert",
                    action,
                    "--table-size=2",
                    "--time=1",
                    "--seed=1",
                    "--url=" + endpoint.url()))
            .as("%s", errors)
            .isZero();
      }
      try (Connection connection = endpoint.connect();
          Statement statement = connection.createStatement();
          ResultSet halves =
              statement.executeQuery(
                  "SELECT SUM(id < 1 << 62), SUM(id >= 1 << 62), COUNT(*) % 10 FROM sbspread1")) {
        assertThat(halves.next()).isTrue();
        assertThat(Math.min(halves.getLong(1), halves.getLong(2))).isPositive();
        assertThat(halves.getLong(3)).isEqualTo(2);
      }
    }
  }

  @Test
  void resultThatDiffersBetweenServersIsAProblem() throws Exception {
    TimedWorkload workload =
        new TimedWorkload() {
          @Override
          public String name() {
            return "echo";
          }

          @Override
          public String description() {
            return "Returns the URL";
          }

          @Override
          public List<Dataset> datasets() {
            return List.of();
          }

          @Override
          public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
            stopwatch.time("seed", () -> seed);
            stopwatch.time("url", endpoint::url);
          }
        };
    List<Target> targets =
        List.of(
            new Target("a", new Endpoint("x", "root", "", false)),
            new Target("b", new Endpoint("y", "root", "", false)));
    List<String> problems = new ArrayList<>();
    new TimedRounds(
            targets,
            new Comparison.Method("", "", 2, 0, 0, 0, 1, false, 1),
            problems,
            new PrintStream(OutputStream.nullOutputStream()))
        .measure(workload);
    assertThat(problems).containsExactly("echo url: b returned y, but a returned x");
  }

  @Test
  void reportIsSelfContainedAndExistingTablesAreLeftAlone(@TempDir Path data) throws Exception {
    Path html = directory.resolve("report.html");
    Path json = directory.resolve("report.json");
    try (TestServer server = new TestServer(data)) {
      Endpoint first = server.endpoint("first");
      String[] compare = {
        "compare",
        "a=" + first.url() + "?keyPassword=secret",
        "<script>=" + server.endpoint("second").url(),
        "--workloads=oltp_read_write",
        "--table-size=100",
        "--threads=2",
        "--svg=" + directory.resolve("chart.svg"),
        "--rounds=1",
        "--time=1",
        "--warmup=0",
        "--report=" + html,
        "--json=" + json
      };
      assertThat(bench(compare)).as("%s", errors).isZero();
      assertThat(first.existing(List.of("sbtest1"))).isEmpty();
      assertThat(Files.readString(html))
          .contains(
              "<svg", "&lt;script&gt; / a", "burst: only 1 s, not warmed up", "oltp_read_write")
          .doesNotContain("<script", "secret", "src=", "href=");
      JsonNode results = new ObjectMapper().readTree(json.toFile());
      assertThat(results.at("/results/0/series")).hasSize(2);
      assertThat(results.at("/results/0/series/0/rounds/0/perSecond")).hasSize(1);
      assertThat(results.at("/results/0/series/0/conditions/0/sustained").asText())
          .isEqualTo("false");
      assertThat(results.at("/loads/1/seconds").asDouble()).isPositive();
      assertThat(Files.readString(directory.resolve("chart.svg")))
          .contains("<polyline", "&lt;script&gt;: mean", "burst");

      assertThat(
              bench("sysbench", "oltp_insert", "prepare", "--table-size=1", "--url=" + first.url()))
          .isZero();
      assertThat(bench(compare)).isEqualTo(1);
      assertThat(errors.toString()).contains("a: tables [sbtest1] already exist", "--reuse");
      assertThat(first.existing(List.of("sbtest1"))).hasSize(1);
    }
  }
}
