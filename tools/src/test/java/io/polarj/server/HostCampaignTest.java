package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A few rounds of {@code polarj bench hosts}, or 200 in a campaign. */
@Tag("system")
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@NullMarked
final class HostCampaignTest {
  /**
   * Each of the faults leads one round, whatever the seed. The pause limit is beyond every wait,
   * only the first backup is due, and failures are detected late, so that a slow machine changes no
   * result.
   */
  private static final String[] SLICE = {
    "--rounds=5",
    "--faults=growth,drop-outgoing,freeze-host,restart,replace",
    "--no-processes",
    "--think=400",
    "--set=raft.election=3s",
    "--set=failover.timeout=6s",
    "--max-pause=3600",
    "--set=backup.schedule=24h",
    "--set=backup.keep=all",
    "--set=backup.verify.period=off"
  };

  @Test
  @Timeout(value = 6, unit = TimeUnit.HOURS) // Each wait of the campaign has its own deadline.
  void threeHostsServeDuringFaultsAndTheirBackupRestores(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
    String[] line = {
      "bench", "hosts", "--in=" + directory, "--seed=" + Long.getLong("polarj.seed", 4)
    };
    Tool campaign =
        Boolean.getBoolean("polarj.campaign")
            ? Tool.run(line, "--rounds=200")
            : Tool.run(line, SLICE);
    System.out.print(campaign.out());
    assertThat(campaign.code()).as(campaign.err()).isZero();
    assertThat(campaign.out()).contains("round 5 ", "equals its source", "no anomalies");
  }
}
