package io.polarj.engine.column;

import io.polarj.engine.api.ColumnValues;
import io.polarj.engine.codec.RowCodec;
import io.polarj.engine.error.EngineException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Collects the values of one column for a {@link ColumnChunk}. Not thread-safe. */
@NullMarked
final class ChunkBuilder implements RowCodec.FieldSink {
  private static final int INITIAL_ROWS = 16;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  /** A dictionary this large, to which most rows add an entry, is no longer searched. */
  private static final int TRIAL_ENTRIES = 1024;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final CountedArrays arrays;
  private long[] numbers;
  private int rows;
  private byte[] entryBytes = {};
  private int[] ends = {};
  private int entries;

  /** A hash table of the entries' positions plus one, with linear probing. */
  private int[] slots;

  private boolean searches = true;

  ChunkBuilder(CountedArrays arrays) {
    this.arrays = arrays;
    this.numbers = arrays.longs(INITIAL_ROWS);
    this.slots = arrays.grown(new int[0], INITIAL_ROWS);
  }

  @Override
  public void addNull() {
    append(ColumnValues.NULL);
  }

  @Override
  public void addNumber(long number) {
    if (number == ColumnValues.NULL) {
      throw new EngineException.NotSupported("the number " + number + " in a scan by columns");
    }
    append(number);
  }

  @Override
  public void addBytes(byte[] source, int from, int to) {
    if (!searches) {
      addDistinct(source, from, to);
      return;
    }
    int slot = slotOf(source, from, to);
    if (slots[slot] != 0) {
      append(slots[slot] - 1);
      return;
    }
    addDistinct(source, from, to);
    slots[slot] = entries;
    searches = entries < TRIAL_ENTRIES || entries < rows - rows / 8;
    if (searches && entries > slots.length / 2) {
      slots = arrays.grown(slots, slots.length * 4);
      Arrays.fill(slots, 0);
      for (int entry = 0; entry < entries; entry++) {
        slots[slotOf(entryBytes, start(entry), ends[entry])] = entry + 1;
      }
    }
  }

  /** Adds a value as a new entry of the dictionary. */
  void addDistinct(byte[] source, int from, int to) {
    int start = start(entries);
    int end = start + to - from;
    if (end > entryBytes.length) {
      entryBytes = arrays.grown(entryBytes, Math.max(end, 2 * entryBytes.length));
    }
    if (entries == ends.length) {
      ends = arrays.grown(ends, Math.max(INITIAL_ROWS, 4 * entries));
    }
    System.arraycopy(source, from, entryBytes, start, to - from);
    ends[entries] = end;
    append(entries++);
  }

  private void append(long number) {
    if (rows == numbers.length) {
      numbers = arrays.grown(numbers, 4 * rows);
    }
    numbers[rows++] = number;
  }

  private int start(int entry) {
    return entry == 0 ? 0 : ends[entry - 1];
  }

  private int slotOf(byte[] source, int from, int to) {
    int mask = slots.length - 1;
    for (int slot = hash(source, from, to) & mask; ; slot = (slot + 1) & mask) {
      int entry = slots[slot] - 1;
      if (entry < 0 || Arrays.equals(entryBytes, start(entry), ends[entry], source, from, to)) {
        return slot;
      }
    }
  }

  private static int hash(byte[] source, int from, int to) {
    long hash = (long) to - from;
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      hash = (hash ^ (long) LONG.get(source, at)) * GOLDEN_RATIO;
      hash ^= hash >>> Integer.SIZE;
    }
    for (; at < to; at++) {
      hash = hash * 257 + source[at];
    }
    return (int) ((hash * GOLDEN_RATIO) >>> Integer.SIZE);
  }

  long heapBytes() {
    return (long) rows * Long.BYTES + start(entries);
  }

  ColumnChunk build() {
    return ColumnChunk.of(numbers, rows, ends, entries, entryBytes, arrays);
  }
}
