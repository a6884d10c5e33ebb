package io.polarj.pfs.polarswitch;

/**
 * Identifies a write or discard that the sender may have to retry through another switch. Chunks
 * deduplicate writes by client ID and number (S7).
 *
 * @param number greater than the number of every earlier write. A retry keeps its number and is
 *     sent before writes with higher numbers. A write covers at most {@link #MAX_BYTES}, so that no
 *     chunk receives two pieces of it.
 */
public record WriteTicket(long number, long timeoutNanos) {
  public static final int MAX_BYTES = 1 << 20;

  public WriteTicket {
    if (number <= 0) {
      throw new IllegalArgumentException("invalid write ticket number " + number);
    }
  }
}
