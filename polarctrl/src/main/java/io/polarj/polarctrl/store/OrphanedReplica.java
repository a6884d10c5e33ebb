package io.polarj.polarctrl.store;

import io.polarj.storage.protocol.ChunkId;
import java.util.Objects;

/**
 * A replica that is no longer a member of its group. It is deleted when its node is up.
 *
 * @param upToGeneration replicas of newer generations are spared
 */
public record OrphanedReplica(ChunkId chunk, int node, long upToGeneration) {
  public OrphanedReplica {
    Objects.requireNonNull(chunk, "chunk");
  }
}
