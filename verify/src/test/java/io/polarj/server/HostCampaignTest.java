package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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
  void threeHostsServeDuringAPartitionAndTheirBackupRestores(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
    check(Tool.run(line(directory, "--rounds=1", "--faults=drop-outgoing"), SLICE), 1);
  }

  @Test
  @Tag("nightly")
  @Timeout(value = 6, unit = TimeUnit.HOURS) // Each wait of the campaign has its own deadline.
  void theyAlsoSurviveFreezesAndMaintenance(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
    if (Boolean.getBoolean("polarj.campaign")) {
      check(Tool.run(line(directory, "--rounds=200", "--standby")), 200);
    } else {
      check(
          Tool.run(
              line(directory, "--rounds=4", "--faults=growth,freeze-host,restart,replace"), SLICE),
          4);
    }
  }

  @Test
  @Tag("nightly")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void everyOutcomeIsKnownAfterBrokenLinksAndTwoFailovers(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
    Tool campaign =
        Tool.run(
            line(directory, "--rounds=2", "--faults=break-links,kill-successor", "--standby"),
            Stream.of(SLICE)
                .filter(option -> !option.equals("--no-processes"))
                .toArray(String[]::new));
    check(campaign, 2);
    assertThat(campaign.out()).contains("the promoted standby has");
  }

  @Test
  @Tag("nightly")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void instancesKeepTheirOwnHistoriesAndClients(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
    Tool campaign =
        Tool.run(
            line(directory, "--rounds=2", "--faults=kill-host,replace", "--instances=2"), SLICE);
    check(campaign, 2);
    assertThat(campaign.out())
        .contains("primary of i2 closed no client", "instance i2: no anomalies");
  }

  private static String[] line(Path directory, String... options) {
    String seed = "--seed=" + Long.getLong("polarj.seed", 4);
    return Stream.concat(Stream.of("bench", "hosts", "--in=" + directory, seed), Stream.of(options))
        .toArray(String[]::new);
  }

  private static void check(Tool campaign, int rounds) {
    System.out.print(campaign.out());
    assertThat(campaign.code()).as(campaign.err()).isZero();
    assertThat(campaign.out())
        .contains("round " + rounds + " ", "equals its source", "no anomalies");
  }
}
