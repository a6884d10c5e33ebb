package io.polarj.logstore.protocol;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;

/**
 * Consecutive whole redo groups: the unit that the log stores, copies and cuts. A batch is never
 * split or merged, so every copy of the log ends at the end of a mini-transaction.
 *
 * <p>The LSNs are the engine's. They also count block headers, so their difference may exceed the
 * length of the redo. An epoch and a start LSN identify a batch across all nodes and histories.
 *
 * @param epoch the epoch in which the writer created it
 */
public record Batch(long epoch, long startLsn, long endLsn, byte[] redo) {
  public static final int HEADER_BYTES = 28;

  public Batch {
    if (epoch < 1 || startLsn < 0 || redo.length == 0 || endLsn <= startLsn) {
      throw new IllegalArgumentException(
          "invalid batch: epoch %d, LSNs %d to %d, %d bytes"
              .formatted(epoch, startLsn, endLsn, redo.length));
    }
  }

  public int encodedBytes() {
    return HEADER_BYTES + redo.length;
  }

  public void writeTo(MessageWriter out) {
    out.putLong(epoch).putLong(startLsn).putLong(endLsn).putBytes(redo);
  }

  public static Batch readFrom(MessageReader in) {
    return new Batch(in.getLong(), in.getLong(), in.getLong(), in.getBytes());
  }
}
