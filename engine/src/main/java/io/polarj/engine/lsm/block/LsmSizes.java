package io.polarj.engine.lsm.block;

/**
 * The sizes that shape a node's LSM trees.
 *
 * @param memtableBytes the size at which a memtable is flushed
 * @param extentBytes the size limit of an extent, unless a single record is larger
 */
public record LsmSizes(long memtableBytes, int extentBytes, long blockCacheBytes) {
  public static final int MAX_EXTENT_BYTES = 2 << 20;

  /** Scales the sizes with the buffer pool, which holds the memtables. */
  public static LsmSizes forBufferPool(long poolBytes) {
    long memtable = Math.clamp(poolBytes / 16, 64 << 10, 64 << 20);
    return new LsmSizes(
        memtable, Math.clamp(memtable / 4, 64 << 10, MAX_EXTENT_BYTES), poolBytes / 2);
  }

  /** The limit for block indexes and Bloom filters, which are in the heap. */
  public long indexCacheBytes() {
    return Math.min(blockCacheBytes / 2, Runtime.getRuntime().maxMemory() / 8);
  }
}
