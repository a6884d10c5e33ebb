package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Deletes the receiver's replica and frees its blocks. Replies OK also if there is no replica, or
 * if it has a newer generation and is kept.
 *
 * @param upToGeneration the newest generation to delete
 */
public record DeleteChunk(long requestId, ChunkId chunk, long upToGeneration)
    implements StorageMessage {
  public DeleteChunk {
    Objects.requireNonNull(chunk, "chunk");
  }
}
