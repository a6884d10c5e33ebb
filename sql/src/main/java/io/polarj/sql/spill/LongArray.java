package io.polarj.sql.spill;

import io.polarj.platform.spill.MappedLongs;
import io.polarj.sql.memory.Allocation;
import java.util.Arrays;

/** An array of longs that starts as zeros, grows on demand and spills to a mapped file. */
public final class LongArray implements AutoCloseable, StatementMemory.Resource {
  private static final long[] EMPTY = {};
  private static final int MIN_LENGTH = 16;

  private final StatementMemory memory;
  private final Allocation allocation;
  private long[] heap = EMPTY;
  private MappedLongs file;
  private long length;

  public LongArray(StatementMemory memory) {
    this.memory = memory;
    this.allocation = memory.allocateBuffer();
  }

  public long get(long index) {
    if (index < heap.length) {
      return heap[(int) index];
    }
    return index < length ? file.get(index) : 0;
  }

  public void set(long index, long value) {
    if (index >= length) {
      ensureLength(Math.max(MIN_LENGTH, Math.max(index + 1, 2 * length)));
    }
    if (file == null) {
      heap[(int) index] = value;
    } else {
      file.set(index, value);
    }
  }

  void ensureLength(long wanted) {
    if (file != null) {
      file.grow(wanted);
    } else if (wanted < Integer.MAX_VALUE && allocation.tryGrow((wanted - length) * Long.BYTES)) {
      heap = Arrays.copyOf(heap, (int) wanted);
    } else {
      file = memory.beginSpill(this).newLongs();
      file.grow(wanted);
      for (int i = 0; i < heap.length; i++) {
        file.set(i, heap[i]);
      }
      heap = EMPTY;
      allocation.close();
    }
    length = wanted;
  }

  boolean inMemory() {
    return file == null;
  }

  /** Releases the storage. The array is all zeros afterwards, and can be used again. */
  @Override
  public void close() {
    heap = EMPTY;
    length = 0;
    allocation.close();
    if (file != null) {
      memory.unregister(this);
      MappedLongs open = file;
      file = null;
      open.close();
    }
  }
}
