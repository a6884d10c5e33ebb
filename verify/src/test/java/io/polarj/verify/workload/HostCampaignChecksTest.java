package io.polarj.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.FaultDeck;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.ThreeHosts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The plan, the checks and the report of a campaign on three hosts, without a cluster. */
@NullMarked
final class HostCampaignChecksTest {
  private static final Set<Fault> ALL = ThreeHosts.FAULTS;

  private static List<Round> plan(Set<Fault> faults, int rounds, long seed) {
    return new FaultDeck(faults, seed).overlapping().limit(rounds).toList();
  }

  @Test
  void aSeedDeterminesThePlanAndEveryFaultHasItsTurn() {
    for (long seed = 0; seed < 100; seed++) {
      List<Round> plan = plan(ALL, ALL.size(), seed);
      assertThat(plan(ALL, 200, seed)).startsWith(plan.toArray(Round[]::new));
      assertThat(plan).isNotEqualTo(plan(ALL, ALL.size(), seed + 1));
      assertThat(plan.stream().flatMap(round -> round.faults().stream())).containsAll(ALL);
      for (Round round : plan) {
        assertThat(round.faults().stream().map(Fault::target)).doesNotHaveDuplicates().isSorted();
      }
    }
  }

  @Test
  void onlyTheNamedFaultsAreInjected() {
    Set<Fault> named = Fault.parse(List.of("kill-role", "idle"), ALL);
    assertThat(plan(named, 50, 1).stream().flatMap(round -> round.faults().stream()))
        .containsOnly(Fault.KILL_ROLE, Fault.IDLE);
    assertThatThrownBy(() -> Fault.parse(List.of("kill"), ALL))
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
    PauseLimit pauses = new PauseLimit(Duration.ofSeconds(5), "--max-pause");
    pauses.record(1, Duration.ofSeconds(5), "a writer");
    pauses.check();
    pauses.record(2, Duration.ofMillis(5_001), "a reader");
    pauses.record(2, Duration.ofMillis(1), "a writer");

    assertThat(pauses.longest()).hasMillis(5_001);
    assertThatThrownBy(pauses::check)
        .hasMessageContaining("round 2: 5001 ms for a reader")
        .hasMessageNotContaining("round 1");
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
