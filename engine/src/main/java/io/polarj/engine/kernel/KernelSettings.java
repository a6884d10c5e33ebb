package io.polarj.engine.kernel;

import io.polarj.engine.buffer.PendingRedo;
import io.polarj.platform.spill.SpillSpace;
import java.nio.file.Path;

/**
 * The sizes of a kernel.
 *
 * @param bufferPoolBytes memory for pages
 * @param redoFileBytes the size of each redo file, a multiple of 4096; fixed when the volume is
 *     formatted
 * @param logBufferBytes memory for unwritten redo, a power of two of at least 4 MiB
 * @param maxCheckpointAgeBytes the checkpoint age above which writers are delayed
 * @param dirtyPercent the percentage of the pool that may be dirty before pages of any age are
 *     flushed
 * @param pendingRedoBytes memory for pending redo
 * @param spillDirectory where pending redo beyond that memory is kept
 */
public record KernelSettings(
    long bufferPoolBytes,
    long redoFileBytes,
    int logBufferBytes,
    long maxCheckpointAgeBytes,
    int dirtyPercent,
    long pendingRedoBytes,
    Path spillDirectory) {
  public static final long DEFAULT_PENDING_REDO_BYTES = 160L << 20;

  public KernelSettings(
      long bufferPoolBytes,
      long redoFileBytes,
      int logBufferBytes,
      long maxCheckpointAgeBytes,
      int dirtyPercent) {
    this(
        bufferPoolBytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        DEFAULT_PENDING_REDO_BYTES,
        SpillSpace.inSystemDirectory().directory());
  }

  /** Sizes for tests, small enough that eviction, checkpoints and new redo files all occur. */
  public static KernelSettings small() {
    return new KernelSettings(4L << 20, 1L << 20, 4 << 20, 8L << 20, 50);
  }

  public KernelSettings withBufferPoolBytes(long bytes) {
    return new KernelSettings(
        bytes,
        redoFileBytes,
        logBufferBytes,
        maxCheckpointAgeBytes,
        dirtyPercent,
        pendingRedoBytes,
        spillDirectory);
  }

  /** The size limit on the temporary files of queries does not apply: no query may stop a node. */
  PendingRedo newPendingRedo() {
    return new PendingRedo(pendingRedoBytes, new SpillSpace(spillDirectory, Long.MAX_VALUE));
  }
}
