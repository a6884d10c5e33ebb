package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.polarctrl.store.StoredPlan;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds a replica that, according to the chunk's leader, differs from all others. Its disk has
 * most likely lost an acknowledged write. {@link ReplicaRebuild} checks the preconditions.
 *
 * <p>This removes a working replica, so it is cautious. The leader must report the same replica for
 * 30 s, during which it compares again. Only one replica in the cluster is rebuilt at a time, and
 * the next only after that chunk is healthy. A chunk is rebuilt at most once per day, because a
 * recurrence has a cause that needs an operator.
 */
public final class DivergentReplicas {
  static final long SETTLE_NANOS = 30_000_000_000L;
  public static final long COOLDOWN_MILLIS = 86_400_000L;
  private static final Logger LOG = LoggerFactory.getLogger(DivergentReplicas.class);

  private record Suspect(int node, long sinceNanos) {}

  private final ControlParts parts;
  private final PlanTable plans;
  private final ReplicaRebuild rebuild;
  private SortedMap<ChunkId, Suspect> suspects = new TreeMap<>();
  private final CheckSchedule schedule = new CheckSchedule();

  public DivergentReplicas(ControlParts parts, PlanTable plans, ReplicaRebuild rebuild) {
    this.parts = parts;
    this.plans = plans;
    this.rebuild = rebuild;
  }

  public void tick(long nowNanos) {
    if (!schedule.begin(nowNanos) || !parts.settings().moves().rebuildDivergent()) {
      return;
    }

    suspects = suspects(nowNanos);
    if (suspects.isEmpty()) {
      schedule.idle(parts.volumes().createdChunks().size());
    }
    if (suspects.isEmpty() || plans.full() || working(nowNanos)) {
      return;
    }
    for (Map.Entry<ChunkId, Suspect> entry : suspects.entrySet()) {
      ChunkId chunk = entry.getKey();
      Suspect suspect = entry.getValue();
      if (nowNanos - suspect.sinceNanos >= SETTLE_NANOS
          && plans.of(chunk) == null
          && !coolingDown(chunk)
          && rebuild.beginDivergent(chunk, suspect.node, nowNanos)) {
        LOG.warn(
            "chunk {}: the replica on node {} differs in {} blocks from all others, which"
                + " agree, and is rebuilt from them; check that node's disk",
            chunk,
            suspect.node,
            health(chunk).divergent());
        return;
      }
    }
  }

  private SortedMap<ChunkId, Suspect> suspects(long nowNanos) {
    TreeMap<ChunkId, Suspect> found = new TreeMap<>();
    for (ChunkId chunk : parts.volumes().createdChunks()) {
      int divergent = health(chunk).outlier();
      if (divergent != 0) {
        Suspect before = suspects.get(chunk);
        boolean same = before != null && before.node == divergent;
        found.put(chunk, same ? before : new Suspect(divergent, nowNanos));
      }
    }
    return found;
  }

  private ChunkReport.Health health(ChunkId chunk) {
    ReportTable.Leader leader = parts.reports().leader(chunk);
    return leader == null ? ChunkReport.Health.HEALTHY : leader.report().health();
  }

  /** Whether the previous rebuild is still removing its replica or adding the new one. */
  private boolean working(long nowNanos) {
    for (PlanTable.Plan plan : plans.open()) {
      if (plan.stored().kind() == PlanKind.ODD_REPLICA) {
        return true;
      }
    }
    for (StoredPlan plan : plans.ended()) {
      if (plan.kind() == PlanKind.ODD_REPLICA) {
        ChunkId chunk = plan.chunk();
        return parts.volumes().has(chunk)
            && parts.volumes().assess(chunk, nowNanos).state() != ChunkState.HEALTHY;
      }
    }
    return false;
  }

  private boolean coolingDown(ChunkId chunk) {
    long now = parts.clock().wallMillis();
    return plans.ended().stream()
        .anyMatch(plan ->
            plan.kind() == PlanKind.ODD_REPLICA
                && plan.chunk().equals(chunk)
                && now - plan.endedMillis() < COOLDOWN_MILLIS);
  }
}
