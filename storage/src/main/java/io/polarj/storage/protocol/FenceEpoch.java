package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Fences the chunk: after the OK, every leader rejects writes of older epochs (S6). The leader
 * replicates it like a write. Answered by {@link ControlReply}.
 */
public record FenceEpoch(long requestId, ChunkId chunk, long epoch) implements StorageMessage {
  public FenceEpoch {
    Objects.requireNonNull(chunk, "chunk");
  }
}
