package io.polarj.sql.batch.vector;

import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers keys of a fixed number of longs from 0, in the order in which they were first added.
 * Other threads can search a table that no longer changes.
 */
@NullMarked
public final class LongTable {
  public static final int ABSENT = -1;

  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;
  private static final int MAX_LENGTH = 1 << 30;

  /** The size of an empty table, which is never refused. */
  private static final int UNCOUNTED_BITS = 4;

  /** A slot holds a key's number plus one, and then the key. Probing is linear. */
  private final int stride;

  private final LongConsumer growth;
  private long[] slots = {};
  private int bits;
  private int size;

  /** {@code growth} learns of more bytes before they are allocated, and may throw. */
  public LongTable(int width, int expectedKeys, LongConsumer growth) {
    this.stride = width + 1;
    this.growth = growth;
    resize(Integer.SIZE - Integer.numberOfLeadingZeros(expectedKeys + expectedKeys / 2 + 8));
  }

  public int size() {
    return size;
  }

  /** Grows now, so that this many more keys can be added without a refusal. */
  public void reserve(int moreKeys) {
    int newBits = bits;
    while ((long) size + moreKeys > (3L << newBits) / 4) {
      newBits++;
    }
    if (newBits > bits) {
      resize(newBits);
    }
  }

  /** The number of each row's key, which is added if it is absent. */
  public int[] intern(int rows, List<long[]> columns) {
    long[][] keys = columns.toArray(long[][]::new);
    int[] numbers = new int[rows];
    for (int row = 0; row < rows; row++) {
      int at = slotOf(keys, row);
      if (slots[at] == 0) {
        slots[at] = ++size;
        for (int column = 0; column < keys.length; column++) {
          slots[at + 1 + column] = keys[column][row];
        }
      }
      numbers[row] = (int) slots[at] - 1;
      if (size > (3L << bits) / 4) {
        resize(bits + 1);
      }
    }
    return numbers;
  }

  /** The number of each row's key, or {@link #ABSENT}. */
  public int[] find(int rows, List<long[]> columns) {
    long[][] keys = columns.toArray(long[][]::new);
    int[] numbers = new int[rows];
    for (int row = 0; row < rows; row++) {
      numbers[row] = (int) slots[slotOf(keys, row)] - 1;
    }
    return numbers;
  }

  /** The offset of the key's slot, or of the empty one where it belongs. */
  private int slotOf(long[][] keys, int row) {
    long hash = 0;
    for (long[] column : keys) {
      hash = mix(hash, column[row]);
    }
    for (int at = home(hash); ; at = following(at)) {
      int column = 0;
      while (column < keys.length && slots[at + 1 + column] == keys[column][row]) {
        column++;
      }
      if (column == keys.length || slots[at] == 0) {
        return at;
      }
    }
  }

  static long mix(long hash, long number) {
    long product = (hash + number) * GOLDEN_RATIO;
    return (product ^ (product >>> Integer.SIZE)) * GOLDEN_RATIO;
  }

  /** The high bits choose the slot, which makes resizing sequential. */
  private int home(long hash) {
    return (int) (hash >>> (Long.SIZE - bits)) * stride;
  }

  private int following(int at) {
    return at + stride == slots.length ? 0 : at + stride;
  }

  private void resize(int newBits) {
    long length = (long) stride << newBits;
    if (length > MAX_LENGTH) {
      throw new OutOfWorkMemory();
    }
    long[] old = slots;
    if (newBits > UNCOUNTED_BITS) {
      growth.accept((length - old.length) * Long.BYTES);
    }
    slots = new long[(int) length];
    bits = newBits;
    for (int from = 0; from < old.length; from += stride) {
      if (old[from] != 0) {
        long hash = 0;
        for (int i = 1; i < stride; i++) {
          hash = mix(hash, old[from + i]);
        }
        int at = home(hash);
        while (slots[at] != 0) {
          at = following(at);
        }
        System.arraycopy(old, from, slots, at, stride);
      }
    }
  }
}
