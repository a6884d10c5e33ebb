package io.polarj.polarctrl.state;

import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import java.util.List;

/**
 * Has one replica made anew from the others, when its content is wrong: an operator says so, or
 * {@link OddReplicas}. It goes before there is another one: so a wrong leader hands over and is no
 * source of the copy, and three ChunkServers suffice. The planner then finds too few replicas and
 * makes one, on the same node when there is no better. Refused unless all other voters work and are
 * up to date, for the chunk goes on with them alone.
 */
final class ReplicaRemake {
  private final ControlParts parts;
  private final PlanTable plans;
  private final MovePlanner planner;

  ReplicaRemake(ControlParts parts, PlanTable plans, MovePlanner planner) {
    this.parts = parts;
    this.plans = plans;
    this.planner = planner;
  }

  /** Begins it for an operator; the caller has checked that there is no open plan for the chunk. */
  PlanTable.Plan begin(ChunkId chunk, int node, long nowNanos) {
    String wrong = wrongWith(parts.volumes().assess(chunk, nowNanos), node, nowNanos);
    if (wrong != null) {
      throw new RefusedException(CtrlStatus.INVALID, wrong);
    }
    return create(chunk, PlanKind.OPERATOR, node);
  }

  /** Begins it if it may be done now; says whether. As above, there must be no open plan. */
  boolean beginOdd(ChunkId chunk, int node, long nowNanos) {
    boolean may = wrongWith(parts.volumes().assess(chunk, nowNanos), node, nowNanos) == null;
    if (may) {
      create(chunk, PlanKind.ODD_REPLICA, node);
    }
    return may;
  }

  private PlanTable.Plan create(ChunkId chunk, PlanKind kind, int node) {
    return plans.create(chunk, kind, node, 0, false, parts.clock().wallMillis());
  }

  private String wrongWith(ChunkHealth.Assessment chunk, int node, long nowNanos) {
    if (!chunk.changeable()) {
      return "chunk " + chunk.chunk() + " has no leader or no majority now";
    }
    if (!chunk.voters().contains(node)) {
      return "node " + node + " has no voting replica; the voters are " + chunk.voters();
    }
    List<Integer> others = chunk.voters().stream().filter(voter -> voter != node).toList();
    if (others.isEmpty() || chunk.voters().size() < chunk.wanted()) {
      return "chunk " + chunk.chunk() + " has too few replicas to do without one: " + others;
    }
    for (int other : others) {
      if (!chunk.sound().contains(other) || !parts.reports().caughtUp(chunk.chunk(), other)) {
        return "the replica on node "
            + other
            + " does not work or is behind, and the chunk would continue with "
            + others
            + " alone; wait until `polarj ctl chunks` shows it HEALTHY";
      }
    }
    String clone = cloneThatReads(chunk.chunk(), node);
    if (clone != null) {
      return "the clone '"
          + clone
          + "' reads the replica on node "
          + node
          + "; first `polarj ctl volume detach "
          + clone
          + "`";
    }
    return planner.replaceable(chunk, node, nowNanos)
        ? null
        : "neither node " + node + " nor another ChunkServer could take the replica then";
  }

  /** A replica stays on its node as long as a clone there borrows its blocks. */
  private String cloneThatReads(ChunkId chunk, int node) {
    for (Volume volume : parts.volumes().all()) {
      ChunkId clone = new ChunkId(volume.info.id(), chunk.index());
      ReportTable.Replica replica = parts.reports().replica(clone, node);
      ChunkReport report = replica == null ? null : replica.report();
      if (report != null
          && report.snapshots().origin().present()
          && report.snapshots().origin().chunk().equals(chunk)) {
        return volume.info.name();
      }
    }
    return null;
  }
}
