package io.polarj.engine.lsm.block;

/**
 * The sizes that shape a node's LSM trees. They follow the size of the buffer pool, which holds the
 * memtables. Thread-safe.
 */
public final class LsmSizes {
  public static final int MAX_EXTENT_BYTES = 2 << 20;

  private volatile long poolBytes;

  private LsmSizes(long poolBytes) {
    this.poolBytes = poolBytes;
  }

  public static LsmSizes forBufferPool(long poolBytes) {
    return new LsmSizes(poolBytes);
  }

  /** Returns whether the size has changed. One thread at a time. */
  public boolean follow(long newPoolBytes) {
    boolean changed = poolBytes != newPoolBytes;
    poolBytes = newPoolBytes;
    return changed;
  }

  /** The size at which a memtable is flushed. */
  public long memtableBytes() {
    return Math.clamp(poolBytes / 16, 64 << 10, 64 << 20);
  }

  /** The size limit of an extent, unless a single record is larger. */
  public int extentBytes() {
    return Math.clamp(memtableBytes() / 4, 64 << 10, MAX_EXTENT_BYTES);
  }

  public long blockCacheBytes() {
    return poolBytes / 2;
  }

  /** The limit for block indexes and Bloom filters, which are in the heap. */
  public long indexCacheBytes() {
    return Math.min(blockCacheBytes() / 2, Runtime.getRuntime().maxMemory() / 8);
  }
}
