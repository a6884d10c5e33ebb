package io.polarj.storage.chunkserver;

import io.polarj.platform.loop.EventLoop;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.raft.replica.RaftReplica;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership of all groups before a planned stop, so that none waits for an election
 * timeout. The node keeps voting and redirecting clients until the successors lead. Confined to one
 * event loop.
 */
@NullMarked
final class Departure {
  private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
  private static final long STEP_NANOS = 10_000_000L;

  /** More elections at once would delay each other. */
  private static final int MAX_TRANSFERS = 32;

  private final int node;
  private final EventLoop loop;
  private final RaftSettings raft;
  private final Collection<Group> groups;
  private final long deadlineNanos;
  private final Runnable done;
  private final Set<Group> inTransfer = new LinkedHashSet<>();
  private long progressNanos;
  private int transferred;

  /** {@code groups} is a live view. */
  Departure(
      ChunkServerConfig config,
      EventLoop loop,
      Collection<Group> groups,
      long limitNanos,
      Runnable done) {
    this.node = config.node();
    this.loop = loop;
    this.raft = config.raft();
    this.groups = groups;
    this.done = done;
    progressNanos = loop.clock().nanoTime();
    deadlineNanos = progressNanos + limitNanos;
  }

  void step() {
    long now = loop.clock().nanoTime();
    int before = inTransfer.size();
    inTransfer.removeIf(group -> !group.leads() && group.replica().status().leaderHint() != 0);
    if (inTransfer.size() < before) {
      transferred += before - inTransfer.size();
      progressNanos = now;
    }
    admit(false);
    admit(true);
    // If no transfer ends within an election timeout, the stop itself would be as fast.
    boolean stuck = now - progressNanos > raft.electionMaxMillis() * 1_000_000L;
    // Busy clients learn the new leaders from this node's replies, and PolarCtrl may meanwhile
    // balance a group back to it.
    boolean lingers = transferred > 0 && now - progressNanos < 2_000_000L * raft.heartbeatMillis();
    if ((inTransfer.isEmpty() && !lingers) || stuck || now - deadlineNanos > 0) {
      finish();
    } else {
      inTransfer.forEach(group -> transfer(group.replica()));
      loop.schedule(STEP_NANOS, this::step);
    }
  }

  private void admit(boolean quiescent) {
    groups.stream()
        .filter(group -> group.leads() && group.replica().quiescent() == quiescent)
        .filter(group -> group.replica().members().voters().size() > 1)
        .takeWhile(_ -> inTransfer.size() < MAX_TRANSFERS)
        .forEach(inTransfer::add);
  }

  /** A request that is refused, also because the previous one still runs, is repeated. */
  private static void transfer(RaftReplica replica) {
    int successor = replica.successor(_ -> true);
    if (successor != 0) {
      replica.transfer(successor, _ -> {});
    }
  }

  private void finish() {
    LOG.info(
        "node {}: transferred the leadership of {} chunks before stopping, and still leads {}",
        node,
        transferred,
        groups.stream().filter(Group::leads).count());
    done.run();
  }
}
