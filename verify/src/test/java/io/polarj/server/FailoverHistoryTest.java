package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** One round each of kill, freeze and switchover on real processes; 100 rounds in a campaign. */
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
final class FailoverHistoryTest {
  /** Full disks need root. The commit limit is wide, because a test must not depend on timing. */
  @Test
  @Tag("system")
  @Tag("nightly")
  @Timeout(value = 90, unit = TimeUnit.MINUTES)
  void theClusterRecoversFromCombinedFaultsAndItsBackupRestores(@TempDir Path directory)
      throws IOException {
    boolean root = System.getProperty("user.name").equals("root");
    Tool trial =
        Tool.run(
            "bench",
            "history",
            "--faults=kill,slow-server,paused-server,full-volume,lost-archive"
                + (root ? ",full-disk" : ""),
            "--rounds=" + (Boolean.getBoolean("polarj.campaign") ? 100 : 6),
            "--max-commit=60",
            "--writers=4",
            "--readers=1",
            "--no-standby",
            "--port=" + TestPorts.freeBase(),
            "--in=" + directory);
    assertThat(trial.done().out()).contains("full-volume", "equals its source", "no anomalies");
  }

  @Test
  @Tag("nightly")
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
