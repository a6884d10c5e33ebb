package io.polarj.engine.buffer;

import io.polarj.engine.page.PageLayout;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/**
 * The range of versions that a pool accepts when it reads a page. Thread-safe.
 *
 * <p>The lower end is the LSN of the page at its eviction. Pages share slots, so that may be too
 * high, which only makes the source wait for more redo than the page needs.
 */
public final class PageVersions {
  private static final int SLOTS = 1 << 16;

  private final AtomicLongArray evictedLsns = new AtomicLongArray(SLOTS);
  private final LongSupplier newestLsn;
  private volatile long floorLsn;

  /**
   * Creates the range of an empty pool.
   *
   * @param floorLsn every read needs the changes up to this LSN
   * @param newestLsn a primary's durable LSN, or a replica's applied LSN
   */
  public PageVersions(long floorLsn, LongSupplier newestLsn) {
    this.floorLsn = floorLsn;
    this.newestLsn = newestLsn;
  }

  /** A replica calls it before it drops the pending redo up to the LSN. One thread at a time. */
  public void raiseFloor(long lsn) {
    if (lsn > floorLsn) {
      floorLsn = lsn;
    }
  }

  void evicted(long pageId, long lsn) {
    evictedLsns.accumulateAndGet(slot(pageId), lsn, Math::max);
  }

  /** Reads consecutive pages. Those that the caller will use must be in the page table. */
  int read(PageSource source, long firstPageId, MemorySegment target) throws IOException {
    long notBeforeLsn = floorLsn;
    for (int i = 0; i < target.byteSize() / PageLayout.PAGE_BYTES; i++) {
      notBeforeLsn = Math.max(notBeforeLsn, evictedLsns.get(slot(firstPageId + i)));
    }
    long atLsn = newestLsn.getAsLong();
    return source.read(firstPageId, Math.min(notBeforeLsn, atLsn), atLsn, target);
  }

  private static int slot(long pageId) {
    return (int) ((pageId * 0x9E3779B97F4A7C15L) >>> 40) & (SLOTS - 1);
  }
}
