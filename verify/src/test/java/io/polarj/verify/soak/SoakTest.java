package io.polarj.verify.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("exclusive")
@Tag("nightly")
class SoakTest {
  @Test
  void aShortRunSamplesEveryMetricAndRemovesItsCluster(@TempDir Path directory) throws IOException {
    Path csv = directory.resolve("samples.csv");
    int exitCode =
        new CommandLine(new SoakCommand())
            .execute(
                "--time=4",
                "--rows=500",
                "--rate=100",
                "--set=raft.election=400",
                "--port=" + TestPorts.freeBase(),
                "--in=" + directory,
                "--csv=" + csv);
    assertThat(exitCode).isZero();
    List<String> lines = Files.readAllLines(csv);
    assertThat(lines).hasSize(5);
    assertThat(lines.getFirst())
        .startsWith("second,operations_s,heap_mib,resident_mib,descriptors,threads,disk_mib");
    assertThat(List.of(lines.getLast().split(",", -1)).subList(2, 7))
        .allMatch(value -> Double.parseDouble(value) > 10);
    assertThat(directory.toFile().list()).containsExactly("samples.csv");
  }

  @Test
  void damagedDataViolatesEachInvariant(@TempDir Path directory) throws Exception {
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(directory)) {
      Endpoint primary =
          new Endpoint("jdbc:mariadb://127.0.0.1:" + cluster.port() + "/soak", "root", "", true);
      SoakData data = new SoakData(10);
      data.load(primary, new SplittableRandom(1));
      assertThat(data.finalViolations(primary)).isEmpty();
      try (Client client = new Client(primary)) {
        client.run(
            "UPDATE account_xengine SET balance = 1 WHERE id = 1",
            "DELETE FROM account_innodb WHERE id = 1",
            "DELETE FROM queue_xengine LIMIT 1",
            "UPDATE document_innodb SET body = 'x' WHERE id = 1");
      }
      data.countTransfer();
      assertThat(data.violations(primary)).hasSize(4);
      assertThat(data.finalViolations(primary)).hasSize(5);
    }
  }
}
