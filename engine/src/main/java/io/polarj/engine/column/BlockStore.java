package io.polarj.engine.column;

import io.polarj.platform.memory.CacheMemory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Memory outside the heap, in blocks of one size, so that it cannot fragment. The kernel allocates
 * a page when it is first written. The caller serializes allocation, and the use of each block.
 */
@NullMarked
final class BlockStore implements AutoCloseable {
  static final int BLOCK_BYTES = 1024;

  private static final int PAGE_BYTES = 4096;

  private final Arena arena = Arena.ofShared();
  private final CacheMemory memory = new CacheMemory(arena, BLOCK_BYTES);
  private volatile int capacity;
  private int[] released = {};
  private int releasedCount;

  /** The blocks from this one on are free, and take no memory. */
  private int untouched;

  BlockStore(long bytes) {
    capacity = capacityFor(bytes);
  }

  static int capacityFor(long bytes) {
    long whole = Math.min(bytes, (long) Integer.MAX_VALUE * BLOCK_BYTES) / PAGE_BYTES * PAGE_BYTES;
    return (int) (whole / BLOCK_BYTES);
  }

  /** The blocks beyond the new capacity must be free. */
  void resize(int blocks) {
    capacity = blocks;
    if (untouched > blocks) {
      released =
          Arrays.stream(released, 0, releasedCount).filter(block -> block < blocks).toArray();
      releasedCount = released.length;
      untouched = blocks;
      memory.discardFrom(blocks);
    }
  }

  /** At least one, which also accounts for the heap that a resident takes. */
  static int blocksFor(int bytes) {
    return Math.max(1, Math.ceilDiv(bytes, BLOCK_BYTES));
  }

  int capacity() {
    return capacity;
  }

  int free() {
    return capacity - untouched + releasedCount;
  }

  /** That many blocks must be {@link #free}. */
  int[] allocate(int count) {
    int[] blocks = new int[count];
    Arrays.setAll(blocks, _ -> releasedCount > 0 ? released[--releasedCount] : untouched++);
    return blocks;
  }

  void release(int[] blocks) {
    if (releasedCount + blocks.length > released.length) {
      released = Arrays.copyOf(released, Math.min(capacity, 2 * (releasedCount + blocks.length)));
    }
    for (int i = blocks.length - 1; i >= 0; i--) {
      released[releasedCount++] = blocks[i];
    }
  }

  void write(int[] blocks, byte[] bytes) {
    for (int i = 0, at = 0; at < bytes.length; i++, at += BLOCK_BYTES) {
      int length = Math.min(BLOCK_BYTES, bytes.length - at);
      MemorySegment.copy(bytes, at, memory.slot(blocks[i]), ValueLayout.JAVA_BYTE, 0, length);
    }
  }

  byte[] read(int[] blocks, int length) {
    byte[] bytes = new byte[length];
    for (int i = 0, at = 0; at < length; i++, at += BLOCK_BYTES) {
      int part = Math.min(BLOCK_BYTES, length - at);
      MemorySegment.copy(memory.slot(blocks[i]), ValueLayout.JAVA_BYTE, 0, bytes, at, part);
    }
    return bytes;
  }

  @Override
  public void close() {
    arena.close();
  }
}
