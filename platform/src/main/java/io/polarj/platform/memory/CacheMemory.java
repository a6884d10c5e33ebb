package io.polarj.platform.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The memory of a resizable cache: an unbounded array of equal slots in {@link LazyMemory}. It is
 * mapped on demand, and a slot's address stays valid until the arena closes. Thread-safe, but no
 * call may overlap the closing of the arena.
 */
@NullMarked
public final class CacheMemory {
  private static final int EXTENT_BYTES = 64 << 20;

  /** The kernel releases whole pages, and these are the largest ordinary ones. */
  private static final int RELEASE_BYTES = 64 << 10;

  private final Arena arena;
  private final int slotBytes;
  private volatile MemorySegment[] extents = {};

  /** {@code slotBytes} is a power of two. */
  public CacheMemory(Arena arena, int slotBytes) {
    this.arena = arena;
    this.slotBytes = slotBytes;
  }

  public MemorySegment slot(int number) {
    long offset = (long) number * slotBytes;
    int extent = (int) (offset / EXTENT_BYTES);
    if (extent >= extents.length) {
      mapThrough(extent);
    }
    return extents[extent].asSlice(offset % EXTENT_BYTES, slotBytes);
  }

  private synchronized void mapThrough(int extent) {
    while (extent >= extents.length) {
      MemorySegment[] more = Arrays.copyOf(extents, extents.length + 1);
      more[more.length - 1] = LazyMemory.allocateHuge(arena, EXTENT_BYTES);
      extents = more;
    }
  }

  /** Returns this slot and all later ones to the kernel. Their content is then undefined. */
  public void discardFrom(int number) {
    discard(number, Integer.MAX_VALUE);
  }

  /** Like {@link #discardFrom}, for a caller that has used no slot from {@code end} on. */
  public synchronized void discard(int from, int end) {
    long offset = Math.ceilDiv((long) from * slotBytes, RELEASE_BYTES) * RELEASE_BYTES;
    long limit = Math.min((long) end * slotBytes, (long) extents.length * EXTENT_BYTES);
    while (offset < limit) {
      MemorySegment rest = extents[(int) (offset / EXTENT_BYTES)].asSlice(offset % EXTENT_BYTES);
      LazyMemory.discard(rest);
      offset += rest.byteSize();
    }
  }
}
