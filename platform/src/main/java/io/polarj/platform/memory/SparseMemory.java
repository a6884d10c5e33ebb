package io.polarj.platform.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * An unbounded array of fixed-size records outside the heap. Records are zero until written, and
 * only written pages take memory. Fields are little-endian. The memory is freed by {@link #clear},
 * or when the array is garbage collected. Not thread-safe.
 */
public final class SparseMemory {
  private static final ValueLayout.OfLong LONG =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfShort SHORT =
      ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int SLAB_RECORDS = 1 << 16;
  private static final MemorySegment[] NO_SLABS = {};

  private final int recordBytes;
  private MemorySegment[] slabs = NO_SLABS;

  public SparseMemory(int recordBytes) {
    this.recordBytes = recordBytes;
  }

  public long getLong(int index, int field) {
    MemorySegment slab = slab(index);
    return slab == null ? 0 : slab.get(LONG, offset(index) + field);
  }

  public void putLong(int index, int field, long value) {
    writable(index).set(LONG, offset(index) + field, value);
  }

  public int getInt(int index, int field) {
    MemorySegment slab = slab(index);
    return slab == null ? 0 : slab.get(INT, offset(index) + field);
  }

  public void putInt(int index, int field, int value) {
    writable(index).set(INT, offset(index) + field, value);
  }

  public short getShort(int index, int field) {
    MemorySegment slab = slab(index);
    return slab == null ? 0 : slab.get(SHORT, offset(index) + field);
  }

  public void putShort(int index, int field, short value) {
    writable(index).set(SHORT, offset(index) + field, value);
  }

  /** Puts {@code count} whole records into the buffer, at its position. */
  public void copyTo(int first, int count, ByteBuffer out) {
    for (int index = first; index < first + count; ) {
      int records = Math.min(first + count - index, SLAB_RECORDS - index % SLAB_RECORDS);
      int bytes = records * recordBytes;
      MemorySegment target = MemorySegment.ofBuffer(out).asSlice(0, bytes);
      MemorySegment slab = slab(index);
      if (slab == null) {
        target.fill((byte) 0);
      } else {
        target.copyFrom(slab.asSlice(offset(index), bytes));
      }
      out.position(out.position() + bytes);
      index += records;
    }
  }

  /** Resets all records to zero, and frees their memory. */
  public void clear() {
    for (MemorySegment slab : slabs) {
      if (slab != null) {
        LazyMemory.discard(slab);
      }
    }
    slabs = NO_SLABS;
  }

  private MemorySegment slab(int index) {
    int number = index / SLAB_RECORDS;
    return number < slabs.length ? slabs[number] : null;
  }

  private MemorySegment writable(int index) {
    int number = index / SLAB_RECORDS;
    if (number >= slabs.length) {
      slabs = Arrays.copyOf(slabs, number + 1);
    }
    if (slabs[number] == null) {
      slabs[number] = LazyMemory.allocate(Arena.ofAuto(), (long) SLAB_RECORDS * recordBytes);
    }
    return slabs[number];
  }

  private long offset(int index) {
    return (long) (index % SLAB_RECORDS) * recordBytes;
  }
}
