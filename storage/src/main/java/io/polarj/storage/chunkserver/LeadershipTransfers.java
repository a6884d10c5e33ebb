package io.polarj.storage.chunkserver;

import io.polarj.platform.loop.EventLoop;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.store.Disk;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership away from this node when it is the minority that delays a group: it applies
 * later than another voter, its log or disk is full while those of a majority are not, its disk is
 * reported slow, or its process has stalled. The first two compare this node with the others, so a
 * load that slows all disks equally moves nothing. A node that stalls repeatedly is never chosen as
 * the successor, so neither does an overloaded host. Confined to one event loop.
 */
final class LeadershipTransfers {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfers.class);

  /** Consecutive checks, one Raft heartbeat apart, at which the leader must be the laggard. */
  private static final int MAX_LATE_CHECKS = 3;

  private final EventLoop loop;
  private final Disk disk;
  private final Peers peers;
  private final LongSupplier logSpace;
  private final long intervalNanos;
  private Map<ChunkId, Lag> lags = new TreeMap<>();
  private long checkedNanos;

  /** The groups already transferred since the disk became slow, which two slow disks would swap. */
  private final Set<ChunkId> leftSlowDisk = new TreeSet<>();

  /**
   * The groups that stay after a stall: those already transferred, and those that this node did not
   * lead. When a whole host pauses, its nodes would otherwise pass the same groups around.
   */
  private final Set<ChunkId> settledAfterStall = new TreeSet<>();

  private static final class Lag {
    /** The highest applied index of the others when this node last reached its target. */
    long target;

    int lateChecks;
  }

  LeadershipTransfers(
      ChunkServerConfig config, EventLoop loop, Disk disk, Peers peers, LongSupplier logSpace) {
    this.loop = loop;
    this.disk = disk;
    this.peers = peers;
    this.logSpace = logSpace;
    this.intervalNanos = config.raft().heartbeatMillis() * 1_000_000L;
    this.checkedNanos = loop.clock().nanoTime();
  }

  /** Must be called several times per Raft heartbeat. Lag is compared once per heartbeat. */
  void check(Collection<Group> groups, boolean slowDisk) {
    leaveAfterStall(groups);
    long now = loop.clock().nanoTime();
    if (now - checkedNanos < intervalNanos) {
      return;
    }
    checkedNanos = now;
    if (!slowDisk) {
      leftSlowDisk.clear();
    }
    Map<ChunkId, Lag> led = new TreeMap<>();
    for (Group group : groups) {
      if (group.leads() && group.replica().status().serving()) {
        ChunkId chunk = group.stored().info().chunk();
        Lag lag = lags.containsKey(chunk) ? lags.get(chunk) : new Lag();
        led.put(chunk, lag);
        if (delaysGroup(group.replica(), lag)) {
          transfer(group, node -> true, ServerProbe.LAGGING_LEADER_HANDED_OVER);
        } else if (slowDisk
            && !leftSlowDisk.contains(chunk)
            && transfer(group, node -> true, ServerProbe.SLOW_DISK_HANDED_OVER)) {
          leftSlowDisk.add(chunk);
        }
      }
    }
    lags = led;
  }

  /** A write of the group has timed out in the {@link Backlog}, needing so much log space. */
  void writeTimedOut(Group group, long neededBytes) {
    IntPredicate hasSpace =
        node -> peers.logSpace(node) >= Math.max(neededBytes, disk.walBytes() / 8);
    if (logSpace.getAsLong() < neededBytes && group.replica().othersFormMajority(hasSpace)) {
      transfer(group, hasSpace, ServerProbe.LAGGING_LEADER_HANDED_OVER);
    }
  }

  /** Starts a transfer to the most advanced suitable voter; false if there is none. */
  boolean transfer(Group group, IntPredicate suitable, ServerProbe reason) {
    int successor = successor(group, suitable);
    if (successor == 0) {
      return false;
    }
    group
        .replica()
        .transfer(
            successor,
            outcome -> {
              if (outcome == Outcome.OK) {
                report(group, successor, reason);
              }
            });
    return true;
  }

  private int successor(Group group, IntPredicate suitable) {
    return group.replica().successor(suitable.and(node -> !peers.stutters(node)));
  }

  private void report(Group group, int successor, ServerProbe reason) {
    loop.reached(reason);
    LOG.info(
        "chunk {}: transferring leadership to node {}: {}",
        group.stored().info().chunk(),
        successor,
        describe(reason));
  }

  /**
   * Runs at every check, and does not wait for the writes in flight, because the next stall may
   * begin at any moment.
   */
  private void leaveAfterStall(Collection<Group> groups) {
    peers.ownStalls().signal();
    if (!peers.ownStalls().recent()) {
      settledAfterStall.clear();
      return;
    }
    for (Group group : groups) {
      ChunkId chunk = group.stored().info().chunk();
      if (!group.leads() || group.replica().inBackground()) {
        settledAfterStall.add(chunk);
      } else if (group.replica().status().serving() && !settledAfterStall.contains(chunk)) {
        int successor = successor(group, node -> !peers.inProcess(node));
        if (successor != 0) {
          group.replica().yieldTo(successor);
          report(group, successor, ServerProbe.STALLED_LEADER_HANDED_OVER);
        }
      }
    }
  }

  private boolean delaysGroup(RaftReplica replica, Lag lag) {
    if (replica.applied() >= lag.target) {
      lag.target = replica.appliedByOthers();
      lag.lateChecks = 0;
    } else {
      lag.lateChecks++;
    }
    return lag.lateChecks >= MAX_LATE_CHECKS;
  }

  private static String describe(ServerProbe reason) {
    return switch (reason) {
      case FULL_DISK_HANDED_OVER -> "the leader's disk is full";
      case SLOW_DISK_HANDED_OVER -> "the leader's disk is slow";
      case STALLED_LEADER_HANDED_OVER -> "the leader's process has stalled";
      default -> "the leader lags behind its followers";
    };
  }
}
