package io.polarj.engine.replay;

import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.util.List;

/**
 * Brings a standby's stored pages up to its received redo. The appending thread calls {@link
 * #prepare}, and one thread at a time calls {@link #apply} and {@link #release}.
 */
public interface Replayer {
  /** The redo that is worth a batch, if a batch may have {@code maxBatchBytes}. */
  long targetBatchBytes(long maxBatchBytes);

  /** Receives the groups before they are appended to the log. The call may be repeated. */
  void prepare(List<RedoGroup> groups) throws IOException;

  /**
   * Afterwards a checkpoint may pass the batch, and its pages may have lost their earlier versions.
   * Applying a batch again gives the same result.
   */
  void apply(RedoBatch batch, long endLsn) throws IOException;

  /** Frees the space that only the redo below the LSN has needed. */
  void release(long retainedLsn) throws IOException;

  /** Makes the current and all later calls of {@link #apply} end early. Thread-safe. */
  void cancel();
}
