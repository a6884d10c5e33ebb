package io.polarj.polarctrl.state;

import io.polarj.polarctrl.view.NodeState;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chunks that are still being made, and have lost so many nodes for good that those left are no
 * majority: they are begun anew, for else the volume could not grow any more, nor get a new writer.
 *
 * <p>Nothing is lost by that: before the volume's size reaches over a chunk, which is stored first,
 * nobody is told where the chunk is, and nobody writes beyond the size. So what needs an operator's
 * word otherwise ({@link ChunkLoss}) is done here without: one replica goes on alone, in terms
 * above all that the others can reach, and theirs are deleted should they come back. The planner
 * gives it company, and only then does the volume get the chunk.
 */
final class UnbornChunks {
  private static final Logger LOG = LoggerFactory.getLogger(UnbornChunks.class);

  /** Longer than it takes a replica to go on alone and to report it. */
  private static final long LOOK_NANOS = 5_000_000_000L;

  private final ControlParts parts;
  private final ChunkLoss losses;
  private long lookedNanos;

  UnbornChunks(ControlParts parts, ChunkLoss losses) {
    this.parts = parts;
    this.losses = losses;
    this.lookedNanos = parts.clock().nanoTime();
  }

  void tick(long nowNanos) {
    if (nowNanos - lookedNanos < LOOK_NANOS) {
      return;
    }
    lookedNanos = nowNanos;
    for (Volume volume : parts.volumes().all()) {
      for (int index = volume.info.chunks(); index < volume.chunks.size(); index++) {
        look(new ChunkId(volume.info.id(), index), nowNanos);
      }
    }
  }

  private void look(ChunkId chunk, long nowNanos) {
    ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
    List<Integer> left =
        found.voters().stream()
            .filter(node -> parts.nodes().state(node, nowNanos) != NodeState.LOST)
            .toList();
    boolean stuck = found.leader() == null && left.size() * 2 <= found.voters().size();
    if (!stuck || found.voters().isEmpty()) { // none are known in a database that was rebuilt
      return;
    }
    if (left.isEmpty()) {
      if (parts.maker().makeElsewhere(chunk, nowNanos)) {
        LOG.warn("chunk {} is made elsewhere: nodes {} are lost", chunk, found.voters());
      }
    } else if (found.sound().containsAll(left) && left.stream().allMatch(on -> empty(chunk, on))) {
      int first = losses.goOnWithOneOf(left, found);
      LOG.warn("chunk {} is recreated by node {}: {} are lost", chunk, first, found.lost());
    }
  }

  /** Else the chunk was in use, and the database is older than that: a matter for an operator. */
  private boolean empty(ChunkId chunk, int node) {
    return parts.reports().replica(chunk, node).report().allocatedBlocks() == 0;
  }
}
