package io.polarj.storage.raft;

import io.polarj.storage.protocol.SectorPatch;

/**
 * A client's write of a 4096-aligned range of at most {@link #MAX_BYTES}.
 *
 * @param epoch the client's fencing epoch
 * @param snapshot the newest snapshot that the client knows of; the write is ordered after it
 * @param patch whether the payload is a {@link SectorPatch}
 */
public record WriteRequest(
    RequestId request, long epoch, long offset, byte[] payload, int snapshot, boolean patch) {
  public static final int MAX_BYTES = 1 << 20;
  public static final int ALIGNMENT = 4096;

  /** Creates a write by a client that knows of no snapshot. */
  public WriteRequest(RequestId request, long epoch, long offset, byte[] payload) {
    this(request, epoch, offset, payload, 0, false);
  }

  /** The length of the written range. */
  public int length() {
    return patch ? SectorPatch.decode(payload).length() : payload.length;
  }
}
