package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * The reply to a write. {@code clientId} and {@code sequence} repeat the request's.
 *
 * @param leaderHint the node number of the presumed leader, or 0 if unknown
 * @param newestEpoch the chunk's newest epoch if the status is STALE_EPOCH, otherwise 0
 * @param snapshot the newest snapshot begun at the chunk. The client records it before it completes
 *     the write, so that later requests are ordered after that snapshot
 */
public record WriteReply(
    ChunkId chunk,
    long clientId,
    long sequence,
    Status status,
    int leaderHint,
    long newestEpoch,
    String message,
    int snapshot)
    implements StorageMessage {
  public WriteReply {
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(status, "status");
    Objects.requireNonNull(message, "message");
  }

  public WriteReply(
      ChunkId chunk,
      long clientId,
      long sequence,
      Status status,
      int leaderHint,
      long newestEpoch,
      String message) {
    this(chunk, clientId, sequence, status, leaderHint, newestEpoch, message, 0);
  }

  public static WriteReply ok(SequencedRequest request) {
    return of(request, Status.OK, "");
  }

  public WriteReply withSnapshot(int newest) {
    return new WriteReply(
        chunk, clientId, sequence, status, leaderHint, newestEpoch, message, newest);
  }

  public static WriteReply of(SequencedRequest request, Status status, String message) {
    return new WriteReply(
        request.chunk(), request.clientId(), request.sequence(), status, 0, 0, message);
  }
}
