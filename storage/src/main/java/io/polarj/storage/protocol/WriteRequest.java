package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Writes the payload at an offset of a chunk. Offset and length are multiples of 4096, and the
 * length is at most {@link StorageLimits#MAX_WRITE_BYTES}. Answered by {@link WriteReply}.
 *
 * @param epoch the sender's fencing epoch for the volume (S6)
 * @param clientId identifies the sending PolarSwitch incarnation; never reused after a restart
 * @param sequence counts this client's writes to this chunk from 1; a retry keeps its number (S7)
 * @param oldestPending this client's lowest unanswered sequence on this chunk, at most {@code
 *     sequence}. The chunk forgets and rejects all lower ones. Unanswered writes that overlap take
 *     effect in any order, which {@link WriteReply#index} shows
 * @param snapshot the newest snapshot that the client knows of; the write is ordered after it
 * @param patch whether the payload is a {@link SectorPatch}, which needs format level 0.4. The
 *     reply is CONFLICT if the chunk may lack the omitted sectors
 */
public record WriteRequest(
    ChunkId chunk,
    long epoch,
    long clientId,
    long sequence,
    long oldestPending,
    long offset,
    byte[] payload,
    int snapshot,
    boolean patch)
    implements StorageMessage, SequencedRequest {
  /** Creates a write by a client that knows of no snapshot. */
  public WriteRequest(
      ChunkId chunk,
      long epoch,
      long clientId,
      long sequence,
      long oldestPending,
      long offset,
      byte[] payload) {
    this(chunk, epoch, clientId, sequence, oldestPending, offset, payload, 0, false);
  }

  public WriteRequest {
    Objects.requireNonNull(chunk, "chunk");
    Objects.requireNonNull(payload, "payload");
    if (patch) {
      var _ = SectorPatch.decode(payload);
    }
    if (sequence < 1 || oldestPending < 1 || oldestPending > sequence) {
      throw new IllegalArgumentException(
          "sequence " + sequence + ", oldest pending " + oldestPending);
    }
    if (snapshot < 0 || snapshot > StorageLimits.MAX_SNAPSHOT) {
      throw new IllegalArgumentException("snapshot " + snapshot);
    }
  }

  /** The length of the written range. */
  public int length() {
    return patch ? SectorPatch.decode(payload).length() : payload.length;
  }
}
