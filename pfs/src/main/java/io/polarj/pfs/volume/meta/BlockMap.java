package io.polarj.pfs.volume.meta;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The in-memory bitmap of used data blocks, rebuilt from the extents at mount. Allocation is
 * next-fit, so that files grow in long runs. Not thread-safe.
 */
public final class BlockMap {
  private final BitSet taken = new BitSet();
  private int blocks;
  private int free;
  private int next;
  private int highWater;
  private int limit;

  /**
   * Begins a writer's allocations. {@code mark} is the anchor's high-water mark, from which on no
   * block was ever used. A block counts as never used only below the limit that {@link
   * #highWaterLimit} has set and the anchor records, so that a used block never looks unused after
   * a crash.
   */
  public void startAt(int mark) {
    limit = Math.max(Math.min(blocks, mark), taken.length());
    highWater = limit;
    next = 0;
  }

  /** A run of blocks. If {@code neverUsed}, they were never used and read as zeros. */
  public record Run(int block, int count, boolean neverUsed) {}

  public int blocks() {
    return blocks;
  }

  /** Extends the map to that many blocks. */
  public void grow(int count) {
    if (count > blocks) {
      free += count - blocks;
      blocks = count;
    }
  }

  public int free() {
    return free;
  }

  public int highWater() {
    return highWater;
  }

  /** Sets the anchor's new high-water mark, below which blocks may be used. */
  public void highWaterLimit(int block) {
    limit = block;
  }

  public int highWaterLimit() {
    return limit;
  }

  /** Marks an extent's blocks as used. Returns false if one is already used or out of range. */
  public boolean take(int block, int count) {
    if (block < 0 || count > blocks - block) {
      return false;
    }
    int used = taken.nextSetBit(block);
    if (used >= 0 && used < block + count) {
      return false;
    }
    taken.set(block, block + count);
    free -= count;
    highWater = Math.max(highWater, block + count);
    return true;
  }

  /**
   * Allocates up to {@code wanted} contiguous blocks, or returns null if none is free. A run never
   * mixes reused and never-used blocks.
   */
  public Run allocate(int wanted) {
    if (free == 0) {
      return null;
    }
    int start = taken.nextClearBit(next);
    if (start >= blocks) {
      start = taken.nextClearBit(0);
    }
    int used = taken.nextSetBit(start);
    int end = used < 0 ? blocks : Math.min(used, blocks);
    boolean fresh = start >= highWater;
    end = Math.min(end, fresh ? Math.max(limit, start + 1) : highWater);
    int count = Math.min(wanted, end - start);
    fresh &= start + count <= limit;
    taken.set(start, start + count);
    free -= count;
    next = start + count;
    highWater = Math.max(highWater, start + count);
    return new Run(start, count, fresh);
  }

  /** Allocates all free blocks below the high-water mark. */
  public List<Run> takeUsed() {
    List<Run> runs = freeBelow(highWater);
    runs.forEach(run -> take(run.block(), run.count()));
    return runs;
  }

  public List<Run> freeBelow(int bound) {
    List<Run> runs = new ArrayList<>();
    int start = taken.nextClearBit(0);
    while (start < bound) {
      int used = taken.nextSetBit(start);
      int end = used < 0 ? bound : Math.min(used, bound);
      runs.add(new Run(start, end - start, false));
      start = taken.nextClearBit(end);
    }
    return runs;
  }

  /** All blocks from this one on are free. */
  public int usedEnd() {
    return taken.length();
  }

  public void release(int block, int count) {
    int clear = taken.nextClearBit(block);
    if (clear < block + count) {
      throw new IllegalStateException("block " + clear + " is freed twice");
    }
    taken.clear(block, block + count);
    free += count;
    next = Math.min(next, block);
  }
}
