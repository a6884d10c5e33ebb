package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * The reply to a write. {@code clientId} and {@code sequence} repeat the request's.
 *
 * @param leaderHint the node number of the presumed leader, or 0 if unknown; after a success, see
 *     {@link #contended}
 * @param epochOrIndex see {@link #newestEpoch} and {@link #index}
 * @param snapshot the newest snapshot begun at the chunk. The client records it before it completes
 *     the write, so that later requests are ordered after that snapshot
 */
public record WriteReply(
    ChunkId chunk,
    long clientId,
    long sequence,
    Status status,
    int leaderHint,
    long epochOrIndex,
    String message,
    int snapshot)
    implements StorageMessage {
  /** Release 0.5 ignores the hint of a successful write. */
  private static final int CONTENDED_HINT = -1;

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
      long epochOrIndex,
      String message) {
    this(chunk, clientId, sequence, status, leaderHint, epochOrIndex, message, 0);
  }

  /** The chunk's newest epoch if the status is STALE_EPOCH, otherwise 0. */
  public long newestEpoch() {
    return status == Status.STALE_EPOCH ? epochOrIndex : 0;
  }

  /**
   * The index of a successful write in the chunk's log. It is 0 from release 0.5, and for a retry
   * of a write that was already committed.
   */
  public long index() {
    return status == Status.OK ? epochOrIndex : 0;
  }

  public static WriteReply ok(SequencedRequest request) {
    return ok(request, 0);
  }

  public static WriteReply ok(SequencedRequest request, long index) {
    return new WriteReply(
        request.chunk(), request.clientId(), request.sequence(), Status.OK, 0, index, "");
  }

  /**
   * Whether other volumes write to the same disks, so that the client should split large writes.
   */
  public boolean contended() {
    return status == Status.OK && leaderHint == CONTENDED_HINT;
  }

  /** Only for a success. */
  public WriteReply asContended() {
    return new WriteReply(
        chunk, clientId, sequence, status, CONTENDED_HINT, epochOrIndex, message, snapshot);
  }

  public WriteReply withSnapshot(int newest) {
    return new WriteReply(
        chunk, clientId, sequence, status, leaderHint, epochOrIndex, message, newest);
  }

  public static WriteReply of(SequencedRequest request, Status status, String message) {
    return new WriteReply(
        request.chunk(), request.clientId(), request.sequence(), status, 0, 0, message);
  }
}
