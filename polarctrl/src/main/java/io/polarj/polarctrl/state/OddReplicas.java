package io.polarj.polarctrl.state;

import io.polarj.polarctrl.view.ChunkState;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a replica made anew that alone differs from all others, as the chunk's leader reports it:
 * most likely its disk lost a write that it had confirmed. {@link ReplicaRemake} does it and says
 * when it may be done.
 *
 * <p>A replica that works goes, so this is in no hurry: the leader has to say the same for half a
 * minute, in which it compares again; one replica in the cluster at a time, the next when that
 * chunk is whole again; and no chunk twice a day, for what comes back so soon has a cause that only
 * an operator can find.
 */
final class OddReplicas {
  static final long SETTLE_NANOS = 30_000_000_000L;
  static final long REST_MILLIS = 86_400_000L;
  private static final Logger LOG = LoggerFactory.getLogger(OddReplicas.class);
  private static final long LOOK_NANOS = 1_000_000_000L;

  private record Suspect(int node, long sinceNanos) {}

  private final ControlParts parts;
  private final PlanTable plans;
  private final ReplicaRemake remake;
  private TreeMap<ChunkId, Suspect> suspects = new TreeMap<>();
  private boolean looked;
  private long lookedNanos;

  OddReplicas(ControlParts parts, PlanTable plans, ReplicaRemake remake) {
    this.parts = parts;
    this.plans = plans;
    this.remake = remake;
  }

  void tick(long nowNanos) {
    boolean early = looked && nowNanos - lookedNanos < LOOK_NANOS;
    if (early || !parts.settings().moves().remakeOdd()) {
      return;
    }
    looked = true;
    lookedNanos = nowNanos;
    suspects = suspects(nowNanos);
    if (suspects.isEmpty() || plans.full() || working(nowNanos)) {
      return;
    }
    for (Map.Entry<ChunkId, Suspect> entry : suspects.entrySet()) {
      ChunkId chunk = entry.getKey();
      Suspect suspect = entry.getValue();
      if (nowNanos - suspect.sinceNanos >= SETTLE_NANOS
          && plans.of(chunk) == null
          && !rests(chunk)
          && remake.beginOdd(chunk, suspect.node, nowNanos)) {
        LOG.warn(
            "chunk {}: the replica on node {} differs in {} blocks from all others, which"
                + " agree: it is rebuilt from them; check that node's disk",
            chunk,
            suspect.node,
            health(chunk).divergent());
        return;
      }
    }
  }

  private TreeMap<ChunkId, Suspect> suspects(long nowNanos) {
    TreeMap<ChunkId, Suspect> found = new TreeMap<>();
    for (ChunkId chunk : parts.volumes().chunksMade()) {
      int odd = health(chunk).odd();
      if (odd != 0) {
        Suspect before = suspects.get(chunk);
        boolean same = before != null && before.node == odd;
        found.put(chunk, same ? before : new Suspect(odd, nowNanos));
      }
    }
    return found;
  }

  private ChunkReport.Health health(ChunkId chunk) {
    ReportTable.Leader leader = parts.reports().leader(chunk);
    return leader == null ? ChunkReport.Health.SOUND : leader.report().health();
  }

  /** Whether the last one is still to go, or its chunk to get another. */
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

  private boolean rests(ChunkId chunk) {
    long now = parts.clock().wallMillis();
    return plans.ended().stream()
        .anyMatch(plan ->
            plan.kind() == PlanKind.ODD_REPLICA
                && plan.chunk().equals(chunk)
                && now - plan.endedMillis() < REST_MILLIS);
  }
}
