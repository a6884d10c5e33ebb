package io.polarj.replication.replica;

import static io.polarj.replication.replica.SimWorld.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.redo.RecentRedo;
import io.polarj.platform.sim.SimNetworkFaults;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.primary.AttachedReplica;
import io.polarj.replication.protocol.ReplicationMessage.Attach;
import org.junit.jupiter.api.Test;

/** Tests the announcer and the link together, one property at a time. */
class LeaseProtocolTest {
  private static final ReplicationSettings SETTINGS = ReplicationSettings.defaults();
  private static final long LEASE = SETTINGS.leaseNanos();

  private static SimWorld serving(int replicas) {
    SimWorld world = new SimWorld(1, SETTINGS);
    for (int i = 0; i < replicas; i++) {
      world.addReplica(0);
    }
    world.run(500 * MILLI);
    assertThat(world.allServe()).isTrue();
    return world;
  }

  @Test
  void durableRedoIsAnnouncedAtOnceAndAcknowledgedWhenApplied() {
    SimWorld world = serving(2);
    world.replicas.forEach(replica -> replica.slowNanos = 0);
    world.primary.write(100);
    world.run(2 * MILLI);
    assertThat(world.allServe()).isTrue();
    world.run(MILLI);
    assertThat(world.primary.bounds.flushLsn()).isEqualTo(world.volume.durable);
  }

  @Test
  void announcementsAreCoalescedUnderLoad() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    int before = replica.announced.size();
    for (int i = 0; i < 1000; i++) {
      world.primary.write(1);
      world.run(10_000);
    }
    world.run(20 * MILLI);
    assertThat(replica.applied).isEqualTo(world.volume.durable);
    // 10 ms of commits every 10 microseconds; one round trip takes 0.1 to 0.4 ms.
    assertThat(replica.announced.size() - before).isBetween(5, 150);
  }

  /** Returns the announcements for 100 commits, which are 2 ms apart. */
  private static int announcements(SimWorld world, Runnable afterCommit) {
    SimReplica replica = world.replicas.getFirst();
    int before = replica.announced.size();
    for (int i = 0; i < 100; i++) {
      world.primary.write(100);
      afterCommit.run();
      world.run(2 * MILLI);
    }
    world.run(25 * MILLI);
    assertThat(replica.applied).isEqualTo(world.volume.durable);
    return replica.announced.size() - before;
  }

  @Test
  void replicaWithoutReadersGetsFewAnnouncementsUnlessSomethingWaitsForIt() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    replica.slowNanos = 0;
    world.run(2000 * MILLI);
    assertThat(announcements(world, () -> {})).as("below format level 0.5").isGreaterThan(90);

    world.primary.acceptsIdle = true;
    world.run(2000 * MILLI);
    assertThat(announcements(world, () -> {})).isBetween(10, 13);
    Runnable hurry = () -> world.primary.loop.execute(world.primary.announcer::hurry);
    assertThat(announcements(world, hurry)).isGreaterThan(90);
    replica.gate.check(replica.gate.generation());
    assertThat(announcements(world, () -> {})).isGreaterThan(80);

    world.run(2000 * MILLI);
    for (int i = 0; i < 3; i++) {
      world.primary.write(RecentRedo.CAPACITY / 4);
      world.run(3 * MILLI);
      assertThat(replica.announced.getLast()).isEqualTo(world.volume.durable);
    }
  }

  private static SimWorld withPausedReplica(long leases) {
    SimWorld world = serving(1);
    world.primary.awaitsReplicas = false;
    world.replicas.getFirst().loop.pause(leases * LEASE);
    world.primary.write(100);
    world.run(2 * LEASE);
    assertThat(world.primary.announcer.replicas()).hasSize(1);
    return world;
  }

  @Test
  void replicaThatPausesPastItsLeaseKeepsItsReadersIfNothingWaitsForIt() {
    SimWorld world = withPausedReplica(3);
    ServingGate gate = world.replicas.getFirst().gate;
    long generation = gate.generation();
    assertThat(gate.open()).isFalse();
    world.run(2 * LEASE);
    assertThat(gate.serves(generation)).isTrue();
  }

  @Test
  void expiredReplicaIsEvictedOnceDdlWaits() {
    SimWorld world = withPausedReplica(10);
    world.primary.awaitsReplicas = true;
    world.run(LEASE / 4);
    assertThat(world.primary.announcer.replicas()).isEmpty();
  }

  @Test
  void expiredReplicaIsEvictedOnceWritersAwaitACheckpoint() {
    SimWorld world = withPausedReplica(10);
    world.primary.checkpointIsTooOld = true;
    world.run(LEASE / 4);
    assertThat(world.primary.announcer.replicas()).isEmpty();
  }

  @Test
  void expiredReplicaIsEvictedOnceItDelaysMuchFlushing() {
    SimWorld world = withPausedReplica(10);
    world.primary.write(1 << 20);
    world.run(LEASE / 4);
    assertThat(world.primary.announcer.replicas()).isEmpty();
  }

  @Test
  void expiredReplicaThatDelaysNothingIsEvictedInTheEnd() {
    SimWorld world = withPausedReplica(10);
    world.run(3 * LEASE);
    assertThat(world.primary.announcer.replicas()).isEmpty();
  }

  @Test
  void stalledReplicaGetsNoMoreRedoThanItCanHold() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    replica.stuck = true;
    replica.copiedBytes = 0;
    for (int i = 0; i < 16; i++) {
      world.primary.write(RecentRedo.CAPACITY / 8);
      world.run(5 * MILLI);
    }
    assertThat(replica.announced.getLast()).isEqualTo(world.volume.durable);
    assertThat(replica.copiedBytes).isEqualTo(RecentRedo.CAPACITY);
  }

  @Test
  void nextHeartbeatReplacesALostAnnouncement() {
    SimWorld world = serving(1);
    world.fabric.faults(new SimNetworkFaults(50_000, 200_000, 1, 0, 0, 0));
    world.primary.write(100);
    world.run(5 * MILLI);
    assertThat(world.allServe()).isFalse();
    world.fabric.faults(SimNetworkFaults.NONE);
    world.run((2 * SETTINGS.heartbeatMillis()) * MILLI);
    assertThat(world.allServe()).isTrue();
  }

  @Test
  void flushBoundIsTheLowestAppliedLsnOfTheLiveReplicas() {
    SimWorld world = serving(2);
    SimReplica slow = world.replicas.getFirst();
    slow.stuck = true;
    world.primary.write(5000);
    world.run(500 * MILLI);
    assertThat(slow.applied).isLessThan(world.volume.durable);
    assertThat(world.primary.bounds.flushLsn()).isEqualTo(slow.applied);
    assertThat(world.volume.flushed).isEqualTo(slow.applied);
  }

  @Test
  void deadReplicaHoldsThePrimaryBackOnlyUntilItsLeaseExpires() {
    SimWorld world = serving(2);
    SimReplica dead = world.replicas.getFirst();
    dead.kill();
    world.replicas.remove(dead);
    world.primary.write(5000);
    world.run((SETTINGS.leaseMillis() - 500) * MILLI);
    assertThat(world.primary.bounds.flushLsn()).isEqualTo(dead.applied);
    assertThat(world.primary.bounds.retainLsn()).isEqualTo(dead.applied);
    world.run((500 + SETTINGS.leaseMarginMillis() + 2 * SETTINGS.heartbeatMillis()) * MILLI);
    assertThat(world.primary.bounds.flushLsn()).isEqualTo(world.volume.durable);
    assertThat(world.primary.bounds.retainLsn()).isEqualTo(world.volume.durable);
    assertThat(world.primary.announcer.replicas()).hasSize(1);
  }

  @Test
  void replicaStopsServingBeforeItsEvictionDespiteClockDrift() {
    for (int drift : new int[] {-20, 0, 20}) {
      SimWorld world = new SimWorld(drift, SETTINGS);
      SimReplica replica = world.addReplica(drift);
      world.run(1000 * MILLI);
      assertThat(replica.gate.open()).isTrue();
      replica.read();
      world.cut(replica);
      long closed = 0;
      long evicted = 0;
      for (int i = 0; evicted == 0 && i < 10_000; i++) {
        world.primary.write(1);
        world.run(MILLI);
        if (closed == 0 && !replica.gate.open()) {
          closed = world.scheduler.nowNanos();
        }
        if (world.volume.flushed > replica.applied) {
          evicted = world.scheduler.nowNanos();
        }
      }
      assertThat(closed).as("drift %s", drift).isPositive();
      assertThat(evicted).as("drift %s", drift).isGreaterThan(closed);
    }
  }

  @Test
  void replicaThatLostItsLeaseServesAgainOnceItHasCaughtUpAndOldReadersDoNot() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    long generation = replica.gate.enter();
    world.cut(replica);
    world.primary.write(100_000);
    world.run((SETTINGS.evictionNanos() / MILLI + 1000) * MILLI);
    assertThat(replica.gate.open()).isFalse();
    assertThat(world.primary.announcer.replicas()).isEmpty();
    world.fabric.unblockAll();
    world.run(6000 * MILLI);
    assertThat(world.allServe()).isTrue();
    assertThat(replica.gate.generation()).isGreaterThan(generation);
    assertThat(replica.rejoins).isEqualTo(1);
  }

  @Test
  void shortOutageStartsNoNewGeneration() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    long generation = replica.gate.enter();
    world.fabric.block(SimPrimary.ADDRESS, replica.address);
    world.run((SETTINGS.silenceMillis() + 300) * MILLI);
    world.fabric.unblockAll();
    world.run(3000 * MILLI);
    assertThat(replica.gate.open()).isTrue();
    assertThat(replica.gate.generation()).isEqualTo(generation);
  }

  @Test
  void restartedPrimaryHoldsAllBoundsUntilOldLeasesExpireAndReplicasContinue() {
    SimWorld world = serving(2);
    SimReplica lost = world.replicas.getFirst();
    SimReplica replica = world.replicas.get(1);
    long generation = replica.gate.enter();
    world.cut(lost);
    world.primary.kill();
    world.startPrimary(0, true);
    world.primary.write(5000);
    world.run((SETTINGS.leaseMillis() - 100) * MILLI);
    assertThat(world.volume.flushed).isLessThan(world.volume.durable - 4000);
    assertThat(replica.gate.generation()).isEqualTo(generation);
    assertThat(replica.gate.open()).isTrue();
    assertThat(replica.applied).isEqualTo(world.volume.durable);
    world.run(SETTINGS.takeoverNanos() + 1000 * MILLI);
    assertThat(lost.gate.open()).isFalse();
    assertThat(world.volume.flushed).isEqualTo(world.volume.durable);
    world.fabric.unblockAll();
    world.run(6000 * MILLI);
    assertThat(world.allServe()).isTrue();
  }

  @Test
  void newPrimaryKeepsTheSnapshotsOfAReplicaWhoseLeaseHasExpired() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    world.primary.kill();
    world.run(SETTINGS.evictionNanos());
    replica.stuck = true;
    world.volume.durable += 5000;
    world.startPrimary(0, true);
    world.run(SETTINGS.takeoverNanos() + SETTINGS.evictionNanos() + 500 * MILLI);
    assertThat(world.volume.flushed).isEqualTo(world.volume.durable);
    assertThat(world.volume.purged).isEqualTo(replica.oldestSnapshotLsn());
  }

  @Test
  void logThatEndedBelowWhatWasAnnouncedHoldsNoReplicaBack() {
    SimWorld world = serving(1);
    SimReplica starting = world.addReplica(0);
    world.replicas.forEach(replica -> replica.stuck = true); // At an incomplete group.
    world.primary.write(100);
    world.run(50 * MILLI);
    world.primary.kill();
    world.volume.durable -= 100;
    world.startPrimary(0, true);
    world.replicas.forEach(replica -> replica.stuck = false);
    world.run((SETTINGS.silenceMillis() + 500) * MILLI);
    assertThat(world.allServe()).isTrue();
    assertThat(starting.generations).as("the attachment is continuous").isEqualTo(1);
  }

  @Test
  void replicaWithoutProgressGetsNoRenewalAndDoesNotStallThePrimary() {
    SimWorld world = new SimWorld(1, SETTINGS.withLimits(1000, 1L << 30));
    SimReplica replica = world.addReplica(0);
    world.run(500 * MILLI);
    replica.stuck = true;
    long stuckAt = replica.applied;
    for (int i = 0; i < 60; i++) {
      world.primary.write(100);
      world.run(100 * MILLI);
    }
    assertThat(world.volume.flushed).isGreaterThan(stuckAt);
    assertThat(replica.generations).isGreaterThan(1);
    replica.stuck = false;
    world.primary.write(100);
    world.run(10_000 * MILLI);
    assertThat(world.allServe()).isTrue();
  }

  @Test
  void replicaTooFarBehindGetsNoRenewal() {
    SimWorld world = new SimWorld(1, SETTINGS.withLimits(60_000, 1L << 20));
    SimReplica replica = world.addReplica(0);
    world.run(500 * MILLI);
    replica.slowNanos = 1000 * MILLI;
    world.primary.write(2L << 20);
    world.run((SETTINGS.evictionNanos() / MILLI + 1000) * MILLI);
    assertThat(world.volume.flushed).isEqualTo(world.volume.durable);
    // It has lost its lease and restarted from the primary's checkpoint.
    assertThat(replica.generations).isEqualTo(2);
    assertThat(replica.rejoins).isEqualTo(1);
  }

  @Test
  void aReaderOfThePastLowersTheHoldOfItsReplica() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    long past = replica.applied;
    world.primary.windowLsn = past;
    world.primary.write(1000);
    world.run(1000 * MILLI);
    replica.readers.add(new SimReplica.Reader(replica.gate.generation(), past));
    world.run(1000 * MILLI);
    world.primary.windowLsn = Long.MAX_VALUE;
    world.run(1000 * MILLI);
    assertThat(world.volume.purged).isEqualTo(past);
  }

  @Test
  void purgeWaitsForTheOldestReaderOfAReplica() {
    SimWorld world = new SimWorld(1, SETTINGS);
    SimReplica replica = world.addReplica(0);
    world.run(500 * MILLI);
    replica.read();
    long snapshot = replica.oldestSnapshotLsn();
    world.primary.write(1000);
    world.run(1000 * MILLI);
    assertThat(world.volume.purged).isEqualTo(snapshot);
    replica.readers.clear();
    world.run(1000 * MILLI);
    assertThat(world.volume.purged).isEqualTo(world.volume.durable);
  }

  @Test
  void detachedReplicaIsUnregisteredImmediately() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    replica.loop.execute(replica.link::stop);
    world.primary.write(1000);
    world.run(2 * MILLI);
    assertThat(replica.gate.open()).isFalse();
    assertThat(world.volume.flushed).isEqualTo(world.volume.durable);
  }

  @Test
  void statusReportsThePositionOfEachReplica() {
    SimWorld world = serving(1);
    world.replicas.getFirst().stuck = true;
    world.primary.write(1000);
    world.run(10 * MILLI);
    AttachedReplica view = world.primary.announcer.replicas().getFirst();
    assertThat(view.name()).isEqualTo("replica-1");
    assertThat(view.lagBytes()).isEqualTo(1000);
    assertThat(view.leaseRemainingMillis()).isPositive();
  }

  @Test
  void duplicatedAttachKeepsTheSessionAndItsBounds() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    replica.stuck = true;
    world.primary.write(1000);
    Attach duplicate = new Attach(replica.nodeId, 1, "r1", "r:3306", 0, 0, 0, 0, false, 0, 0, 0);
    replica.loop.execute(
        () -> replica.network.connect(SimPrimary.ADDRESS, (_, _) -> {}).send(duplicate));
    world.run(10 * MILLI);
    assertThat(world.primary.bounds.flushLsn()).isEqualTo(replica.applied);
  }

  @Test
  void redoIsAnnouncedAtOnceIfThePreviousAnnouncementIsAcknowledged() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    replica.slowNanos = 0;
    for (int i = 0; i < 10; i++) {
      world.primary.write(100);
      world.run(SETTINGS.coalesceNanos() / 2);
      assertThat(replica.applied).isEqualTo(world.volume.durable);
    }
  }

  @Test
  void announcementOfTheOldAttachmentEndsTheAttemptsToAttach() {
    SimWorld world = serving(1);
    SimReplica replica = world.replicas.getFirst();
    world.cut(replica);
    world.run(SETTINGS.silenceNanos() + SETTINGS.heartbeatNanos());
    assertThat(replica.link.view().attached()).isFalse();
    world.fabric.unblockAll();
    world.fabric.block(replica.address, SimPrimary.ADDRESS);
    world.run(2 * SETTINGS.heartbeatNanos());
    world.fabric.unblockAll();
    world.run(2 * LEASE);
    assertThat(world.allServe()).isTrue();
    assertThat(world.primary.attachRequests).isEqualTo(1);
  }

  @Test
  void replicaBeyondTheLimitReportsWhyItIsRefused() {
    SimWorld world = serving(SETTINGS.maxReplicas());
    SimReplica extra = world.addReplica(0);
    world.run(100 * MILLI);
    assertThat(extra.gate.open()).isFalse();
    assertThat(extra.link.view().refusal()).contains("maxReplicas");
  }
}
