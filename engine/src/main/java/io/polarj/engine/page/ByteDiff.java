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
   * The length of the common end of two values of different length, which a change of length has
   * only shifted. Zero for values of the same length.
   */
  public static int shiftedSuffix(byte[] a, byte[] b) {
    int most = a.length == b.length ? 0 : Math.min(a.length, b.length);
    int length = 0;
    while (length < most && a[a.length - 1 - length] == b[b.length - 1 - length]) {
      length++;
    }
    return length;
  }

  /**
   * Reports, in order, the ranges of {@code target} that turn {@code source} into it, ignoring the
   * last {@code suffix} bytes of both. Ranges are joined unless {@code minGap} equal bytes lie
   * between them.
   */
  public static void ranges(byte[] source, byte[] target, int suffix, int minGap, Range ranges) {
    int end = target.length - suffix;
    int common = Math.min(source.length - suffix, end);
    int at = 0;
    while (at < end) {
      int equal = Arrays.mismatch(source, at, common, target, at, common);
      int from = equal < 0 ? common : at + equal;
      int to = from;
      for (at = from; at < end && at - to < minGap; at++) {
        if (at >= common || source[at] != target[at]) {
          to = at + 1;
        }
      }
      if (to > from) {
        ranges.accept(from, to);
      }
    }
  }
}
