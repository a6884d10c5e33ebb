package io.polarj.polarctrl.store;

import io.polarj.storage.protocol.ChunkId;
import java.util.List;

/** The nodes that hold a chunk's voting replicas. */
public record StoredChunk(ChunkId chunk, List<Integer> nodes) {
  public StoredChunk {
    nodes = List.copyOf(nodes);
  }
}
