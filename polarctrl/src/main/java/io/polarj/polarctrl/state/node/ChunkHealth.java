package io.polarj.polarctrl.state.node;

import io.polarj.polarctrl.view.ChunkState;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Assesses a chunk's redundancy from the stored placement and the reports. A replica is
 * <em>healthy</em> when its node is up and reports no failure. It is <em>lost</em> when its node is
 * lost, when its node is up but has not reported it for a while, or when it has been failed for
 * {@code ctrl.node.loss}. PolarCtrl waits for a replica in any other state.
 */
public final class ChunkHealth {
  private static final long ABSENCE_NANOS = 10_000_000_000L;

  /**
   * The current state of a chunk.
   *
   * @param voters as reported by the leader, or as stored if no leader is known
   * @param leader null if unknown; may be on a running node that was declared lost
   */
  public record Assessment(
      ChunkId chunk,
      int wanted,
      List<Integer> voters,
      List<Integer> learners,
      ReportTable.Leader leader,
      List<Integer> healthy,
      List<Integer> lost) {
    public boolean majorityHealthy() {
      return healthy.size() * 2 > voters.size();
    }

    /**
     * The number of further replica failures that the chunk tolerates; negative if it is stalled.
     */
    public int margin() {
      return healthy.size() - (voters.size() / 2 + 1);
    }

    /** Whether a membership change can commit: the chunk has a leader and a healthy majority. */
    public boolean changeable() {
      return leader != null && majorityHealthy();
    }

    public ChunkState state() {
      if (!majorityHealthy()) {
        return ChunkState.UNAVAILABLE;
      }
      if (!lost.isEmpty() || voters.size() < wanted) {
        return ChunkState.UNDER_REPLICATED;
      }
      return healthy.size() < voters.size() ? ChunkState.DEGRADED : ChunkState.HEALTHY;
    }
  }

  private final NodeTable nodes;
  private final ReportTable reports;
  private final long lossNanos;
  private final TreeMap<ChunkId, TreeMap<Integer, Long>> absentSince = new TreeMap<>();

  public ChunkHealth(NodeTable nodes, ReportTable reports, long lossNanos) {
    this.nodes = nodes;
    this.reports = reports;
    this.lossNanos = lossNanos;
  }

  /** Must be called regularly for every chunk. {@code stored} lists the stored voters. */
  public Assessment assess(ChunkId chunk, List<Integer> stored, int wanted, long nowNanos) {
    ReportTable.Leader leader = reports.leader(chunk);
    if (leader != null && !nodes.responds(leader.node(), nowNanos)) {
      leader = null;
    }
    List<Integer> voters = leader == null ? stored : leader.report().voters();
    List<Integer> learners = leader == null ? List.of() : leader.report().learners();
    List<Integer> healthy = new ArrayList<>();
    List<Integer> lost = new ArrayList<>();
    SortedMap<Integer, ReportTable.Replica> replicas = reports.replicas(chunk);
    for (int node : voters) {
      if (healthy(replicas.get(node), node, nowNanos)) {
        healthy.add(node);
        absentSince(chunk, node, false, nowNanos);
      } else if (lost(chunk, node, nowNanos)) {
        lost.add(node);
      }
    }
    return new Assessment(chunk, wanted, voters, learners, leader, healthy, lost);
  }

  public boolean healthy(ChunkId chunk, int node, long nowNanos) {
    return healthy(reports.replica(chunk, node), node, nowNanos);
  }

  private boolean healthy(ReportTable.Replica replica, int node, long nowNanos) {
    return nodes.up(node, nowNanos) && replica != null && !replica.failed();
  }

  public boolean lost(ChunkId chunk, int node, long nowNanos) {
    boolean absent = nodes.up(node, nowNanos) && reports.surelyAbsent(chunk, node);
    long since = absentSince(chunk, node, absent, nowNanos);
    if (nodes.state(node, nowNanos) == NodeState.LOST) {
      return true;
    }
    if (absent) {
      return nowNanos - since >= ABSENCE_NANOS;
    }
    ReportTable.Replica replica = reports.replica(chunk, node);
    return lossNanos > 0
        && replica != null
        && replica.failed()
        && nowNanos - replica.failedNanos() >= lossNanos;
  }

  private long absentSince(ChunkId chunk, int node, boolean absent, long nowNanos) {
    TreeMap<Integer, Long> ofChunk = absentSince.get(chunk);
    if (absent) {
      if (ofChunk == null) {
        ofChunk = new TreeMap<>();
        absentSince.put(chunk, ofChunk);
      }
      return ofChunk.computeIfAbsent(node, number -> nowNanos);
    }
    if (ofChunk != null) {
      ofChunk.remove(node);
      if (ofChunk.isEmpty()) {
        absentSince.remove(chunk);
      }
    }
    return nowNanos;
  }
}
