package io.polarj.engine.buffer;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import java.util.concurrent.locks.LockSupport;

/** The background thread that cleans the dirty pages that {@link FlushPace} selects. */
public final class Flusher implements AutoCloseable {

  private static final long TICK_NANOS = 50_000_000L;

  private final BufferPool pool;
  private final PageCleaner cleaner;
  private final LogWriter log;
  private final FlushPace pace;
  private final BackgroundThread thread;
  private volatile long requestedLsn;

  public Flusher(
      BufferPool pool,
      PageCleaner cleaner,
      LogWriter log,
      long maxCheckpointAge,
      int dirtyPercent) {
    this.pool = pool;
    this.cleaner = cleaner;
    this.log = log;
    int targetDirty = Math.max(1, (int) ((long) pool.frameCount() * dirtyPercent / 100));
    this.pace = new FlushPace(cleaner.targetAgeBytes(maxCheckpointAge), targetDirty);
    this.thread = log.threads().essential("page-flusher", this::flushSome);
    thread.start();
  }

  private long flushSome() {
    long below = Math.max(requestedLsn, pace.writeBelow(log.newestLsn(), pool.dirtyCount()));
    // When out of space, write all pages, so that old redo files can be recycled.
    if (cleaner.cleanOldest(log.outOfSpaceState().message() == null ? below : Long.MAX_VALUE) > 0) {
      return 0;
    }
    if (pool.dirtyCount() == 0) {
      // The refused pages were dropped with their tables.
      log.outOfSpaceState().ended(WriteKind.PAGES);
    }
    return TICK_NANOS;
  }

  /** Begins flushing now instead of at the next tick. */
  public void hurry() {
    thread.wake();
  }

  /** Makes the background thread write all pages that were dirtied below the LSN. */
  public void requestBelow(long lsn) {
    requestedLsn = lsn;
  }

  /** Writes all pages that were dirtied below the LSN. */
  public void flushBelow(long lsn) {
    while (!thread.stopping() && pool.oldestDirtyLsn() < lsn) {
      if (cleaner.cleanOldest(lsn) == 0) {
        LockSupport.parkNanos(
            this, 1_000_000L); // The remaining pages are latched or being written.
      }
    }
  }

  @Override
  public void close() {
    thread.stop();
    cleaner.stop();
    thread.join();
  }
}
