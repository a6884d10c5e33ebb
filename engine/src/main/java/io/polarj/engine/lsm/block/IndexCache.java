package io.polarj.engine.lsm.block;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;

/**
 * Limits the heap that a node's block indexes and Bloom filters take, by the clock algorithm. An
 * evicted index is read from its pages again. One index may exceed the limit on its own.
 * Thread-safe.
 */
public final class IndexCache {
  /** An extent's place in the cache. */
  public static final class Slot {
    private volatile ExtentIndex index;
    private volatile boolean referenced;

    /** Returns null after a miss. Takes no lock. */
    public ExtentIndex get() {
      ExtentIndex cached = index;
      if (cached != null && !referenced) {
        referenced = true;
      }
      return cached;
    }
  }

  private long maxBytes;
  private final Queue<Slot> clock = new ArrayDeque<>();
  private long bytes;
  private long misses;

  public IndexCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  public synchronized void put(Slot slot, ExtentIndex index) {
    misses++;
    if (slot.index != null) {
      return;
    }
    bytes += index.heapBytes();
    evictExcess();
    slot.index = index;
    clock.add(slot);
  }

  public synchronized void resize(long newMaxBytes) {
    maxBytes = newMaxBytes;
    evictExcess();
  }

  private void evictExcess() {
    for (int chances = clock.size(); bytes > maxBytes && !clock.isEmpty(); chances--) {
      Slot oldest = clock.remove();
      if (oldest.referenced && chances > 0) {
        clock.add(oldest);
      } else {
        bytes -= oldest.index.heapBytes();
        oldest.index = null;
      }
      oldest.referenced = false;
    }
  }

  public synchronized Map<String, Long> counters() {
    return Map.of("Xengine_index_cache_bytes", bytes, "Xengine_index_cache_misses", misses);
  }
}
