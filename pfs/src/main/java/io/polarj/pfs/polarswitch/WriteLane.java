package io.polarj.pfs.polarswitch;

import org.agrona.collections.Long2ObjectHashMap;

/**
 * Tracks the sequence numbers of this switch's writes to one chunk.
 *
 * <p>A chunk rejects numbers below the oldest pending one, so an abandoned write can never
 * overwrite a newer one (S7). Numbers increase, and come either all from the lane or all from
 * {@link WriteTicket}s.
 *
 * <p>While an older write is pending, the chunk would still accept an abandoned write. New writes
 * are therefore held back until the chunk would reject it.
 */
final class WriteLane {
  private final Long2ObjectHashMap<Piece> pending = new Long2ObjectHashMap<>();
  private long next = 1;
  private long oldest = 1;

  /** The highest sequence number abandoned with transmissions still in flight. */
  private long highestAbandoned;

  /** The size of the writes that have been sent and have not ended. The switch maintains it. */
  long bytesInFlight;

  /** Assigns a sequence number before the first transmission. */
  void begin(Piece piece) {
    long given = piece.io.number;
    piece.id = given == 0 ? next : given;
    if (pending.isEmpty()) {
      oldest = piece.id;
    }
    next = piece.id + 1;
    pending.put(piece.id, piece);
  }

  /** Returns the pending write with this sequence number, or null. */
  Piece find(long sequence) {
    return pending.get(sequence);
  }

  /** Returns whether new writes must wait. */
  boolean blocked() {
    return highestAbandoned >= oldest;
  }

  /** Removes a failed write. */
  void abandon(Piece piece) {
    if (piece.unanswered > 0) {
      highestAbandoned = Math.max(highestAbandoned, piece.id);
    }
    end(piece);
  }

  void end(Piece piece) {
    pending.remove(piece.id);
    if (pending.isEmpty()) {
      oldest = next;
    }
    while (oldest < next && !pending.containsKey(oldest)) {
      oldest++;
    }
  }

  long oldestPending() {
    return oldest;
  }
}
