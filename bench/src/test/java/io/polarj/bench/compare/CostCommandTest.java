package io.polarj.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.BenchCommand;
import io.polarj.bench.TestServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@NullMarked
final class CostCommandTest {
  private static final long SELF = ProcessHandle.current().pid();

  private final StringWriter output = new StringWriter();

  private int cost(String arguments) {
    output.getBuffer().setLength(0);
    return new CommandLine(new BenchCommand())
        .setOut(new PrintWriter(output))
        .setErr(new PrintWriter(output))
        .execute(("cost " + arguments).split(" "));
  }

  @Test
  @Tag("heavy")
  @Tag("nightly")
  void theCSysbenchIsMeasuredAndItsErrorsAreReported(@TempDir Path data, @TempDir Path directory)
      throws Exception {
    Path results = directory.resolve("results.json");
    String common = " --pids=a=" + SELF + " --table-size=100 --threads=1 --warmup=0 --time=5";
    try (TestServer server = new TestServer(data)) {
      String writable = "a=" + server.endpoint("db").url();
      assertThat(cost(writable + common + " --reuse --results=" + results))
          .as("%s", output)
          .isZero();
      assertThat(output.toString()).contains("Innodb_log_writes", "(client)");
      Cost cost = new CostLog(Optional.of(results)).costs().getFirst();
      assertThat(cost.measured()).hasSize(5);
      assertThat(cost.total().totalCpuNanos()).isPositive();
      assertThat(cost.total().switches()).isPositive();
      assertThat(cost.machine().busyTicks()).isPositive();

      assertThat(cost("a=" + server.readOnlyEndpoint("db").url() + common + " --reuse")).isOne();
      assertThat(output.toString()).contains("cost: a: sysbench has ended: FATAL");

      Files.writeString(results, "notes");
      assertThat(cost(writable + common + " --results=" + results)).isOne();
      assertThat(results).hasContent("notes");
    }
  }

  @Test
  void wrongArgumentsAreRefusedBeforeAnyConnectionOrSignal(@TempDir Path data) throws Exception {
    Process other = new ProcessBuilder("cat").start();
    try (TestServer server = new TestServer(data)) {
      String a = "a=" + server.endpoint("db").url();
      String pair = a + " b=" + server.endpoint("db").url() + " --paired --pids=a=" + other.pid();
      String single = a + " --pids=a=" + other.pid();
      Map<String, String> refusals =
          Map.of(
              a,
              "--pids a=PID",
              a + " --pids=a=0",
              "not a list of positive numbers",
              a + " --pids=a=999999999",
              "there is no process",
              a + "?sslMode=trust",
              "no options other than",
              single + " --replicas=c=1",
              "No server is named 'c'",
              single + " --workloads=random_insert",
              "is not one of",
              single + " --paired",
              "exactly two servers",
              pair + " --pids=b=" + other.pid(),
              "share no process",
              pair + " --pids=b=" + SELF,
              "would stop this command",
              pair + " --pids=b=" + other.pid() + " --time=29",
              "at least 30");
      refusals.forEach((arguments, message) -> {
        assertThat(cost(arguments)).as(arguments).isEqualTo(2);
        assertThat(output.toString()).contains(message);
      });
    } finally {
      other.destroyForcibly();
    }
  }
}
