package io.polarj.storage.store;

import io.polarj.storage.block.BlockTable;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.raft.InjectedBug;
import java.util.Set;

/**
 * Memory and habits of an open disk.
 *
 * @param logCacheBytes payloads of log entries kept for reading
 * @param writeBackBytes applied sectors that gather before writing them to their blocks begins
 * @param slowMillis the disk is reported slow when half of its requests take longer; 0: never
 * @param idleMillis blocks of a sparse disk that are free for longer give their space back to the
 *     file system that holds it; 0: never
 * @param blockMemoryBytes what the process has for what it knows of the disk's blocks; the disk
 *     takes as much data as that is enough for, {@link BlockTable#MEMORY_PER_BLOCK} each
 * @param planted bugs that a test plants; never set elsewhere
 */
public record DiskOptions(
    long logCacheBytes,
    long writeBackBytes,
    int slowMillis,
    int idleMillis,
    long blockMemoryBytes,
    Set<InjectedBug> planted) {
  private static final int DEFAULT_SLOW_MILLIS = 500;
  private static final int DEFAULT_IDLE_MILLIS = 60_000;
  public static final DiskOptions DEFAULT = new DiskOptions(64L << 20, 16L << 20);

  public DiskOptions(long logCacheBytes, long writeBackBytes) {
    this(
        logCacheBytes,
        writeBackBytes,
        DEFAULT_SLOW_MILLIS,
        DEFAULT_IDLE_MILLIS,
        Long.MAX_VALUE,
        Set.of());
  }

  public DiskOptions withSlowMillis(int millis) {
    return new DiskOptions(
        logCacheBytes, writeBackBytes, millis, idleMillis, blockMemoryBytes, planted);
  }

  public DiskOptions withIdleMillis(int millis) {
    return new DiskOptions(
        logCacheBytes, writeBackBytes, slowMillis, millis, blockMemoryBytes, planted);
  }

  public DiskOptions withBlockMemory(long bytes) {
    return new DiskOptions(logCacheBytes, writeBackBytes, slowMillis, idleMillis, bytes, planted);
  }

  /** The block memory that a disk of that size may need. */
  public static long blockMemory(long diskBytes) {
    return diskBytes / DiskGeometry.BLOCK_BYTES * BlockTable.MEMORY_PER_BLOCK;
  }

  /** As many blocks may be in use at the same time. */
  long mostBlocks() {
    return blockMemoryBytes / BlockTable.MEMORY_PER_BLOCK;
  }

  public DiskOptions planting(Set<InjectedBug> bugs) {
    return new DiskOptions(
        logCacheBytes, writeBackBytes, slowMillis, idleMillis, blockMemoryBytes, bugs);
  }

  public DiskOptions {
    planted = Set.copyOf(planted);
    if (logCacheBytes < 0
        || writeBackBytes < 0
        || slowMillis < 0
        || idleMillis < 0
        || blockMemoryBytes < 0) {
      throw new IllegalArgumentException("negative disk options");
    }
  }
}
