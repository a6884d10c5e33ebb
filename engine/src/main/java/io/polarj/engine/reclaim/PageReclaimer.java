package io.polarj.engine.reclaim;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.PagePace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.platform.clock.SystemClock;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees leaked pages in the background, one tablespace at a time, after every start that does not
 * follow a clean shutdown. It is paced and blocks no other work. A pass that is interrupted, or
 * meets a damaged page, is repeated by the next start.
 */
public final class PageReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(PageReclaimer.class);
  private static final int SCAN_BATCH = 64;
  private static final long OUT_OF_SPACE_PAUSE_NANOS = 200_000_000L;

  private final Kernel kernel;
  private final Map<Integer, PageTrace> traces = new ConcurrentHashMap<>();
  private final Set<Integer> finished = ConcurrentHashMap.newKeySet();
  private final LongAdder reclaimed = new LongAdder();
  private final Queue<Integer> remaining = new ArrayDeque<>();
  private final PagePace pace = new PagePace(SystemClock.INSTANCE);
  private final BackgroundThread thread;
  private volatile boolean noLeaks;
  private boolean damaged;

  /** Must be created before the kernel has changed any page. */
  public PageReclaimer(Kernel kernel) {
    this.kernel = kernel;
    thread = kernel.threads().retrying("page-reclaim", this::reclaimNext);
    noLeaks = DatabaseHeader.NO_LEAKS.read(kernel) == 1;
    if (noLeaks) {
      storeNoLeaks(0);
    } else {
      kernel.hooks().beforeChange(this::beforeChange);
    }
  }

  private void storeNoLeaks(int value) {
    try (Mtr mtr = kernel.nested().begin()) {
      DatabaseHeader.NO_LEAKS.write(mtr, value);
      mtr.commit();
    }
  }

  private void beforeChange(PageRef page) {
    int spaceId = PageId.space(page.pageId());
    if (PageTrace.unchanged(page, kernel.redo().recoveredLsn()) && !finished.contains(spaceId)) {
      trace(spaceId).scan(page);
    }
  }

  private PageTrace trace(int spaceId) {
    return traces.computeIfAbsent(
        spaceId, _ -> new PageTrace(spaceId, kernel.redo().recoveredLsn()));
  }

  /**
   * {@code roots} has, by tablespace, the root page of every structure that existed at the start.
   */
  public void start(Map<Integer, List<Integer>> roots) {
    if (!noLeaks) {
      roots.forEach((spaceId, pages) -> pages.forEach(trace(spaceId)::addRoot));
      remaining.addAll(roots.keySet());
      thread.start();
    }
  }

  private long reclaimNext() {
    if (remaining.isEmpty() || stopping()) {
      noLeaks = !damaged && !stopping();
      kernel.hooks().beforeChange(null);
      traces.clear();
      return BackgroundThread.FINISHED;
    }
    int spaceId = remaining.element();
    try {
      reclaim(spaceId, trace(spaceId));
    } catch (EngineException.Corruption e) {
      damaged = true;
      LOG.warn(
          "leaked pages of {} are not reclaimed before the next start: {}",
          Tablespaces.path(spaceId),
          e.getMessage());
    }
    finished.add(remaining.remove());
    traces.remove(spaceId);
    return 0;
  }

  /** After an error, another call continues with the same trace. */
  private void reclaim(int spaceId, PageTrace trace) {
    if (finished.contains(spaceId) || mark(spaceId, trace)) {
      finished.add(spaceId); // The references of leaked pages must not be traced.
      sweep(spaceId, trace);
    }
  }

  /** Returns whether the trace is complete. */
  private boolean mark(int spaceId, PageTrace trace) {
    while (!stopping()) {
      long[] pageIds = trace.nextPages(Math.clamp(kernel.pool().prefetchLimit(), 1, SCAN_BATCH));
      if (pageIds.length == 0) {
        return true;
      }
      if (!kernel.spaces().unlessDropped(spaceId, () -> scan(trace, pageIds))) {
        break;
      }
      LockSupport.parkNanos(this, pace.pauseNanos(pageIds.length));
    }
    return false;
  }

  private void scan(PageTrace trace, long[] pageIds) {
    kernel.pool().prefetch(Arrays.copyOfRange(pageIds, 1, pageIds.length));
    for (long pageId : pageIds) {
      Mtr mtr = kernel.read();
      try {
        trace.scan(mtr.fix(pageId, Latch.SHARED));
      } finally {
        mtr.commit();
      }
    }
  }

  private void sweep(int spaceId, PageTrace trace) {
    long count = 0;
    long pageId = trace.nextUnreached(PageId.of(spaceId, 0));
    while (pageId != PageId.NONE && !stopping()) {
      long leaked = pageId;
      if (kernel.throttle().refusesNewWork()) {
        LockSupport.parkNanos(this, OUT_OF_SPACE_PAUSE_NANOS);
      } else if (kernel.spaces().unlessDropped(spaceId, () -> kernel.spaces().reclaim(leaked))) {
        trace.addFreed(leaked);
        count++;
        reclaimed.increment();
        LockSupport.parkNanos(this, pace.pauseNanos(1));
        pageId = trace.nextUnreached(leaked + 1);
      } else {
        break;
      }
    }
    if (count > 0) {
      LOG.info("reclaimed {} leaked pages of {}", count, Tablespaces.path(spaceId));
    }
  }

  private boolean stopping() {
    return thread.stopping() || kernel.redo().closing();
  }

  /** The number of pages freed since the start. */
  public long reclaimedPages() {
    return reclaimed.sum();
  }

  /** Returns when the pass has ended. */
  public void await() {
    thread.join();
  }

  /** Abandons a pass that is still running, and waits for its thread. */
  public void stop() {
    thread.close();
    kernel.hooks().beforeChange(null);
  }

  /** Call it last before a clean shutdown. If the pass was complete, the next start needs none. */
  public void recordCleanShutdown() {
    if (noLeaks) {
      storeNoLeaks(1);
    }
  }
}
