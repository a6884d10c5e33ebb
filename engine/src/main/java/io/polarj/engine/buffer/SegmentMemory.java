package io.polarj.engine.buffer;

import io.polarj.engine.error.EngineException;
import io.polarj.platform.memory.LazyMemory;
import io.polarj.platform.spill.MappedSpillFile;
import io.polarj.platform.spill.SpillException;
import io.polarj.platform.spill.SpillSpace;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The blocks that hold {@link RedoSegment}s, outside the heap. Blocks up to the memory limit are
 * anonymous memory and are reused. Each further block is a mapped temporary file. Thread-safe.
 */
final class SegmentMemory implements AutoCloseable {
  record Block(MemorySegment memory, Arena arena, boolean spilled) {}

  private final long limitBytes;
  private final SpillSpace spill;
  private final Deque<Block> unused = new ArrayDeque<>();
  private long memoryBytes;
  private long spilledBytes;
  private boolean closed;

  SegmentMemory(long limitBytes, SpillSpace spill) {
    this.limitBytes = limitBytes;
    this.spill = spill;
  }

  /** Throws {@code StorageFailure} if a temporary file is needed and cannot be written. */
  synchronized Block acquire() {
    if (!unused.isEmpty()) {
      return unused.pop();
    }
    Arena arena = Arena.ofShared();
    if (memoryBytes + RedoSegment.BYTES <= limitBytes) {
      memoryBytes += RedoSegment.BYTES;
      return new Block(LazyMemory.allocate(arena, RedoSegment.BYTES), arena, false);
    }
    try {
      Block block = new Block(MappedSpillFile.map(spill, arena, RedoSegment.BYTES), arena, true);
      spilledBytes += RedoSegment.BYTES;
      return block;
    } catch (SpillException e) {
      arena.close();
      throw new EngineException.StorageFailure(
          "pending redo exceeds redo.pending.memory, and " + e.getMessage(), e);
    }
  }

  synchronized void release(Block block) {
    if (block.spilled) {
      spilledBytes -= RedoSegment.BYTES;
      block.arena.close();
    } else if (closed) {
      memoryBytes -= RedoSegment.BYTES;
      block.arena.close();
    } else {
      unused.push(block);
    }
  }

  synchronized long memoryBytes() {
    return memoryBytes;
  }

  synchronized long spilledBytes() {
    return spilledBytes;
  }

  /** Frees the unused blocks now, and the others when they are released. */
  @Override
  public synchronized void close() {
    closed = true;
    while (!unused.isEmpty()) {
      release(unused.pop());
    }
  }
}
