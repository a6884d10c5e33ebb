package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One round each of kill, freeze and switchover on real processes; 100 rounds in a campaign. */
final class FailoverHistoryTest {
  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void historyHasNoAnomalies(@TempDir Path directory) throws IOException {
    String rounds = Boolean.getBoolean("polarj.campaign") ? "100" : "3";
    Tool trial =
        Tool.run(
            "bench",
            "history",
            "--rounds=" + rounds,
            "--writers=4",
            "--port=" + TestPorts.freeBase(),
            "--in=" + directory);
    assertThat(trial.done().out())
        .contains("| KILL |", "| FREEZE |", "| SWITCHOVER |", "no anomalies");
  }
}
