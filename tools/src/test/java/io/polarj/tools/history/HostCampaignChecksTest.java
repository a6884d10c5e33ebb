package io.polarj.tools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The plan, the checks and the report of a campaign on three hosts, without a cluster. */
@NullMarked
final class HostCampaignChecksTest {
  private static final Set<HostFault> ALL = EnumSet.allOf(HostFault.class);
  private static final List<HostRound.Role> ROLES = List.of(HostRound.Role.values());

  @Test
  void aSeedDeterminesThePlanAndEveryFaultHasItsTurn() {
    for (long seed = 0; seed < 100; seed++) {
      List<HostRound> plan = HostRound.plan(ALL, ROLES, ALL.size(), seed);
      assertThat(HostRound.plan(ALL, ROLES, 200, seed)).startsWith(plan.toArray(HostRound[]::new));
      assertThat(plan).isNotEqualTo(HostRound.plan(ALL, ROLES, ALL.size(), seed + 1));
      assertThat(plan.stream().flatMap(round -> round.faults().stream())).containsAll(ALL);
      for (HostRound round : plan) {
        assertThat(round.faults().stream().map(HostFault::target))
            .doesNotHaveDuplicates()
            .isSorted();
      }
    }
  }

  @Test
  void onlyTheNamedFaultsAreInjected() {
    Set<HostFault> named = FaultDeck.parse(HostFault.class, List.of("kill-role", "idle"));
    assertThat(
            HostRound.plan(named, ROLES, 50, 1).stream().flatMap(round -> round.faults().stream()))
        .containsOnly(HostFault.KILL_ROLE, HostFault.IDLE);
    assertThatThrownBy(() -> FaultDeck.parse(HostFault.class, List.of("kill")))
        .hasMessageContainingAll("'kill' is not a fault", "kill-host");
  }

  @Test
  void aPauseCountsAtTheStartInTheMiddleAndBeforeItHasEnded() {
    Progress progress = new Progress(100);
    progress.succeeded(101, 130);
    assertThat(progress.longestPause(131)).isEqualTo(Duration.ofNanos(30));
    progress.succeeded(179, 180);
    assertThat(progress.longestPause(181)).isEqualTo(Duration.ofNanos(50));
    assertThat(progress.longestPause(250)).isEqualTo(Duration.ofNanos(70));
    progress.restart(1_000);
    assertThat(progress.longestPause(1_001)).isEqualTo(Duration.ofNanos(1));
  }

  @Test
  void anOperationFromBeforeAFaultShowsNoRecovery() {
    Progress progress = new Progress(0);
    progress.succeeded(10, 30);
    assertThat(progress.succeededAfter(20)).isFalse();
    progress.succeeded(31, 32);
    assertThat(progress.succeededAfter(20)).isTrue();
  }

  @Test
  void aLongPauseFailsTheCampaignAndTheReportNamesItsRound() {
    CampaignLog log = new CampaignLog(77, Path.of("/data/run"), Duration.ofSeconds(5));
    log.beginRound(1, "restart on h1");
    log.recordPause(Duration.ofSeconds(5), "a writer");
    log.requireShortPauses();
    log.beginRound(2, "kill-host on h3");
    log.recordPause(Duration.ofMillis(5_001), "a reader");
    log.recordPause(Duration.ofMillis(1), "a writer");

    assertThat(log.longestPause()).hasMillis(5_001);
    assertThatThrownBy(log::requireShortPauses)
        .hasMessageContaining("round 2: 5001 ms for a reader")
        .hasMessageNotContaining("round 1");
    assertThat(log.report("lost commit"))
        .containsSubsequence(
            "--seed 77", "round 2: lost commit", "restart on h1", "kill-host on h3", "/data/run");
  }

  @Test
  void missingDamagedAndForeignFillerRowsAreFound() {
    long first = checksum("00000000");
    long second = checksum("00000001");
    VolumeFiller.check(Map.of(0, first, 1, second), 2);
    assertThatThrownBy(() -> VolumeFiller.check(Map.of(0, first), 2)).hasMessageContaining("row 1");
    assertThatThrownBy(() -> VolumeFiller.check(Map.of(0, second, 1, second), 2))
        .hasMessageContaining("row 0");
    assertThatThrownBy(() -> VolumeFiller.check(Map.of(0, first, 1, second), 1))
        .hasMessageContaining("no client inserted");
  }

  private static long checksum(String digits) {
    CRC32 crc = new CRC32();
    crc.update(digits.repeat(32_768).getBytes(StandardCharsets.US_ASCII));
    return crc.getValue();
  }
}
