package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Makes a clone's replica independent of its parent by copying the shared blocks. Answered by
 * {@link ControlReply}: OK if it shares no blocks, BUSY while they are being copied.
 */
public record DetachChunk(long requestId, ChunkId chunk) implements StorageMessage {
  public DetachChunk {
    Objects.requireNonNull(chunk, "chunk");
  }
}
