package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Asks the leader to transfer leadership to another voter. Answered by {@link ControlReply}: OK
 * once the receiver has stepped down and asked the successor to campaign; NOT_LEADER if it was not
 * the leader; BUSY during a membership change or another transfer, or if the successor has not
 * caught up; INVALID if the successor is not a voter.
 */
public record TransferLeadership(long requestId, ChunkId chunk, int successor)
    implements StorageMessage {
  public TransferLeadership {
    Objects.requireNonNull(chunk, "chunk");
    if (successor < 1) {
      throw new IllegalArgumentException("successor " + successor + " is not a node number");
    }
  }
}
