package io.polarj.sql.batch.pipeline;

import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A set of numbers that lie close together, which also gives each its rank. Immutable. */
@NullMarked
public final class KeyBitmap {
  private static final long MIN_SPAN = 1 << 23;
  private static final long SPAN_PER_KEY = 64;
  private static final long MAX_SPAN = 1L << 32;

  private final long min;
  private final long span;
  private final long[] words;

  /** For each word, the numbers in the earlier ones. */
  private final int[] ranks;

  private final int size;

  private KeyBitmap(long[] numbers, long min, long span) {
    this.min = min;
    this.span = span;
    words = new long[words(span)];
    for (long number : numbers) {
      if (number != Vector.NULL) {
        words[(int) ((number - min) >>> 6)] |= 1L << (number - min);
      }
    }
    ranks = new int[words.length];
    int count = 0;
    for (int word = 0; word < words.length; word++) {
      ranks[word] = count;
      count += Long.bitCount(words[word]);
    }
    size = count;
  }

  private static int words(long span) {
    return (int) (span >>> 6) + 1;
  }

  /** The numbers other than NULL. Returns null if they are too far apart for the memory. */
  public static @Nullable KeyBitmap of(Vector keys, Allocation memory) {
    long min = keys.min();
    long span = Math.max(min, keys.max()) - min;
    return span >= 0
            && span < Math.clamp(SPAN_PER_KEY * keys.size(), MIN_SPAN, MAX_SPAN)
            && (Vector.NULL < min || Vector.NULL > min + span)
            && memory.tryGrow((long) words(span) * (Long.BYTES + Integer.BYTES))
        ? new KeyBitmap(keys.numbers(), min, span)
        : null;
  }

  public int size() {
    return size;
  }

  /** The share of the numbers between the lowest and the highest that are in the set. */
  double density() {
    return size / (span + 1.0);
  }

  /** The rank of each number from 0, or {@link LongTable#ABSENT}. */
  public int[] find(long[] numbers) {
    int[] found = new int[numbers.length];
    for (int row = 0; row < numbers.length; row++) {
      long bit = numbers[row] - min;
      found[row] = LongTable.ABSENT;
      if (Long.compareUnsigned(bit, span) <= 0) {
        long word = words[(int) (bit >>> 6)];
        if (((word >>> bit) & 1) != 0) {
          found[row] = ranks[(int) (bit >>> 6)] + Long.bitCount(word & ((1L << bit) - 1));
        }
      }
    }
    return found;
  }

  /** The rows whose numbers are in the set. */
  int[] matches(long[] numbers) {
    int[] rows = new int[numbers.length];
    int count = 0;
    for (int row = 0; row < numbers.length; row++) {
      long bit = numbers[row] - min;
      if (Long.compareUnsigned(bit, span) <= 0) {
        rows[count] = row;
        count += (int) (words[(int) (bit >>> 6)] >>> bit) & 1;
      }
    }
    return Arrays.copyOf(rows, count);
  }
}
