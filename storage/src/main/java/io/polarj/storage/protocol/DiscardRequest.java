package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Frees the blocks of a range, which then reads as zeros. Offset and length are multiples of {@link
 * StorageLimits#BLOCK_BYTES}. It is numbered, fenced and ordered like a {@link WriteRequest}, and
 * answered by {@link WriteReply}.
 *
 * @param snapshot as in {@link WriteRequest}
 */
public record DiscardRequest(
    ChunkId chunk,
    long epoch,
    long clientId,
    long sequence,
    long oldestPending,
    long offset,
    int length,
    int snapshot)
    implements StorageMessage, SequencedRequest {

  public DiscardRequest {
    Objects.requireNonNull(chunk, "chunk");
    if (sequence < 1 || oldestPending < 1 || oldestPending > sequence) {
      throw new IllegalArgumentException(
          "sequence " + sequence + ", oldest pending " + oldestPending);
    }
    if (snapshot < 0 || snapshot > StorageLimits.MAX_SNAPSHOT) {
      throw new IllegalArgumentException("snapshot " + snapshot);
    }
  }
}
