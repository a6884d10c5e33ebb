package io.polarj.sql.batch.vector;

import java.util.Arrays;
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

  private final int width;
  private final LongConsumer growth;

  /**
   * A slot holds the high half of a key's hash, and its number plus one. Probing is linear. The
   * keys lie apart, so that adding a key and resizing touch little memory however wide it is.
   */
  private long[] slots = {};

  /** The keys in the order of their numbers. */
  private long[] keys = {};

  private int bits;
  private int size;

  /** {@code growth} learns of more bytes before they are allocated, and may throw. */
  public LongTable(int width, int expectedKeys, LongConsumer growth) {
    this.width = width;
    this.growth = growth;
    resize(Integer.SIZE - Integer.numberOfLeadingZeros(expectedKeys + expectedKeys / 2 + 8));
  }

  public int size() {
    return size;
  }

  /** Grows now, so that this many more keys can be added without a refusal. */
  public void reserve(int moreKeys) {
    int newBits = bits;
    while ((long) size + moreKeys > capacity(newBits)) {
      newBits++;
    }
    if (newBits > bits) {
      resize(newBits);
    }
  }

  /** The number of each row's key, which is added if it is absent. */
  public int[] intern(int rows, List<long[]> columns) {
    long[][] wanted = columns.toArray(long[][]::new);
    int[] numbers = hashes(rows, wanted);
    for (int row = 0; row < rows; row++) {
      if (size == capacity(bits)) {
        resize(bits + 1);
      }
      int at = slotOf(numbers[row], wanted, row);
      if (slots[at] == 0) {
        for (int column = 0; column < width; column++) {
          keys[size * width + column] = wanted[column][row];
        }
        slots[at] = ((long) numbers[row] << Integer.SIZE) | ++size;
      }
      numbers[row] = (int) slots[at] - 1;
    }
    return numbers;
  }

  /** The number of each row's key, or {@link #ABSENT}. */
  public int[] find(int rows, List<long[]> columns) {
    long[][] wanted = columns.toArray(long[][]::new);
    int[] numbers = hashes(rows, wanted);
    for (int row = 0; row < rows; row++) {
      numbers[row] = (int) slots[slotOf(numbers[row], wanted, row)] - 1;
    }
    return numbers;
  }

  /** Hashing in a pass of its own lets the processor overlap the cache misses of several probes. */
  private static int[] hashes(int rows, long[][] columns) {
    int[] hashes = new int[rows];
    for (int row = 0; row < rows; row++) {
      long hash = 0;
      for (long[] column : columns) {
        hash = mix(hash, column[row]);
      }
      hashes[row] = highHalf(hash);
    }
    return hashes;
  }

  /** The key's slot, or the empty one where it belongs. */
  private int slotOf(int hash, long[][] wanted, int row) {
    for (int at = home(hash); ; at = following(at)) {
      long slot = slots[at];
      if (slot == 0 || (highHalf(slot) == hash && isKey((int) slot - 1, wanted, row))) {
        return at;
      }
    }
  }

  private boolean isKey(int number, long[][] wanted, int row) {
    for (int column = 0; column < width; column++) {
      if (keys[number * width + column] != wanted[column][row]) {
        return false;
      }
    }
    return true;
  }

  static long mix(long hash, long number) {
    long product = (hash + number) * GOLDEN_RATIO;
    return (product ^ (product >>> Integer.SIZE)) * GOLDEN_RATIO;
  }

  private static int highHalf(long number) {
    return (int) (number >>> Integer.SIZE);
  }

  /** The high bits choose the slot, which makes resizing sequential. */
  private int home(int hash) {
    return hash >>> (Integer.SIZE - bits);
  }

  private int following(int at) {
    return (at + 1) & (slots.length - 1);
  }

  private static long capacity(int bits) {
    return (3L << bits) / 4;
  }

  private void resize(int newBits) {
    long keysLength = width * capacity(newBits);
    long length = keysLength + (1L << newBits);
    if (length > MAX_LENGTH) {
      throw new OutOfWorkMemory();
    }
    long[] old = slots;
    if (newBits > UNCOUNTED_BITS) {
      growth.accept((length - old.length - keys.length) * Long.BYTES);
    }
    keys = Arrays.copyOf(keys, (int) keysLength);
    slots = new long[1 << newBits];
    bits = newBits;
    for (long slot : old) {
      if (slot != 0) {
        int at = home(highHalf(slot));
        while (slots[at] != 0) {
          at = following(at);
        }
        slots[at] = slot;
      }
    }
  }
}
