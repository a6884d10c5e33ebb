package io.polarj.replication.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimNetworkFaults;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs the production shipper and receiver in virtual time. After every event, a synchronous
 * standby must have every acknowledged commit.
 */
class ShippingSimulationTest {
  private static final int SEEDS =
      Integer.getInteger("polarj.seeds", Boolean.getBoolean("polarj.campaign") ? 5000 : 40);
  private static final long MILLI = 1_000_000L;

  /** More than a random run writes, but small enough that progress is saved during it. */
  private static final long HELD_BYTES = 32 << 10;

  private final List<SimStandby> standbys = new ArrayList<>();
  private long seed;
  private RandomStream random;
  private SimScheduler scheduler;
  private SimFabric fabric;
  private SimSource source;

  @Test
  void standbysKeepAnExactPrefixUnderCrashesPausesAndPartitions() throws IOException {
    long first = Long.getLong("polarj.seed", 1);
    for (long next = first; next < first + SEEDS; next++) {
      start(next, next % 2 == 0);
      addStandby(true);
      addStandby(false);
      for (int round = 0; round < 60; round++) {
        injectFault();
        for (int i = 0; i < 8; i++) {
          source.commit(random.nextInt(5));
          run(random.nextInt(40));
        }
        standbys.forEach(this::assertFollows);
      }
      heal();
      source.commit(1);
      run(5000);
      assertThat(source.acknowledgedLsn)
          .as("seed %d: commits resume", seed)
          .isEqualTo(source.log.endLsn);
      assertThat(source.removedLsn)
          .as("seed %d: redo is released", seed)
          .isEqualTo(source.checkpoint().lsn());
      assertThat(standbys.getFirst().promisedAllCommits).as("seed %d", seed).isTrue();
      standbys.forEach(this::assertCaughtUp);
    }
  }

  @Test
  void aRestoredSourceIsRefusedEvenAfterItsLogHasOvertakenTheStandby() throws IOException {
    SimStandby standby = following(false);
    long snapshotLsn = source.log.endLsn;
    source.commit(5);
    run(1000);
    long endLsn = standby.log.endLsn;
    source.restore(snapshotLsn);
    source.commit(50);
    run(3000);
    assertThat(standby.log.endLsn).isEqualTo(endLsn);
    assertNeedsReseed(standby, "diverged");
  }

  @Test
  void redoIsReleasedPastTheLimitAndTheStandbyReportsIt() throws IOException {
    SimStandby standby = following(false);
    standby.kill();
    source.commit((int) HELD_BYTES / ModelLog.GROUP_BYTES + 10);
    run(1000);
    assertThat(source.standbys.getFirst().state()).isEqualTo("past the redo limit");
    standby.restart();
    run(1000);
    assertNeedsReseed(standby, "standby.redo.max");
  }

  @Test
  void aLostSynchronousStandbyBlocksCommitsAcrossAFailoverUntilItIsRemoved() throws IOException {
    SimStandby standby = following(true);
    standby.kill();
    source.restart();
    source.commit(1);
    run(60_000);
    assertThat(source.acknowledgedLsn).isLessThan(source.log.endLsn);
    assertThat(source.standbys.getFirst().state()).contains("blocking commits");
    standbys.clear();
    assertThat(source.shipper.remove(standby.address.toString())).isTrue();
    run(1);
    assertThat(source.acknowledgedLsn).isEqualTo(source.log.endLsn);
  }

  @Test
  void aSnapshotHoldsPurgeAcrossAFailoverButNotAfterTheStandbyIsGone() throws IOException {
    SimStandby standby = following(false);
    standby.snapshotLsn = standby.log.endLsn;
    source.restart();
    assertThat(source.standbys.getFirst().purgeLsn()).isLessThanOrEqualTo(standby.snapshotLsn);
    run(30_000);
    assertThat(source.standbys.getFirst().purgeLsn()).isEqualTo(standby.snapshotLsn);
    standby.kill();
    run(11_000);
    assertThat(source.standbys.getFirst().purgeLsn()).isEqualTo(Long.MAX_VALUE);
  }

  private void start(long newSeed, boolean synchronous) throws IOException {
    seed = newSeed;
    random = new RandomStream(seed);
    scheduler = new SimScheduler(seed);
    fabric = new SimFabric(scheduler, random.split("network"), List.of(new ShippingCodec()));
    source =
        new SimSource(
            scheduler,
            fabric,
            random.split("source"),
            new ShippingSettings(100, SimSource.ADDRESS, synchronous, HELD_BYTES));
    standbys.clear();
  }

  private SimStandby addStandby(boolean synchronous) {
    standbys.add(new SimStandby(scheduler, fabric, standbys.size() + 1, synchronous));
    return standbys.getLast();
  }

  private SimStandby following(boolean synchronous) throws IOException {
    start(1, synchronous);
    SimStandby standby = addStandby(false);
    source.commit(10);
    run(1000);
    assertCaughtUp(standby);
    return standby;
  }

  private void injectFault() throws IOException {
    SimStandby standby = standbys.get(random.nextInt(standbys.size()));
    switch (random.nextInt(14)) {
      case 0 -> fabric.block(SimSource.ADDRESS, standby.address);
      case 1 -> fabric.block(standby.address, SimSource.ADDRESS);
      case 2 ->
          fabric.faults(new SimNetworkFaults(50_000, 20 * MILLI, 0.1, 0.3, 2000 * MILLI, 0.1));
      case 3 -> standby.loop.pause(random.nextLong(800 * MILLI));
      case 4 -> source.loop.pause(random.nextLong(800 * MILLI));
      case 5 -> standby.restart();
      case 6 -> standby.reseed();
      case 7 -> source.restart();
      case 8 -> source.diskFull = true;
      case 9 -> standby.backlogged = true;
      default -> heal();
    }
  }

  private void heal() {
    fabric.unblockAll();
    fabric.faults(SimNetworkFaults.NONE);
    source.diskFull = false;
    standbys.forEach(standby -> standby.backlogged = false);
  }

  private void run(long millis) {
    boolean[] over = new boolean[1];
    scheduler.newLoop("end", 0).schedule(millis * MILLI, () -> over[0] = true);
    while (!over[0] && scheduler.step()) {
      source.advance();
      for (SimStandby standby : standbys) {
        if (standby.promisedAllCommits && standby.log.endLsn < source.acknowledgedLsn) {
          throw new AssertionError(
              "seed " + seed + ": " + standby.address + " lacks an acknowledged commit");
        }
      }
    }
  }

  private void assertFollows(SimStandby standby) {
    assertThat(standby.status.state())
        .as("seed %d: %s", seed, standby.status)
        .isNotEqualTo(ReceiverStatus.State.NEEDS_RESEED);
    assertThat(source.log.groups.entrySet().containsAll(standby.log.groups.entrySet()))
        .as("seed %d: the logs agree", seed)
        .isTrue();
  }

  private void assertCaughtUp(SimStandby standby) {
    assertFollows(standby);
    assertThat(standby.consistent()).as("seed %d: %s", seed, standby.status).isTrue();
    assertThat(standby.log.endLsn).as("seed %d", seed).isEqualTo(source.log.endLsn);
  }

  private void assertNeedsReseed(SimStandby standby, String reason) {
    assertThat(standby.status.state()).isEqualTo(ReceiverStatus.State.NEEDS_RESEED);
    assertThat(standby.status.error()).contains(reason);
    standby.reseed();
    run(1000);
    assertCaughtUp(standby);
  }

  @Test
  void aStandbyLearnsWhyTheSourceCannotBeginItsCopy() throws IOException {
    start(1, false);
    source.diskFull = true;
    SimStandby standby = addStandby(false);
    run(100);
    assertThat(standby.status.error()).contains("the disk is full");
  }

  @Test
  void theSourceListsAStandbyAsCopyingUntilItFetchesRedo() throws IOException {
    start(1, false);
    SimStandby standby = addStandby(false);
    fabric.block(SimSource.ADDRESS, standby.address);
    run(100);
    assertThat(source.standbys.getFirst().state()).isEqualTo("copying");
  }
}
