package io.polarj.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.JvmCaches;
import io.polarj.server.cluster.TestPorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
class ScaleCommandTest {
  @Test
  void aSmallRunMeasuresEveryOperationAndRemovesItsCluster(@TempDir Path directory)
      throws IOException {
    StringWriter output = new StringWriter();

    int exitCode =
        new CommandLine(new ScaleCommand())
            .setOut(new PrintWriter(output))
            .execute(
                "--scenarios=DATA",
                "--sizes=3",
                "--failovers=1",
                "--set=disk.wal.size=32M",
                "--port=" + TestPorts.freeBase(),
                "--in=" + directory);

    assertThat(exitCode).isZero();
    assertThat(output.toString())
        .contains("| | 3 MiB |", "| Failover, s |", "| Check, s |", "| DROP TABLE, s |")
        .containsPattern("\\| Live heap of a primary, MiB \\| [1-9]");
    assertThat(directory).isEmptyDirectory();
  }
}
