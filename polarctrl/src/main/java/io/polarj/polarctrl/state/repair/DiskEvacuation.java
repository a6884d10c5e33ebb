package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.placement.Placement;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.NodeHeartbeat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which disks to evacuate. A <em>failing</em> disk sheds all replicas, until it has had no
 * read error for an hour. A <em>slow</em> disk sheds replicas while it is slow. A <em>full</em>
 * disk sheds replicas until its free space is twice the reserve that moves leave on a target.
 *
 * <p>Three rules prevent oscillation. A disk counts as failing or slow only after reporting so for
 * 30 s. It then receives nothing from rebalancing for an hour. Replicas that are leaving a full
 * disk count as free space. Nothing is stored, because the disks report their state again.
 */
final class DiskEvacuation {
  static final long SETTLE_NANOS = 30_000_000_000L;
  static final long COOLDOWN_NANOS = 3_600_000_000_000L;

  /** A disk condition with hysteresis. */
  private static final class Condition {
    private boolean active;
    private boolean confirmed;
    private long sinceNanos;
    private long lastNanos;

    void update(boolean now, long nowNanos) {
      if (now) {
        sinceNanos = active ? sinceNanos : nowNanos;
        lastNanos = nowNanos;
        confirmed |= nowNanos - sinceNanos >= SETTLE_NANOS;
      } else if (confirmed && nowNanos - lastNanos >= COOLDOWN_NANOS) {
        confirmed = false;
      }
      active = now;
    }
  }

  private static final class DiskRecord {
    final Condition failing = new Condition();
    final Condition slow = new Condition();
    boolean full;
    boolean shedding;
    long freeBytes;
    long totalBytes;
  }

  private final ControlParts parts;
  private final PlanTable plans;
  private final int reservePercent;
  private final TreeMap<Integer, DiskRecord> watches = new TreeMap<>();

  DiskEvacuation(ControlParts parts, PlanTable plans) {
    this.parts = parts;
    this.plans = plans;
    this.reservePercent = parts.settings().moves().reservePercent();
  }

  /** Must be called with all chunks before any query. */
  void update(List<ChunkHealth.Assessment> chunks, long nowNanos) {
    SortedMap<Integer, Long> leaving = leaving(chunks);
    for (NodeTable.Node node : parts.nodes().all()) {
      if (parts.nodes().live(node, nowNanos)) {
        NodeHeartbeat beat = node.beat();
        DiskRecord watch = watches.computeIfAbsent(node.number(), number -> new DiskRecord());
        watch.failing.update(beat.disk() == DiskState.FAILING, nowNanos);
        watch.slow.update(beat.disk() == DiskState.SLOW, nowNanos);
        long leavingBytes = leaving.getOrDefault(node.number(), 0L);
        long free = beat.freeBlocks() << 16;
        watch.totalBytes = beat.totalBlocks() << 16;
        watch.freeBytes = free + leavingBytes;
        boolean reportsFull = beat.disk() == DiskState.FULL;
        long reserve = reserveBytes(watch.totalBytes);
        watch.full = reportsFull || free < (watch.full ? 2 * reserve : reserve / 2);
        watch.shedding =
            watch.full && (watch.freeBytes < 2 * reserve || (reportsFull && leavingBytes == 0));
      } else {
        watches.remove(node.number());
      }
    }
  }

  /** By node, the bytes of replicas that are no longer members or that a plan is removing. */
  private SortedMap<Integer, Long> leaving(List<ChunkHealth.Assessment> chunks) {
    TreeMap<Integer, Long> bytes = new TreeMap<>();
    for (ChunkHealth.Assessment chunk : chunks) {
      PlanTable.Plan plan = plans.of(chunk.chunk());
      int source = plan == null || plan.stored().cancelled() ? 0 : plan.stored().source();
      int target = plan == null ? 0 : plan.stored().target();
      parts
          .reports()
          .replicas(chunk.chunk())
          .forEach((node, replica) -> {
            boolean member = chunk.voters().contains(node) || chunk.learners().contains(node);
            if (node == source || (!member && node != target && chunk.leader() != null)) {
              bytes.merge(node, replica.report().allocatedBlocks() << 16, Long::sum);
            }
          });
    }
    return bytes;
  }

  private long reserveBytes(long totalBytes) {
    return totalBytes / 100 * reservePercent;
  }

  boolean failing(int node) {
    DiskRecord watch = watches.get(node);
    return watch != null && watch.failing.confirmed;
  }

  boolean slow(int node) {
    DiskRecord watch = watches.get(node);
    return watch != null && watch.slow.confirmed && watch.slow.active;
  }

  /** Whether the disk is full, and the replicas that are leaving do not free enough. */
  boolean full(int node) {
    DiskRecord watch = watches.get(node);
    return watch != null && watch.shedding;
  }

  /**
   * Whether the volumes on the disk are using their headroom, even without the leaving replicas.
   */
  boolean crowded(int node) {
    DiskRecord watch = watches.get(node);
    return watch != null && watch.freeBytes < parts.shares().heldBackBytes(node);
  }

  /** Whether the node could add these bytes without using the headroom of its volumes. */
  boolean keepsShares(Placement.Candidate candidate, long bytes) {
    return parts.shares().isEmpty()
        || candidate.freeBytes() - bytes >= parts.shares().heldBackBytes(candidate.node());
  }

  /** Whether the disk was recently failing or slow. It is then the last choice as a target. */
  boolean coolingDown(int node) {
    DiskRecord watch = watches.get(node);
    return watch != null && (watch.failing.confirmed || watch.slow.confirmed);
  }

  /**
   * Whether the node could add these bytes and keep as much free space as a full disk must regain.
   */
  boolean hasHeadroom(Placement.Candidate candidate, long bytes) {
    return candidate.freeBytes() - bytes >= 2 * reserveBytes(candidate.totalBytes())
        && keepsShares(candidate, bytes);
  }

  /** Whether the target would still have the larger share of free space after the move. */
  boolean improves(int source, Placement.Candidate target, long bytes) {
    DiskRecord from = watches.get(source);
    return keepsShares(target, bytes)
        && share(target.freeBytes() - bytes, target.totalBytes())
            >= share(from.freeBytes + bytes, from.totalBytes);
  }

  private static double share(long bytes, long of) {
    return (double) bytes / Math.max(1, of);
  }

  /** The space that the replica occupies on that node. */
  long bytes(ChunkId chunk, int node) {
    ReportTable.Replica replica = parts.reports().replica(chunk, node);
    return replica == null ? 0 : replica.report().allocatedBlocks() << 16;
  }
}
