package io.polarj.engine.api;

import org.jspecify.annotations.NullMarked;

/**
 * How long one thread has waited for pages and blocks that were not in memory. The count belongs to
 * the thread, because the buffer pool does not know for which session it reads.
 */
@Internal
@NullMarked
public final class PageReadTime {
  private static final ThreadLocal<PageReadTime> OF_THREAD =
      ThreadLocal.withInitial(PageReadTime::new);

  private long nanos;

  private PageReadTime() {}

  public static PageReadTime ofCurrentThread() {
    return OF_THREAD.get();
  }

  /** Counts a wait of the current thread that began at this {@link System#nanoTime}. */
  public static void waitedSince(long startNanos) {
    OF_THREAD.get().nanos += System.nanoTime() - startNanos;
  }

  /** The total since the thread started. Only that thread may call it. */
  public long nanos() {
    return nanos;
  }
}
