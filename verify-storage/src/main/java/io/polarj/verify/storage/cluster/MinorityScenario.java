package io.polarj.verify.storage.cluster;

import io.polarj.platform.loop.Probe;
import io.polarj.platform.random.RandomStream;
import io.polarj.verify.storage.fault.SimHost;
import io.polarj.verify.storage.history.Violation;

/**
 * Checks that a minority never stalls the majority. One ChunkServer of three is impaired while
 * {@link BulkWriters} outrun {@code copy.rate}, with the default timeouts of production.
 *
 * <ul>
 *   <li>Every write succeeds within one second. If the impaired node stops while it leads, the
 *       second starts after the time allowed for an election.
 *   <li>A node whose pauses are too short for an election stops leading.
 *   <li>If only the client cannot reach a leader, writes resume through a follower.
 *   <li>Once healed, the node catches up although the writers continue.
 *   <li>In the end, every replica holds exactly what was written.
 * </ul>
 */
public final class MinorityScenario {
  public static final int CHAOS_MILLIS = 4_000;

  private static final long MILLI = 1_000_000L;
  private static final long MAX_WRITE_NANOS = 1_000 * MILLI;
  private static final long ELECTION_NANOS = 1_500 * MILLI;
  private static final long RELAY_DETECTION_NANOS = 2_000 * MILLI;

  /** Outlasts a relay's period, after which the client tries the leader again. */
  private static final long UNREACHABLE_NANOS = 15_000 * MILLI;

  private static final long HEALTHY_DISK_NANOS = 200_000;
  private static final long STUTTER_TURN_NANOS = 50 * MILLI;

  /** The fault of the impaired node. Consecutive seeds cycle through the values. */
  public enum Impairment implements Probe {
    MINORITY_RESTARTS,
    MINORITY_PAUSES,
    MINORITY_FLAPS,
    MINORITY_SLOW_DISK,
    MINORITY_HUNG_DISK,
    MINORITY_FULL_DISK,
    MINORITY_NEW_DISK,
    MINORITY_STUTTERS,
    MINORITY_UNREACHABLE
  }

  private final RandomStream random;
  private final Impairment impairment;
  private final LoadedCluster cluster;
  private final ServerNode victim;
  private long electedByNanos;
  private long longestWriteNanos;
  private long catchUpNanos;

  private MinorityScenario(long seed) {
    random = new RandomStream(seed);
    impairment = Impairment.values()[Math.floorMod(seed, Impairment.values().length)];
    int impaired = 1 + random.nextInt(LoadedCluster.NODES);
    int smallNode = impairment == Impairment.MINORITY_FULL_DISK ? impaired : 0;
    cluster = new LoadedCluster(seed, random, smallNode, this::checkLatency);
    victim = cluster.nodes().get(impaired - 1);
  }

  /** Runs the scenario. Failures of the system under test are reported, never thrown. */
  public static LoadReport run(long seed, int chaosMillis) {
    MinorityScenario scenario = new MinorityScenario(seed);
    return scenario.cluster.run(() -> scenario.play(chaosMillis * MILLI), scenario::figures);
  }

  private void play(long chaosNanos) {
    cluster.loop().reached(impairment);
    impair(cluster.nowNanos() + chaosNanos);
    long healed = cluster.nowNanos();
    cluster.awaitCatchUp();
    catchUpNanos = cluster.nowNanos() - healed;
  }

  private String figures() {
    return "longest=%dms catch-up=%dms %s node=%d"
        .formatted(longestWriteNanos / MILLI, catchUpNanos / MILLI, impairment, victim.id());
  }

  /** Impairs the victim until {@code untilNanos} and then heals it. */
  private void impair(long untilNanos) {
    SimHost host = victim.host();
    long nanos = untilNanos - cluster.nowNanos();
    switch (impairment) {
      case MINORITY_RESTARTS -> stopVictim(true, nanos);
      case MINORITY_PAUSES -> stopVictim(false, nanos);
      case MINORITY_FLAPS -> {
        while (cluster.nowNanos() < untilNanos) {
          stopVictim(random.chance(0.3), (20 + random.nextLong(600)) * MILLI);
          cluster.pass((20 + random.nextLong(400)) * MILLI);
        }
      }
      case MINORITY_STUTTERS -> stutter(untilNanos);
      case MINORITY_UNREACHABLE -> cutClientFromLeader();
      case MINORITY_SLOW_DISK, MINORITY_HUNG_DISK -> {
        boolean hung = impairment == Impairment.MINORITY_HUNG_DISK;
        host.disk().latency(hung ? nanos : (10 * MILLI) << random.nextInt(6));
        cluster.pass(nanos);
        host.disk().latency(HEALTHY_DISK_NANOS);
      }
      case MINORITY_FULL_DISK -> {
        cluster.pass(nanos);
        cluster
            .loop()
            .execute(
                () -> cluster.writers().shrinkTo(LoadedCluster.VOLUME_BYTES / Mount.SECTOR / 4));
      }
      case MINORITY_NEW_DISK -> {
        allowElection();
        victim.replaceDisk();
      }
    }
  }

  private void cutClientFromLeader() {
    ServerNode leader =
        cluster.nodes().stream().filter(ServerNode::leads).findFirst().orElse(victim);
    if (random.chance(0.5)) {
      cluster.fabric().block(LoadedCluster.CLIENT, ServerNode.address(leader.id()));
    } else {
      cluster.fabric().block(ServerNode.address(leader.id()), LoadedCluster.CLIENT);
    }
    electedByNanos = cluster.nowNanos() + RELAY_DETECTION_NANOS;
    cluster.pass(UNREACHABLE_NANOS);
    cluster.fabric().unblockAll();
  }

  private void stutter(long untilNanos) {
    // The writes in flight outlast the victim's first turn, and it must not wait for them.
    cluster.nodes().forEach(node -> node.host().disk().latency(20 * MILLI));
    stutterOnce();
    if (victim.leads()) {
      throw new Violation("liveness", "a node that has stalled still leads" + cluster.states());
    }
    cluster.nodes().forEach(node -> node.host().disk().latency(HEALTHY_DISK_NANOS));
    while (cluster.nowNanos() < untilNanos) {
      stutterOnce();
    }
    if (victim.leads()) {
      throw new Violation("liveness", "a node that stutters still leads" + cluster.states());
    }
  }

  private void stutterOnce() {
    long pauseNanos = (310 + random.nextLong(60)) * MILLI;
    victim.host().pause(pauseNanos);
    cluster.pass(pauseNanos + STUTTER_TURN_NANOS);
  }

  private void stopVictim(boolean crash, long nanos) {
    allowElection();
    if (crash) {
      victim.host().crash();
      cluster.pass(nanos);
      victim.host().start();
    } else {
      victim.host().pause(nanos);
      cluster.pass(nanos);
    }
  }

  private void allowElection() {
    if (victim.leads()) {
      electedByNanos = cluster.nowNanos() + ELECTION_NANOS;
    }
  }

  private void checkLatency() {
    long now = cluster.nowNanos();
    long began = cluster.writers().oldestNanos();
    longestWriteNanos = Math.max(longestWriteNanos, now - began);
    if (now - Math.max(began, electedByNanos) > MAX_WRITE_NANOS) {
      throw new Violation(
          "liveness",
          "a write stalls for a second although a majority is healthy" + cluster.states());
    }
  }
}
