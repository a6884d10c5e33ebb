package io.polarj.engine.page;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Finds the bytes in which two versions of a value differ, so that only those are logged. */
public final class ByteDiff {
  /** Receives the range from {@code from} up to, not including, {@code to}. */
  @FunctionalInterface
  public interface Range {
    void accept(int from, int to);
  }

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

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
    for (int from = mismatch(aligned, target, 0); from < target.length; ) {
      int to = rangeEnd(aligned, target, from, minGap);
      ranges.accept(from, to);
      from = mismatch(aligned, target, to);
    }
  }

  /** The next position that differs, or the length. For rows, {@code Arrays.mismatch} is slower. */
  private static int mismatch(byte[] source, byte[] target, int from) {
    int at = from;
    for (; at <= target.length - Long.BYTES; at += Long.BYTES) {
      long difference = (long) LONG.get(source, at) ^ (long) LONG.get(target, at);
      if (difference != 0) {
        return at + Long.numberOfTrailingZeros(difference) / Byte.SIZE;
      }
    }
    while (at < target.length && source[at] == target[at]) {
      at++;
    }
    return at;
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
