package io.polarj.engine.buffer;

import java.util.List;

/**
 * Takes changed pages off the flush list once their {@link PageSource} can supply the changes. A
 * page can then be evicted, and the checkpoint can pass it. Thread-safe.
 */
public interface PageCleaner extends AutoCloseable {
  int MIN_BATCH = 32;
  int MAX_BATCH = 256;

  /** Commits queue behind a batch in storage, so it is small unless many pages are waiting. */
  static int batchFor(int backlogPages) {
    return Math.clamp(backlogPages / 16, MIN_BATCH, MAX_BATCH);
  }

  /** The bytes of redo after which a change should have been cleaned. */
  long targetAgeBytes(long maxCheckpointAgeBytes);

  /**
   * Cleans up to {@code maxPages} of the oldest pages that were dirtied below the LSN, and returns
   * their number. It may wait for replicas. The flusher calls it on every tick.
   */
  int cleanOldest(long belowLsn, int maxPages);

  /**
   * For eviction: cleans those of the pages that need no wait for replicas. Returns their number.
   * Only the {@link EvictionCleaner} calls it, with up to {@link #MAX_BATCH} pages.
   */
  int cleanNow(List<Frame> frames);

  long pagesWritten();

  /** The size of the changed sectors of those pages. */
  long changedBytesWritten();

  /** Write requests sent to storage, for one page or several. */
  long writeRequests();

  /** Ends any wait for replicas. */
  void stop();

  @Override
  void close();
}
