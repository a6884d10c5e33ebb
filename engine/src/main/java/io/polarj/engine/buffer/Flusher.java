package io.polarj.engine.buffer;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import java.util.concurrent.locks.LockSupport;

/**
 * Cleans dirty pages in the background: the oldest at the {@link FlushPace}, and the coldest
 * through an {@link EvictionCleaner}.
 */
public final class Flusher implements AutoCloseable {

  private static final long TICK_NANOS = 50_000_000L;

  private final BufferPool pool;
  private final PageCleaner cleaner;
  private final LogWriter log;
  private final FlushPace pace;
  private final EvictionCleaner evictionCleaner;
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
    this.pace =
        new FlushPace(
            cleaner.targetAgeBytes(maxCheckpointAge),
            () -> Math.max(1, (int) ((long) pool.frameCount() * dirtyPercent / 100)),
            log.newestLsn(),
            System.nanoTime());
    this.evictionCleaner = pool.startCleaning(cleaner, log.threads());
    this.thread = log.threads().essential("page-flusher", this::flushSome);
    thread.start();
  }

  private long flushSome() {
    long oldest = pool.oldestDirtyLsn();
    long newest = log.newestLsn();
    int due = pace.due(System.nanoTime(), newest, newest - oldest, pool.dirtyCount());
    // When out of space, write all pages, so that old redo files can be recycled.
    long urgentBelow =
        log.outOfSpaceState().message() == null
            ? Math.max(requestedLsn, pace.overdueBelow(newest))
            : Long.MAX_VALUE;
    boolean urgent = oldest < urgentBelow;
    int cleaned =
        urgent
            ? cleaner.cleanOldest(urgentBelow, PageCleaner.MAX_BATCH)
            : cleaner.cleanOldest(Long.MAX_VALUE, Math.min(due, PageCleaner.batchFor(due)));
    pace.written(cleaned);
    if (cleaned > 0 && (urgent || cleaned < due)) {
      return 0;
    }
    if (pool.dirtyCount() == 0) {
      // The refused pages were dropped with their tables.
      log.outOfSpaceState().ended(WriteKind.PAGES);
    }
    return TICK_NANOS;
  }

  /** How long recovery may pause before the LSN, if it last paused at that end of the log. */
  public long recoveryPauseNanos(long lsn, long pausedAtLsn) {
    long newest = log.newestLsn();
    return overdue(lsn) ? 0 : pace.recoveryPauseNanos(newest - lsn, newest - pausedAtLsn);
  }

  /** Whether a page that was dirtied at this LSN must be written at full speed. */
  public boolean overdue(long lsn) {
    return lsn < Math.max(requestedLsn, pace.overdueBelow(log.newestLsn()));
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
      if (cleaner.cleanOldest(lsn, PageCleaner.MAX_BATCH) == 0) {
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
    evictionCleaner.close();
  }
}
