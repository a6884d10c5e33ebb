package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * The reply to a read. The payload is complete if the status is OK, and empty otherwise.
 *
 * @param snapshot the newest snapshot or restore that precedes the data read. The client records it
 *     as it does for a {@link WriteReply}
 */
public record ReadReply(
    ChunkId chunk,
    long requestId,
    Status status,
    int leaderHint,
    byte[] payload,
    String message,
    int snapshot)
    implements StorageMessage {

  public ReadReply {
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(status, "status");
    Objects.requireNonNull(payload, "payload");
    Objects.requireNonNull(message, "message");
  }
}
