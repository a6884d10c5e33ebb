package io.polarj.engine.reclaim;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.PagePace;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.page.PageId;
import io.polarj.engine.space.TraceList;
import io.polarj.platform.clock.SystemClock;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the pages of dropped and abandoned indexes, those that LSM trees have replaced, and those
 * that an earlier start has left detached. A paced background thread takes over large indexes, and
 * work that has run out of space for its redo. The queue is not durable, so it holds its
 * tablespaces in the {@link TraceList}. Thread-safe.
 */
public final class FreeQueue {
  private static final Logger LOG = LoggerFactory.getLogger(FreeQueue.class);
  private static final int BATCH_PAGES = 64;
  private static final int FOREGROUND_PAGES = 512;
  private static final long IDLE_NANOS = 1_000_000_000L;

  private record Job(UnusedPages pages, TraceList.Hold hold) {}

  private final Kernel kernel;
  private final Queue<Job> queue = new ConcurrentLinkedQueue<>();
  private final LongAdder reclaimed = new LongAdder();
  private final BackgroundThread thread;
  private volatile boolean leaked;

  public FreeQueue(Kernel kernel) {
    this.kernel = kernel;
    PagePace pace = new PagePace(SystemClock.INSTANCE);
    thread =
        kernel
            .threads()
            .retrying(
                "page-free", () -> freeQueuedBatch() ? pace.pauseNanos(BATCH_PAGES) : IDLE_NANOS);
  }

  public void start() {
    thread.start();
  }

  /** Frees the pages on this thread while there is space. The caller keeps their tablespace. */
  public void freeNow(UnusedPages pages) {
    free(pages, Long.MAX_VALUE);
  }

  /** Like {@link #freeNow} for the first 8 MiB, so a small index's space is reusable at once. */
  public void freeSoon(UnusedPages pages) {
    free(pages, FOREGROUND_PAGES);
  }

  private void free(UnusedPages pages, long limit) {
    try {
      for (long count = 0; count < limit && !pages.isEmpty(); ) {
        for (long pageId : pages.nextBatch(kernel, BATCH_PAGES)) {
          kernel.awaitSpaceToContinue();
          freePage(pages, pageId);
          count++;
        }
      }
    } catch (EngineException.NoSpace e) {
      LOG.debug("freeing pages continues in the background when there is space", e);
    } finally {
      if (!pages.isEmpty()) {
        add(pages, kernel.spaces().traceList().hold(pages.spaceId()));
      }
    }
  }

  /** A {@code DetachedPages.Heir}. It does not block. */
  void inherit(int spaceId, int[] pageNos, int[] chainPageNos) {
    add(UnusedPages.ofDetached(spaceId, pageNos, false), TraceList.Hold.NONE);
    add(UnusedPages.ofDetached(spaceId, chainPageNos, true), TraceList.Hold.NONE);
  }

  private void add(UnusedPages pages, TraceList.Hold hold) {
    if (!pages.isEmpty()) {
      queue.add(new Job(pages, hold));
      thread.wake();
    }
  }

  /** Returns false if there is no work, or no space for it. */
  private synchronized boolean freeQueuedBatch() {
    Job next = queue.peek();
    if (next == null || kernel.throttle().refusesNewWork() || kernel.redo().closing()) {
      return false;
    }
    UnusedPages pages = next.pages;
    if (!kernel.spaces().unlessDropped(pages.spaceId(), () -> freeBatch(pages))
        || pages.isEmpty()) {
      queue.remove().hold.release();
    }
    return true;
  }

  private void freeBatch(UnusedPages pages) {
    long[] batch = pages.nextBatch(kernel, BATCH_PAGES);
    for (int i = 0; i < batch.length && !kernel.throttle().refusesNewWork(); i++) {
      freePage(pages, batch[i]);
    }
  }

  private void freePage(UnusedPages pages, long pageId) {
    try {
      int count = pages.free(kernel, pageId);
      reclaimed.add(pages.isDetached() ? count : 0);
    } catch (EngineException.Corruption e) {
      leaked = true;
      kernel.spaces().traceList().hold(pages.spaceId());
      pages.remove(pageId);
      LOG.warn(
          "page {} is not freed: {}; the next start reclaims all unused pages",
          PageId.toString(pageId),
          e.getMessage());
    }
  }

  /** Frees the queued pages on this thread, unpaced, while there is space. */
  public void drain() {
    boolean more = true;
    while (more) {
      more = freeQueuedBatch();
    }
  }

  /** The number of freed pages that earlier starts had left detached. */
  long reclaimedPages() {
    return reclaimed.sum();
  }

  /** The number of structures whose pages the background thread has yet to free. */
  public long length() {
    return queue.size();
  }

  /** Waits for the thread. Returns whether every page has been freed. */
  public boolean stop() {
    thread.close();
    return queue.isEmpty() && !leaked;
  }
}
