package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Forces the receiver's replica into a single-member configuration, after an operator has declared
 * all other voters permanently lost. Writes that only they had are lost. Answered by {@link
 * ControlReply}: OK once the replica serves, BUSY while it hears from a leader, and INVALID if it
 * is not eligible.
 */
public record AcceptLoss(long requestId, ChunkId chunk) implements StorageMessage {
  public AcceptLoss {
    Objects.requireNonNull(chunk, "chunk");
  }
}
