package io.polarj.pfs.polarswitch;

/**
 * What a write or discard brings along whose sender may have to repeat it through another switch:
 * the chunks take a number that they have seen from the same client id as one write (S7).
 *
 * @param number above those of all writes before it; a repeated one keeps its own, and is sent
 *     before those with higher numbers. The write's range lies in a {@link #MOST_BYTES} at most, so
 *     that no chunk gets two pieces of it
 */
public record WriteTicket(long number, long timeoutNanos) {
  public static final int MOST_BYTES = 1 << 20;

  public WriteTicket {
    if (number <= 0) {
      throw new IllegalArgumentException("a write cannot have number " + number);
    }
  }
}
