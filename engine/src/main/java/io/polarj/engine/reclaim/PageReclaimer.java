package io.polarj.engine.reclaim;

import static io.polarj.engine.space.DatabaseHeader.NO_TABLESPACE;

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
import io.polarj.engine.space.TraceList;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.SystemClock;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches tablespaces for leaked pages and frees them, one tablespace at a time. It is paced, runs
 * in the background and blocks no other work.
 *
 * <p>A primary that starts at format level 0.7 records its leaks, so the next start searches only
 * the {@link TraceList}. After any other primary, it searches all tablespaces unless the shutdown
 * was clean. From level 0.7, an interrupted search continues with the unfinished tablespaces. One
 * with a damaged page is searched again by the next start.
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
  private final FreeQueue freeQueue;

  /** Whether this primary records its leaks. */
  private final boolean records;

  /** The tablespaces from this id on are searched, and so are the listed ones. */
  private final int firstSpaceId;

  private final Map<Integer, TraceList.Hold> listed;
  private volatile boolean noLeaks;
  private boolean damaged;

  /** Must be created before the kernel has changed any page. */
  public PageReclaimer(Kernel kernel, FreeQueue freeQueue) {
    this.kernel = kernel;
    this.freeQueue = freeQueue;
    thread = kernel.threads().retrying("page-reclaim", this::reclaimNext);
    records = kernel.formatLevel().atLeast(FormatLevel.V0_7);
    listed = records ? kernel.spaces().traceList().open() : Map.of();
    boolean clean = DatabaseHeader.NO_LEAKS.read(kernel) == 1;
    int stored = DatabaseHeader.TRACE_FROM.read(kernel);
    firstSpaceId = clean ? NO_TABLESPACE : listed.containsKey(TraceList.ALL) ? 0 : stored;
    noLeaks = firstSpaceId == NO_TABLESPACE && listed.isEmpty();
    if (!noLeaks) {
      kernel.hooks().beforeChange(this::beforeChange);
    }
    if (records) {
      kernel.spaces().listDetachedPages(kernel.redo().recoveredLsn(), freeQueue::inherit);
      if (firstSpaceId != stored) {
        store(DatabaseHeader.TRACE_FROM, firstSpaceId);
      }
    }
    if (clean) {
      store(DatabaseHeader.NO_LEAKS, 0);
    }
  }

  private void store(DatabaseHeader field, int value) {
    try (Mtr mtr = kernel.nested().begin()) {
      field.write(mtr, value);
      mtr.commit();
    }
  }

  /** The ids of the tables whose roots {@link #start} needs. Some may no longer exist. */
  public List<Long> searched(LongFunction<List<Long>> idsFrom) {
    return Stream.concat(
            listed.keySet().stream().filter(id -> id < firstSpaceId).map(Integer::longValue),
            idsFrom.apply(firstSpaceId).stream())
        .toList();
  }

  /** Whether the tablespace may have leaked pages. */
  public boolean searches(int spaceId) {
    return spaceId >= firstSpaceId || listed.containsKey(spaceId);
  }

  private void beforeChange(PageRef page) {
    int spaceId = PageId.space(page.pageId());
    if (PageTrace.unchanged(page, kernel.redo().recoveredLsn())
        && searches(spaceId)
        && !finished.contains(spaceId)) {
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
    if (noLeaks) {
      return;
    }
    for (int spaceId : new TreeSet<>(roots.keySet())) {
      if (searches(spaceId)) {
        roots.get(spaceId).forEach(trace(spaceId)::addRoot);
        remaining.add(spaceId);
      }
    }
    listed.forEach((spaceId, hold) -> {
      if (!roots.containsKey(spaceId)) {
        hold.release(); // The tablespace is dropped, or TRACE_FROM has replaced the entry.
      }
    });
    thread.start();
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
      kernel.spaces().traceList().hold(spaceId);
      LOG.warn(
          "leaked pages of {} are not reclaimed before the next start: {}",
          Tablespaces.path(spaceId),
          e.getMessage());
    }
    finished.add(remaining.remove());
    traces.remove(spaceId);
    if (records && !stopping()) {
      storeProgress(spaceId);
    }
    return 0;
  }

  private void storeProgress(int spaceId) {
    if (spaceId >= firstSpaceId) {
      store(DatabaseHeader.TRACE_FROM, remaining.isEmpty() ? NO_TABLESPACE : spaceId + 1);
    }
    listed.getOrDefault(spaceId, TraceList.Hold.NONE).release();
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
    return reclaimed.sum() + freeQueue.reclaimedPages();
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
    if (noLeaks && !records) {
      store(DatabaseHeader.NO_LEAKS, 1);
    }
  }
}
