package io.polarj.verify.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.verify.storage.cluster.ClusterOptions.Trait;
import io.polarj.verify.storage.mutant.InjectedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs PolarCtrl, ChunkServers and PolarSwitches under seeded faults. Failures report their seed.
 */
@Tag("heavy")
class ClusterScenarioTest {
  private static final ClusterOptions SNAPSHOTS =
      ClusterOptions.DEFAULT.with(Trait.SNAPSHOTS).singleWriter();
  private static final int FIRST_SEED = 1;
  private static final int SEEDS = 30;

  @Test
  void invariantsHoldForASampleOfSeeds() {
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
  void quiescentGroupsStaySafeAndReplaceTheirLeaders() {
    for (long seed = 1; seed <= 10; seed++) {
      assertRecovers(seed, ClusterOptions.DEFAULT.idle());
      assertRecovers(seed, ClusterOptions.DEFAULT.idle().with(Trait.LOST_NODE));
    }
  }

  @Test
  void continuousBitRotIsNeverReadAndAlwaysRepaired() {
    long repaired = 0;
    for (long seed = 1; seed <= 10; seed++) {
      ClusterReport report = ClusterScenario.run(seed, ClusterOptions.DEFAULT.with(Trait.BIT_ROT));
      assertThat(report.passed()).as(report.toString()).isTrue();
      repaired += report.repaired();
    }
    assertThat(repaired).isPositive();
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 15, 18, 23, 449, 925}) // regression seeds
  void clusterRecoversFromAPowerCutOfAll(long seed) {
    assertRecovers(seed, ClusterOptions.DEFAULT.with(Trait.POWER_CUT));
  }

  @ParameterizedTest
  // Regression seeds. 83, 266, 333: a copy stalled. 25: a merge waited for entries that a voter had
  // trimmed. 392, 700003: a new leader could not read a corrupt sector for the copies that both
  // followers needed, and they could not apply its repair. 87, 184: a corrupt log batch was
  // mistaken for the torn tail or hid the newest batch.
  @ValueSource(longs = {1, 25, 83, 87, 184, 266, 333, 392, 700_003})
  void clusterRecoversOnATightLog(long seed) {
    assertRecovers(seed, ClusterOptions.DEFAULT.with(Trait.TIGHT_LOG));
  }

  /**
   * Regression: a delayed duplicate of its own request deposed a writer after a PolarCtrl restart.
   */
  @Test
  void writerIsNotDeposedByItself() {
    assertRecovers(210, ClusterOptions.DEFAULT);
  }

  /** Regression: an applied log entry was corrupt here and trimmed everywhere else. */
  @Test
  void damagedAppliedEntryIsDropped() {
    assertRecovers(903, ClusterOptions.DEFAULT);
  }

  /** Regression: an unapplied log entry was corrupt here and trimmed everywhere else. */
  @Test
  void replicaWithADamagedUnappliedEntryGetsACopy() {
    assertRecovers(676, ClusterOptions.DEFAULT);
    assertRecovers(249, SNAPSHOTS);
  }

  /**
   * Regression seeds. 33, 578: a full copy waited for space for blocks that its sender had since
   * discarded. 71, 2062: entries waited for blocks that only the copy would have freed. 2829: the
   * discards were in the log behind writes that had no space.
   */
  @Test
  void replicaOnAFullDiskCatchesUpOnceSpaceIsFreed() {
    ClusterOptions tight = ClusterOptions.DEFAULT.with(Trait.TIGHT_LOG);
    assertRecovers(33, tight);
    assertRecovers(578, tight);
    assertRecovers(71, ClusterOptions.DEFAULT.with(Trait.BIT_ROT));
    assertRecovers(2062, ClusterOptions.DEFAULT);
    assertRecovers(2829, ClusterOptions.DEFAULT);
  }

  /**
   * Regression: a takeover was impossible because the leader had no space to apply committed
   * entries.
   */
  @Test
  void leaderOnAFullDiskStepsDown() {
    assertRecovers(2062, ClusterOptions.DEFAULT.with(Trait.BIT_ROT));
  }

  /**
   * Regression: a new leader waited forever for an entry that was corrupt on one voter and trimmed
   * on the other. The entry also pinned the first voter's log and caused endless checkpoints.
   */
  @Test
  void leaderThatCannotMergeStepsDown() {
    ClusterReport report = ClusterScenario.run(5113, ClusterOptions.DEFAULT.with(Trait.TIGHT_LOG));
    assertThat(report.passed()).as(report.toString()).isTrue();
    assertThat(report.checkpoints()).isLessThan(4000);
  }

  @Test
  void replicasOfALostNodeAreRebuiltUnderLoad() {
    for (long seed = 1; seed <= 6; seed++) {
      assertRecovers(seed, ClusterOptions.DEFAULT.with(Trait.LOST_NODE));
    }
  }

  @Test
  void replicaWithALostWriteIsRebuilt() {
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
   * Regression in 18 and 27: a full copy discarded data of a snapshot that its receiver did not
   * know yet.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 18, 27})
  void snapshotsKeepWhatIsDiscardedLater(long seed) {
    assertRecovers(seed, SNAPSHOTS.with(Trait.DISCARDS));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void patchedPagesStayWhole(long seed) {
    ClusterOptions pages = ClusterOptions.DEFAULT.writingPages();
    assertRecovers(seed, pages.with(Trait.TIGHT_LOG).with(Trait.POWER_CUT));
    assertRecovers(seed, pages.with(Trait.BIT_ROT));
    assertRecovers(seed, pages.with(Trait.SNAPSHOTS).with(Trait.DISCARDS));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void followersServeNoStalePage(long seed) {
    ClusterOptions pages = ClusterOptions.DEFAULT.writingPages().with(Trait.FOLLOWER_READS);
    assertRecovers(seed, pages.with(Trait.TIGHT_LOG).with(Trait.DISCARDS));
    assertRecovers(seed, pages.with(Trait.BIT_ROT));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void overlappingWritesTakeEffectInOrder(long seed) {
    assertRecovers(seed, ClusterOptions.DEFAULT.singleWriter().with(Trait.ORDERED_WRITES));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void leadersFollowTheWriter(long seed) {
    assertRecovers(seed, ClusterOptions.DEFAULT.singleWriter().with(Trait.MOVING_WRITER));
  }

  /** Some of these runs would pass unless the invariants were checked after every event. */
  @Test
  void violationLastingOneEventIsDetected() {
    InjectedBug.LEAD_FOR_AN_EVENT.run(() -> {
      for (long seed = 1; seed <= 12; seed++) {
        ClusterReport report = ClusterScenario.run(seed, ClusterOptions.DEFAULT);
        assertThat(report.violation()).as(report.toString()).startsWith("one leader per term");
      }
    });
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
