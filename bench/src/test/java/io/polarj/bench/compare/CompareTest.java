package io.polarj.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.bench.BenchCommand;
import io.polarj.bench.TestServer;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.Workload.Measurement;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CompareTest {
  private final StringWriter errors = new StringWriter();
  @TempDir private Path directory;

  private int bench(String... arguments) {
    return new CommandLine(new BenchCommand()).setErr(new PrintWriter(errors)).execute(arguments);
  }

  private static List<Measurement> rounds(double... throughputs) {
    return Arrays.stream(throughputs)
        .mapToObj(value -> new Measurement(value, 1, 2, 3, 0))
        .toList();
  }

  @Test
  void ratioComparesMedians() {
    Comparison.Series series =
        Comparison.Series.of("b", rounds(900, 10, 30), rounds(25, 1, 15, 70));
    assertThat(series.median()).isEqualTo(30);
    assertThat(series.ratioText()).isEqualTo("1.50");
    assertThat(Comparison.Series.of("b", rounds(1), rounds(0)).ratioText()).isEqualTo("n/a");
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
        "--rounds=1",
        "--time=1",
        "--warmup=0",
        "--report=" + html,
        "--json=" + json
      };
      assertThat(bench(compare)).as("%s", errors).isZero();
      assertThat(first.existing(List.of("sbtest1"))).isEmpty();
      assertThat(Files.readString(html))
          .contains("<svg", "&lt;script&gt; / a", "oltp_read_write")
          .doesNotContain("<script", "secret", "src=", "href=");
      assertThat(new ObjectMapper().readTree(json.toFile()).at("/results/0/series")).hasSize(2);

      assertThat(
              bench("sysbench", "oltp_insert", "prepare", "--table-size=1", "--url=" + first.url()))
          .isZero();
      assertThat(bench(compare)).isEqualTo(1);
      assertThat(errors.toString()).contains("a: tables [sbtest1] already exist", "--reuse");
      assertThat(first.existing(List.of("sbtest1"))).hasSize(1);
    }
  }
}
