package io.polarj.engine.kernel;

import io.polarj.engine.background.FileTasks;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageMtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.space.DetachedPages;
import io.polarj.engine.space.SpaceAllocator;
import io.polarj.engine.space.TraceList;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Creates and drops the primary's tablespaces, and logs that for recovery and replicas.
 * Thread-safe.
 */
@NullMarked
public final class Spaces {
  private final Tablespaces tablespaces;
  private final SpaceAllocator allocator;
  private final BufferPool pool;
  private final LogWriter log;
  private final WriteThrottle throttle;
  private final Supplier<PageMtr> mtrs;
  private final ReadWriteLock dropping = new ReentrantReadWriteLock();

  Spaces(
      Tablespaces tablespaces,
      SpaceAllocator allocator,
      BufferPool pool,
      LogWriter log,
      WriteThrottle throttle,
      Supplier<PageMtr> mtrs) {
    this.tablespaces = tablespaces;
    this.allocator = allocator;
    this.pool = pool;
    this.log = log;
    this.throttle = throttle;
    this.mtrs = mtrs;
  }

  /** Creates an empty tablespace. Its file is durable and its header is logged. Returns the LSN. */
  public long create(int spaceId) {
    tablespaces.create(spaceId);
    logRecord(LogicalType.FILE_CREATE, spaceId);
    try {
      return allocator.format(spaceId);
    } catch (EngineException.NoSpace e) {
      drop(spaceId);
      throw e;
    }
  }

  public boolean exists(int spaceId) {
    return tablespaces.exists(spaceId);
  }

  /**
   * Removes a tablespace and its file. The drop must already be durable in the dictionary, and no
   * new user may appear. Ids are never reused.
   */
  public void drop(int spaceId) {
    dropAll(List.of(spaceId));
  }

  /** Like {@link #drop}, with one wait for the redo of all. */
  public void dropAll(List<Integer> spaceIds) {
    if (spaceIds.isEmpty()) {
      return;
    }
    dropping.writeLock().lock();
    try {
      long lsn = 0;
      for (int spaceId : spaceIds) {
        lsn = logRecord(LogicalType.FILE_DROP, spaceId);
      }
      log.waitDurable(lsn);
      FileTasks.forEach(spaceIds, spaceId -> pool.dropSpace(spaceId, true));
    } finally {
      dropping.writeLock().unlock();
    }
  }

  /** Runs a short step of background work if the tablespace exists, and keeps it meanwhile. */
  public boolean unlessDropped(int spaceId, Runnable step) {
    dropping.readLock().lock();
    try {
      boolean exists = tablespaces.exists(spaceId);
      if (exists) {
        step.run();
      }
      return exists;
    } finally {
      dropping.readLock().unlock();
    }
  }

  /** Sets the content of a page, apart from its LSN, for a database that is being imported. */
  public void importPage(long pageId, byte[] image) {
    tablespaces.of(PageId.space(pageId)).ensurePages(PageId.pageNo(pageId) + 1);
    throttle.awaitCheckpointAndReplicas();
    int end = image.length;
    while (end > PageLayout.BODY && image[end - 1] == 0) {
      end--;
    }
    PageMtr mtr = mtrs.get();
    PageRef page =
        mtr.initialize(
            pageId,
            PageType.of(MemorySegment.ofArray(image).get(PageBytes.SHORT, PageLayout.TYPE)));
    mtr.putBytes(page, PageLayout.PREVIOUS, image, PageLayout.PREVIOUS, end - PageLayout.PREVIOUS);
    mtr.commit();
  }

  /** Frees a page that is neither in use nor on the free list. */
  public void reclaim(long pageId) {
    throttle.awaitCheckpointAndReplicas();
    allocator.reclaim(pageId);
  }

  public TraceList traceList() {
    return allocator.traceList();
  }

  /** See {@link SpaceAllocator#listDetachedPages}. */
  public void listDetachedPages(long recoveredLsn, DetachedPages.Heir heir) {
    allocator.listDetachedPages(recoveredLsn, heir);
  }

  /** See {@link SpaceAllocator#inheritDetachedPages}. */
  public void inheritDetachedPages(int spaceId) {
    unlessDropped(spaceId, () -> allocator.inheritDetachedPages(spaceId));
  }

  private long logRecord(LogicalType type, int spaceId) {
    Mtr mtr = mtrs.get();
    mtr.logical(type, LogicalPayload.of(spaceId));
    return mtr.commit();
  }
}
