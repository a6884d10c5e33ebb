package io.polarj.engine.redo;

import io.polarj.engine.error.EngineException;
import io.polarj.platform.progress.Progress;
import java.io.IOException;
import java.util.function.Consumer;

/** Logs how much of the redo recovery has read. Not thread-safe. */
public final class ScanProgress implements Consumer<RedoGroup> {
  /** A shorter scan, as in most failovers, does not spend reads on finding the end. */
  private static final long STEP_BYTES = 8 << 20;

  /** Finds the approximate end of the log. */
  public interface End {
    long lsn() throws IOException;
  }

  private final Progress progress = Progress.logged("reading redo for recovery", 0);
  private final End end;
  private long reportedLsn;

  public ScanProgress(long fromLsn, End end) {
    this.end = end;
    reportedLsn = fromLsn;
  }

  @Override
  public void accept(RedoGroup group) {
    if (group.endLsn() - reportedLsn < STEP_BYTES) {
      return;
    }
    if (progress.totalBytes() == 0) {
      try {
        progress.addTotal(end.lsn() - reportedLsn);
      } catch (IOException e) {
        throw new EngineException.StorageFailure("redo cannot be read: " + e.getMessage(), e);
      }
    }
    progress.advance(group.endLsn() - reportedLsn);
    reportedLsn = group.endLsn();
  }
}
