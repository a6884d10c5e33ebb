package io.polarj.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sim.cluster.ClusterOptions.Trait;
import io.polarj.storage.raft.InjectedBug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PolarCtrl, ChunkServers and PolarSwitches under seeded chaos; every failure names its seed. */
class ClusterScenarioTest {
  private static final ClusterOptions SNAPSHOTS =
      ClusterOptions.DEFAULT.with(Trait.SNAPSHOTS).writtenByOne();
  private static final int FIRST_SEED = 1;
  private static final int SEEDS = 30;

  @Test
  void lawsHoldForASliceOfSeeds() {
    long checkpoints = 0;
    long torn = 0;
    long repaired = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      ClusterReport report = ClusterScenario.run(seed, ClusterOptions.DEFAULT);
      assertThat(report.passed()).as(report.toString()).isTrue();
      assertThat(report.finished()).as(report.toString()).isPositive();
      checkpoints += report.checkpoints();
      torn += report.tornSectors();
      repaired += report.repaired();
    }
    assertThat(checkpoints).isPositive();
    assertThat(torn).as("some write was torn").isPositive();
    assertThat(repaired).as("some sector was repaired").isPositive();
  }

  @Test
  void nothingRottenIsReadAndEverythingIsRepairedHoweverFastItRots() {
    long repaired = 0;
    for (long seed = 1; seed <= 10; seed++) {
      ClusterReport report = ClusterScenario.run(seed, ClusterOptions.DEFAULT.with(Trait.BIT_ROT));
      assertThat(report.passed()).as(report.toString()).isTrue();
      repaired += report.repaired();
    }
    assertThat(repaired).isPositive();
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 15, 18, 23, 449, 925}) // each did not recover once
  void clusterRecoversFromAPowerCutOfAll(long seed) {
    assertRecovers(seed, ClusterOptions.DEFAULT.with(Trait.POWER_CUT));
  }

  @ParameterizedTest
  // In 83, 266 and 333 a copy stood still once, in 25 a merge waited for what a voter had trimmed.
  // In 392 and 700003 a new leader could not read a rotten sector for the copies that both others
  // needed, and these could not apply what would have repaired it. In 87 and
  // 184 a damaged batch of the log was taken for its torn end, or hid the newest one.
  @ValueSource(longs = {1, 25, 83, 87, 184, 266, 333, 392, 700_003})
  void clusterRecoversOnATightLog(long seed) {
    assertRecovers(seed, ClusterOptions.DEFAULT.with(Trait.TIGHT_LOG));
  }

  /** A late repetition of its own request deposed a writer, after a restart of PolarCtrl. */
  @Test
  void writerIsNotDeposedByItself() {
    assertRecovers(210, ClusterOptions.DEFAULT);
  }

  /** A log entry was damaged when it was applied, and trimmed everywhere else. */
  @Test
  void damagedEntryThatNobodyNeedsIsForgotten() {
    assertRecovers(903, ClusterOptions.DEFAULT);
  }

  /** A log entry was damaged before it was applied, and trimmed everywhere else. */
  @Test
  void replicaThatHasLostWhatItMustApplyGetsACopy() {
    assertRecovers(676, ClusterOptions.DEFAULT);
    assertRecovers(249, SNAPSHOTS);
  }

  /**
   * A full copy waited for blocks that its sender had given back since, in 33 and 578; in 71 an
   * entry waited for blocks that only the copy would have given back. In 2062 many did, and in 2829
   * the log had everything, but the discards stood behind what had no room.
   */
  @Test
  void replicaOnAFullDiskGetsOnOnceRoomIsMade() {
    ClusterOptions tight = ClusterOptions.DEFAULT.with(Trait.TIGHT_LOG);
    assertRecovers(33, tight);
    assertRecovers(578, tight);
    assertRecovers(71, ClusterOptions.DEFAULT.with(Trait.BIT_ROT));
    assertRecovers(2062, ClusterOptions.DEFAULT);
    assertRecovers(2829, ClusterOptions.DEFAULT);
  }

  /** No writer could take the volume over: its leader had no room for what was decided. */
  @Test
  void leaderOnAFullDiskGivesWay() {
    assertRecovers(2062, ClusterOptions.DEFAULT.with(Trait.BIT_ROT));
  }

  /**
   * The only voter that had an entry which the new leader lacked could not read it any more, and
   * the other one had trimmed it: the leader waited for ever. The entry pinned that voter's log,
   * which wrote one checkpoint after the other for it.
   */
  @Test
  void leaderThatCanNotMergeGivesWay() {
    ClusterReport report = ClusterScenario.run(5113, ClusterOptions.DEFAULT.with(Trait.TIGHT_LOG));
    assertThat(report.passed()).as(report.toString()).isTrue();
    assertThat(report.checkpoints()).isLessThan(4000);
  }

  @Test
  void replicasOfALostNodeAreMadeAnewUnderLoad() {
    for (long seed = 1; seed <= 6; seed++) {
      assertRecovers(seed, ClusterOptions.DEFAULT.with(Trait.LOST_NODE));
    }
  }

  @Test
  void replicaWithAnOldIntactBlockIsMadeAnewFromTheOthers() {
    for (long seed = 1; seed <= 6; seed++) {
      assertRecovers(seed, ClusterOptions.DEFAULT.with(Trait.LOST_WRITE));
    }
  }

  @Test
  void volumeIsWrittenForHoursWithoutPolarCtrl() {
    ClusterReport report = ClusterScenario.run(1, ClusterOptions.DEFAULT.with(Trait.CTRL_AWAY));
    assertThat(report.passed()).as(report.toString()).isTrue();
    assertThat(report.virtualMillis()).isGreaterThan(3_600_000);
    assertThat(report.trace().probes()).containsKey("POLAR_CTRL_AWAY_FOR_HOURS");
  }

  @Test
  void snapshotsAreConsistentCutsAndNeverChange() {
    for (long seed = 1; seed <= 4; seed++) {
      assertRecovers(seed, SNAPSHOTS);
    }
  }

  /**
   * In 18 and 27 a full copy discarded what a snapshot showed that its receiver did not know yet.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 18, 27})
  void snapshotsKeepWhatIsDiscardedLater(long seed) {
    assertRecovers(seed, SNAPSHOTS.with(Trait.DISCARDS));
  }

  /** Looked at less often, some of these runs would pass. */
  @Test
  void lawBrokenForOneEventIsNoticed() {
    for (long seed = 1; seed <= 12; seed++) {
      ClusterReport report =
          ClusterScenario.run(
              seed, ClusterOptions.DEFAULT.withInjectedBugs(InjectedBug.LEAD_FOR_AN_EVENT));
      assertThat(report.violation()).as(report.toString()).startsWith("one leader per term");
    }
  }

  private static void assertRecovers(long seed, ClusterOptions options) {
    ClusterReport report = ClusterScenario.run(seed, options);
    assertThat(report.passed()).as(report.toString()).isTrue();
  }

  @Test
  void sameSeedGivesTheSameRunEventForEvent() {
    ClusterReport first = ClusterScenario.run(42, ClusterOptions.DEFAULT);
    assertThat(ClusterScenario.run(42, ClusterOptions.DEFAULT)).isEqualTo(first);
    assertThat(ClusterScenario.run(43, ClusterOptions.DEFAULT).traceHash())
        .isNotEqualTo(first.traceHash());
  }
}
