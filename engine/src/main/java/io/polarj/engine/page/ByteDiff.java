package io.polarj.engine.page;

import java.util.Arrays;

/** Finds the bytes in which two versions of a value differ, so that only those are logged. */
public final class ByteDiff {
  /** Receives the range from {@code from} up to, not including, {@code to}. */
  @FunctionalInterface
  public interface Range {
    void accept(int from, int to);
  }

  private ByteDiff() {}

  /**
   * A change of length shifts the end of a value. Returns the length of the suffix to treat as
   * shifted so that the fewest bytes differ, or 0 for values of equal length.
   */
  public static int shiftedSuffix(byte[] a, byte[] b) {
    int maxLength = a.length == b.length ? 0 : Math.min(a.length, b.length);
    int best = 0;
    int gain = 0;
    int bestGain = 0;
    for (int length = 1; length <= maxLength; length++) {
      gain += a[a.length - length] == b[b.length - length] ? 1 : 0;
      gain -= a[maxLength - length] == b[maxLength - length] ? 1 : 0;
      if (gain > bestGain) {
        bestGain = gain;
        best = length;
      }
    }
    return best;
  }

  /**
   * Reports, in order, the ranges of {@code target} that must be written to turn {@code source}
   * into it, once the source's last {@code suffix} bytes have been moved to the target's end.
   * Ranges are joined unless {@code minGap} equal bytes lie between them.
   */
  public static void ranges(byte[] source, byte[] target, int suffix, int minGap, Range ranges) {
    byte[] aligned = source.length == target.length ? source : aligned(source, target, suffix);
    int end = target.length;
    for (int to = 0, equal; (equal = Arrays.mismatch(aligned, to, end, target, to, end)) >= 0; ) {
      int from = to + equal;
      to = rangeEnd(aligned, target, from, minGap);
      ranges.accept(from, to);
    }
  }

  /** Looks at the far end of each possible gap first, which mostly skips the bytes before it. */
  private static int rangeEnd(byte[] source, byte[] target, int from, int minGap) {
    int to = from + 1;
    for (int at = Math.min(target.length, to + minGap); at > to; ) {
      if (source[at - 1] == target[at - 1]) {
        at--;
      } else {
        to = at;
        at = Math.min(target.length, to + minGap);
      }
    }
    return to;
  }

  /** The source with its suffix moved. Bytes that it does not supply differ from the target's. */
  private static byte[] aligned(byte[] source, byte[] target, int suffix) {
    byte[] aligned = Arrays.copyOf(source, target.length);
    System.arraycopy(source, source.length - suffix, aligned, target.length - suffix, suffix);
    for (int i = source.length - suffix; i < target.length - suffix; i++) {
      aligned[i] = (byte) ~target[i];
    }
    return aligned;
  }
}
