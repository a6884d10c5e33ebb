package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import java.util.List;

/**
 * Rebuilds a replica with wrong content, for an operator or for {@link DivergentReplicas}.
 *
 * <p>The replica is removed before its replacement exists. So a divergent leader steps down and
 * cannot be the source of the copy, and three ChunkServers suffice. The planner then adds the
 * missing replica, on the same node if there is no better one. All other voters must be healthy and
 * current, because the chunk depends on them alone in between.
 */
public final class ReplicaRebuild {
  private final ControlParts parts;
  private final PlanTable plans;
  private final MovePlanner planner;

  public ReplicaRebuild(ControlParts parts, PlanTable plans, MovePlanner planner) {
    this.parts = parts;
    this.plans = plans;
    this.planner = planner;
  }

  /** Starts an operator's rebuild. The chunk must have no open plan. */
  public PlanTable.Plan begin(ChunkId chunk, int node, long nowNanos) {
    String problem = validate(parts.volumes().assess(chunk, nowNanos), node, nowNanos);
    if (problem != null) {
      throw new RefusedException(CtrlStatus.INVALID, problem);
    }
    return create(chunk, PlanKind.OPERATOR, node);
  }

  /** Starts a rebuild and returns true if one is allowed now. The chunk must have no open plan. */
  boolean beginDivergent(ChunkId chunk, int node, long nowNanos) {
    boolean allowed = validate(parts.volumes().assess(chunk, nowNanos), node, nowNanos) == null;
    if (allowed) {
      create(chunk, PlanKind.ODD_REPLICA, node);
    }
    return allowed;
  }

  private PlanTable.Plan create(ChunkId chunk, PlanKind kind, int node) {
    return plans.create(chunk, kind, node, 0, false, parts.clock().wallMillis());
  }

  private String validate(ChunkHealth.Assessment chunk, int node, long nowNanos) {
    if (!chunk.changeable()) {
      return "chunk " + chunk.chunk() + " has no leader or no majority now";
    }
    if (!chunk.voters().contains(node)) {
      return "node " + node + " has no voting replica; the voters are " + chunk.voters();
    }
    List<Integer> others = chunk.voters().stream().filter(voter -> voter != node).toList();
    if (others.isEmpty() || chunk.voters().size() < chunk.wanted()) {
      return "chunk " + chunk.chunk() + " has too few replicas to remove one: " + others;
    }
    for (int other : others) {
      if (!chunk.healthy().contains(other) || !parts.reports().caughtUp(chunk.chunk(), other)) {
        return "the replica on node "
            + other
            + " is unhealthy or behind, and the chunk would continue with "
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
        : "neither node " + node + " nor another ChunkServer could hold the new replica";
  }

  /** A replica stays on its node as long as a clone there borrows its blocks. */
  private String cloneThatReads(ChunkId chunk, int node) {
    for (Volume volume : parts.volumes().all()) {
      ChunkId clone = new ChunkId(volume.info().id(), chunk.index());
      ReportTable.Replica replica = parts.reports().replica(clone, node);
      ChunkReport report = replica == null ? null : replica.report();
      if (report != null
          && report.snapshots().origin().present()
          && report.snapshots().origin().chunk().equals(chunk)) {
        return volume.info().name();
      }
    }
    return null;
  }
}
