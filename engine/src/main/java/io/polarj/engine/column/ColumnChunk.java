package io.polarj.engine.column;

import io.polarj.engine.api.ColumnValues;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The encoded values of one column of a pack. Immutable.
 *
 * <pre>
 * per row: its number minus the minimum, in 1, 2 or 4 bytes with all bits set for NULL;
 *          or the number itself in 8 bytes; or nothing, if the numbers count up from the minimum
 * per dictionary entry, unless all have one length: u32 the end of its bytes
 * the bytes of the entries
 * </pre>
 */
@NullMarked
record ColumnChunk(Layout layout, byte[] bytes) {
  static final int VARIABLE_LENGTH = -1;

  private static final VarHandle SHORT = view(short[].class);
  private static final VarHandle INT = view(int[].class);
  private static final VarHandle LONG = view(long[].class);

  /**
   * What stays in the heap while the bytes are cached. If all rows are NULL, {@code min} exceeds
   * {@code max}.
   */
  record Layout(int rows, long min, long max, int width, int entries, int entryLength) {
    int endsAt() {
      return rows * width;
    }

    int entriesAt() {
      return endsAt() + (entryLength == VARIABLE_LENGTH ? entries * Integer.BYTES : 0);
    }
  }

  private static VarHandle view(Class<?> arrayType) {
    return MethodHandles.byteArrayViewVarHandle(arrayType, ByteOrder.LITTLE_ENDIAN);
  }

  /** {@code ends} holds the end of each dictionary entry in {@code entryBytes}. */
  static ColumnChunk of(
      long[] numbers, int rows, int[] ends, int entries, byte[] entryBytes, CountedArrays arrays) {
    Layout layout = layout(numbers, rows, entries, entryLength(ends, entries));
    int length = entries == 0 ? 0 : ends[entries - 1];
    byte[] bytes = arrays.bytes(layout.entriesAt() + length);
    for (int row = 0; layout.width > 0 && row < rows; row++) {
      long stored = numbers[row] == ColumnValues.NULL ? -1 : numbers[row] - layout.min;
      switch (layout.width) {
        case Byte.BYTES -> bytes[row] = (byte) stored;
        case Short.BYTES -> SHORT.set(bytes, row * Short.BYTES, (short) stored);
        case Integer.BYTES -> INT.set(bytes, row * Integer.BYTES, (int) stored);
        default -> LONG.set(bytes, row * Long.BYTES, numbers[row]);
      }
    }
    for (int entry = 0; layout.entryLength == VARIABLE_LENGTH && entry < entries; entry++) {
      INT.set(bytes, layout.endsAt() + entry * Integer.BYTES, ends[entry]);
    }
    System.arraycopy(entryBytes, 0, bytes, layout.entriesAt(), length);
    return new ColumnChunk(layout, bytes);
  }

  private static Layout layout(long[] numbers, int rows, int entries, int entryLength) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    boolean countsUp = true;
    for (int row = 0; row < rows; row++) {
      long number = numbers[row];
      if (number != ColumnValues.NULL) {
        min = Math.min(min, number);
        max = Math.max(max, number);
      }
      countsUp &= number != ColumnValues.NULL && number == min + row;
    }
    int width = Byte.BYTES;
    while (min < max && width < Long.BYTES && !fits(max - min, width)) {
      width *= 2;
    }
    boolean isSequence = countsUp && rows > 0 && numbers[0] == min;
    return new Layout(rows, min, max, isSequence ? 0 : width, entries, entryLength);
  }

  private static boolean fits(long difference, int width) {
    return Long.compareUnsigned(difference, (1L << (width * Byte.SIZE)) - 1) < 0;
  }

  private static int entryLength(int[] ends, int entries) {
    for (int entry = 1; entry < entries; entry++) {
      if (ends[entry] - ends[entry - 1] != ends[0]) {
        return VARIABLE_LENGTH;
      }
    }
    return entries == 0 ? 0 : ends[0];
  }

  /** See {@link ColumnValues#read}. */
  void read(int from, int count, long[] target, int at) {
    long min = layout.min;
    switch (layout.width) {
      case 0 -> {
        for (int i = 0; i < count; i++) {
          target[at + i] = min + from + i;
        }
      }
      case Byte.BYTES -> {
        for (int i = 0; i < count; i++) {
          byte stored = bytes[from + i];
          target[at + i] = stored == -1 ? ColumnValues.NULL : min + Byte.toUnsignedLong(stored);
        }
      }
      case Short.BYTES -> {
        for (int i = 0; i < count; i++) {
          short stored = (short) SHORT.get(bytes, (from + i) * Short.BYTES);
          target[at + i] = stored == -1 ? ColumnValues.NULL : min + Short.toUnsignedLong(stored);
        }
      }
      case Integer.BYTES -> {
        for (int i = 0; i < count; i++) {
          int stored = (int) INT.get(bytes, (from + i) * Integer.BYTES);
          target[at + i] = stored == -1 ? ColumnValues.NULL : min + Integer.toUnsignedLong(stored);
        }
      }
      default -> {
        for (int i = 0; i < count; i++) {
          target[at + i] = (long) LONG.get(bytes, (from + i) * Long.BYTES);
        }
      }
    }
  }

  long number(int row) {
    return switch (layout.width) {
      case 0 -> layout.min + row;
      case Byte.BYTES -> restored(Byte.toUnsignedLong(bytes[row]), 0xff);
      case Short.BYTES ->
          restored(Short.toUnsignedLong((short) SHORT.get(bytes, row * Short.BYTES)), 0xffff);
      case Integer.BYTES ->
          restored(Integer.toUnsignedLong((int) INT.get(bytes, row * Integer.BYTES)), 0xffff_ffffL);
      default -> (long) LONG.get(bytes, row * Long.BYTES);
    };
  }

  private long restored(long stored, long storedNull) {
    return stored == storedNull ? ColumnValues.NULL : layout.min + stored;
  }

  /** The offset of a dictionary entry in the bytes. An entry ends where the next one starts. */
  int start(int entry) {
    if (layout.entryLength != VARIABLE_LENGTH) {
      return layout.entriesAt() + entry * layout.entryLength;
    }
    int endAt = layout.endsAt() + (entry - 1) * Integer.BYTES;
    return layout.entriesAt() + (entry == 0 ? 0 : (int) INT.get(bytes, endAt));
  }

  /** Searches a dictionary in ascending order, with the result of {@link Arrays#binarySearch}. */
  int search(byte[] key) {
    int low = 0;
    int high = layout.entries - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order =
          Arrays.compareUnsigned(bytes, start(middle), start(middle + 1), key, 0, key.length);
      if (order == 0) {
        return middle;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }
}
