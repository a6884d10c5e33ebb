package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Reads a 4096-aligned range of a chunk, at most {@link StorageLimits#MAX_READ_BYTES}. Only the
 * leader answers, with a {@link ReadReply} that reflects every write acknowledged before the
 * request was sent (S2).
 *
 * @param snapshot the snapshot to read, or 0 for the current content
 */
public record ReadRequest(ChunkId chunk, long requestId, long offset, int length, int snapshot)
    implements StorageMessage {
  /** Reads the current content. */
  public ReadRequest(ChunkId chunk, long requestId, long offset, int length) {
    this(chunk, requestId, offset, length, 0);
  }

  public ReadRequest {
    Objects.requireNonNull(chunk, "chunk");
    if (snapshot < 0 || snapshot > StorageLimits.MAX_SNAPSHOT) {
      throw new IllegalArgumentException("snapshot " + snapshot);
    }
  }
}
