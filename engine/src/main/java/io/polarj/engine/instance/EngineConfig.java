package io.polarj.engine.instance;

import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.platform.spill.SpillSpace;
import java.nio.file.Path;

/**
 * Engine settings.
 *
 * @param bufferPoolBytes memory for pages, at least 1 MiB
 * @param redoFileBytes the size of each redo file, a multiple of 4096; fixed when the database is
 *     created
 * @param logBufferBytes memory for unwritten redo, a power of two of at least 4 MiB
 * @param maxCheckpointAgeBytes the checkpoint age above which writers are delayed
 * @param dirtyPercent the percentage of the pool that may be dirty, 1 to 95
 * @param lockWaitSeconds the default lock wait timeout of a transaction
 * @param pendingRedoBytes memory for the pending redo of a replica or of recovery
 * @param spillDirectory where pending redo beyond that memory is kept
 * @param changeBufferBytes the size limit of the change buffer; 0 turns it off
 * @param cold the store of cold extents, whose cache is in the spill directory
 * @param columnCacheBytes memory for decoded columns; 0 turns the cache off
 */
public record EngineConfig(
    long bufferPoolBytes,
    long redoFileBytes,
    int logBufferBytes,
    long maxCheckpointAgeBytes,
    int dirtyPercent,
    int lockWaitSeconds,
    long pendingRedoBytes,
    Path spillDirectory,
    long changeBufferBytes,
    ColdSettings cold,
    long columnCacheBytes) {
  public EngineConfig {
    require(bufferPoolBytes >= 1 << 20, "bufferPoolBytes", bufferPoolBytes, "at least 1 MiB");
    require(
        redoFileBytes >= 256 << 10 && redoFileBytes % 4096 == 0,
        "redoFileBytes",
        redoFileBytes,
        "at least 256 KiB and a multiple of 4096");
    require(
        logBufferBytes >= 4 << 20 && Integer.bitCount(logBufferBytes) == 1,
        "logBufferBytes",
        logBufferBytes,
        "a power of two of at least 4 MiB");
    require(
        maxCheckpointAgeBytes >= 1 << 20,
        "maxCheckpointAgeBytes",
        maxCheckpointAgeBytes,
        "at least 1 MiB");
    require(dirtyPercent >= 1 && dirtyPercent <= 95, "dirtyPercent", dirtyPercent, "1 to 95");
    require(
        lockWaitSeconds >= 1 && lockWaitSeconds <= 1 << 30,
        "lockWaitSeconds",
        lockWaitSeconds,
        "1 to 2^30");
    require(pendingRedoBytes >= 4 << 20, "pendingRedoBytes", pendingRedoBytes, "at least 4 MiB");
    require(changeBufferBytes >= 0, "changeBufferBytes", changeBufferBytes, "at least 0");
    require(columnCacheBytes >= 0, "columnCacheBytes", columnCacheBytes, "at least 0");
  }

  public EngineConfig(
      long bufferPoolBytes,
      long redoFileBytes,
      int logBufferBytes,
      long maxCheckpointAgeBytes,
      int dirtyPercent,
      int lockWaitSeconds) {
    this(
        bufferPoolBytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        lockWaitSeconds,
        KernelSettings.DEFAULT_PENDING_REDO_BYTES,
        SpillSpace.inSystemDirectory().directory(),
        0,
        ColdSettings.NONE,
        bufferPoolBytes / 2);
  }

  private static void require(boolean ok, String name, long value, String allowed) {
    if (!ok) {
      throw new IllegalArgumentException(name + " is " + value + "; it must be " + allowed);
    }
  }

  public static EngineConfig defaults() {
    return new EngineConfig(256L << 20, 64L << 20, 16 << 20, 512L << 20, 75, 50);
  }

  /** Sizes for tests, small enough that eviction, checkpoints and new redo files all occur. */
  public static EngineConfig small() {
    return new EngineConfig(4L << 20, 1L << 20, 4 << 20, 8L << 20, 50, 5);
  }

  public EngineConfig withBufferPoolBytes(long bytes) {
    return new EngineConfig(
        bytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        lockWaitSeconds,
        pendingRedoBytes,
        spillDirectory,
        changeBufferBytes,
        cold,
        columnCacheBytes);
  }

  public EngineConfig withPendingRedo(long bytes, Path directory) {
    return new EngineConfig(
        bufferPoolBytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        lockWaitSeconds,
        bytes,
        directory,
        changeBufferBytes,
        cold,
        columnCacheBytes);
  }

  public EngineConfig withChangeBufferBytes(long bytes) {
    return new EngineConfig(
        bufferPoolBytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        lockWaitSeconds,
        pendingRedoBytes,
        spillDirectory,
        bytes,
        cold,
        columnCacheBytes);
  }

  public EngineConfig withCold(ColdSettings settings) {
    return new EngineConfig(
        bufferPoolBytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        lockWaitSeconds,
        pendingRedoBytes,
        spillDirectory,
        changeBufferBytes,
        settings,
        columnCacheBytes);
  }

  public EngineConfig withColumnCacheBytes(long bytes) {
    return new EngineConfig(
        bufferPoolBytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        lockWaitSeconds,
        pendingRedoBytes,
        spillDirectory,
        changeBufferBytes,
        cold,
        bytes);
  }

  KernelSettings kernel() {
    return new KernelSettings(
        bufferPoolBytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        pendingRedoBytes,
        spillDirectory);
  }
}
