package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recreates partially created chunks that have permanently lost their majority. The volume could
 * otherwise neither grow nor get a new writer.
 *
 * <p>No data is lost. A chunk's route is published only after the stored size covers it, and no
 * client writes beyond the size. So this applies {@link ChunkLoss} without an operator: one replica
 * continues alone, in a term that the others cannot reach, and those are deleted if they return.
 * The volume grows only after the planner has added replicas.
 */
public final class PartialChunks {
  private static final Logger LOG = LoggerFactory.getLogger(PartialChunks.class);

  /** Longer than a replica needs to force its configuration and report it. */
  private static final long CHECK_INTERVAL_NANOS = 5_000_000_000L;

  private final ControlParts parts;
  private final ChunkLoss losses;
  private long checkedNanos;

  public PartialChunks(ControlParts parts, ChunkLoss losses) {
    this.parts = parts;
    this.losses = losses;
    this.checkedNanos = parts.clock().nanoTime();
  }

  public void tick(long nowNanos) {
    if (nowNanos - checkedNanos < CHECK_INTERVAL_NANOS) {
      return;
    }
    checkedNanos = nowNanos;
    for (Volume volume : parts.volumes().all()) {
      for (int index = volume.info().chunks(); index < volume.chunks().size(); index++) {
        check(new ChunkId(volume.info().id(), index), nowNanos);
      }
    }
  }

  private void check(ChunkId chunk, long nowNanos) {
    ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
    List<Integer> survivors =
        found.voters().stream()
            .filter(node -> parts.nodes().state(node, nowNanos) != NodeState.LOST)
            .toList();
    boolean stuck = found.leader() == null && survivors.size() * 2 <= found.voters().size();
    if (!stuck || found.voters().isEmpty()) { // A rebuilt store may know no voters.
      return;
    }
    if (survivors.isEmpty()) {
      if (parts.creator().createElsewhere(chunk, nowNanos)) {
        LOG.warn("chunk {} is created elsewhere: nodes {} are lost", chunk, found.voters());
      }
    } else if (found.healthy().containsAll(survivors)
        && survivors.stream().allMatch(on -> empty(chunk, on))) {
      int first = losses.continueWithBest(survivors, found);
      LOG.warn("chunk {} is recreated by node {}: {} are lost", chunk, first, found.lost());
    }
  }

  /** A replica with data means that the store is outdated, which needs an operator. */
  private boolean empty(ChunkId chunk, int node) {
    return parts.reports().replica(chunk, node).report().allocatedBlocks() == 0;
  }
}
