package io.polarj.engine.buffer;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.page.PageType;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.platform.memory.LazyMemory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Pages in memory. A hit takes no lock; a page that several ask for is read once, by the one whose
 * frame entered the page table, while the others wait for the frame's latch. What is read is
 * verified, and redo that waits for the page is applied before anybody sees it.
 *
 * <p>On a primary dirty pages are written by {@link PageWriter}; a replica has none and never
 * writes (R2).
 */
public final class BufferPool implements AutoCloseable {
  private static final int QUICK_SCAN = 128;
  private static final int EVICTION_BATCH = PageWriter.BATCH;
  private static final long EXHAUSTED_NANOS = 30_000_000_000L;

  private final Arena arena = Arena.ofShared();
  private final Frame[] frames;
  private final PageTable table;
  private final Lru lru;
  private final FlushList flushList = new FlushList();
  private final ConcurrentLinkedQueue<Frame> free = new ConcurrentLinkedQueue<>();
  private final Tablespaces tablespaces;
  private final PendingRedo pending;
  private final PageLoader loader;
  private final ReadAhead readAhead;
  private final LongAdder requests = new LongAdder();
  private volatile PageWriter writer;
  private volatile Consumer<Frame> evictionListener = _ -> {};

  /**
   * {@code recoveryLsn}: on a primary, where the pending redo begins (its pages become dirty as of
   * there); 0 on a replica, whose pages stay clean and whose pending redo stays.
   */
  public BufferPool(
      int frameCount, Tablespaces tablespaces, PendingRedo pending, long recoveryLsn) {
    this.tablespaces = tablespaces;
    this.pending = pending;
    this.loader = new PageLoader(tablespaces, pending, flushList, recoveryLsn);
    this.table = new PageTable(frameCount);
    this.lru = new Lru(frameCount);
    this.frames = new Frame[frameCount];
    MemorySegment memory = LazyMemory.allocate(arena, (long) frameCount * PageLayout.PAGE_BYTES);
    for (int i = 0; i < frameCount; i++) {
      frames[i] =
          new Frame(memory.asSlice((long) i * PageLayout.PAGE_BYTES, PageLayout.PAGE_BYTES));
      free.add(frames[i]);
    }
    this.readAhead = new ReadAhead(this, loader, tablespaces, arena);
  }

  /** The listener receives the LSN of each page read from storage, before the page can be used. */
  public void onRead(LongConsumer listener) {
    loader.readListener = listener;
  }

  /** The listener sees each evicted page just before it stops being cached. It must not block. */
  public void onEviction(Consumer<Frame> listener) {
    evictionListener = listener;
  }

  /** Lets dirty pages be written; without one they stay. */
  public void writer(PageWriter pageWriter) {
    writer = pageWriter;
  }

  /** Uses a replica's pages, none older than the checkpoint. Call it before any page is fixed. */
  public void inherit(InheritedPages pages) {
    loader.inherited = pages;
  }

  /** Loads the remaining inherited pages into free frames, then releases the replica's pool. */
  public void loadInherited(BooleanSupplier cancelled) {
    try (InheritedPages pages = loader.inherited) {
      for (long pageId : pages.remaining()) {
        if (free.isEmpty() || cancelled.getAsBoolean()) {
          return;
        }
        if (tablespaces.exists(PageId.space(pageId))) {
          fix(pageId, true).unfix();
        }
      }
    } finally {
      loader.inherited = InheritedPages.none();
    }
  }

  void forEachCached(LongConsumer action) {
    for (Frame frame : frames) {
      long pageId = frame.pageId;
      if (pageId != PageId.NONE) {
        action.accept(pageId);
      }
    }
  }

  FlushList flushList() {
    return flushList;
  }

  public int frameCount() {
    return frames.length;
  }

  public int dirtyCount() {
    return flushList.count();
  }

  /** From where redo is needed for the dirty pages; {@code Long.MAX_VALUE} when all are clean. */
  public long oldestDirtyLsn() {
    return flushList.oldestLsn();
  }

  /** Pages read from storage one at a time. */
  public long reads() {
    return loader.reads.sum();
  }

  /** Pages loaded by read-ahead. */
  public long pagesReadAhead() {
    return readAhead.pages.sum();
  }

  /** Read requests sent to storage, for one page or several. */
  public long readRequests() {
    return reads() + readAhead.requests.sum();
  }

  /** Pages copied from a replica instead of being read. */
  public long inheritedCount() {
    return loader.copies.sum();
  }

  /** Pages asked for. */
  public long requests() {
    return requests.sum();
  }

  /** The pool's values of SHOW STATUS. */
  public Map<String, Long> counters() {
    Map<String, Long> counters = new TreeMap<>(pending.counters());
    counters.putAll(pageCounters());
    return counters;
  }

  private Map<String, Long> pageCounters() {
    return Map.of(
        "Innodb_buffer_pool_pages_total",
        (long) frameCount(),
        "Innodb_buffer_pool_pages_dirty",
        (long) dirtyCount(),
        "Innodb_buffer_pool_read_requests",
        requests(),
        "Innodb_buffer_pool_reads",
        reads(),
        "Innodb_buffer_pool_read_ahead",
        pagesReadAhead(),
        "Innodb_data_reads",
        readRequests(),
        "Innodb_page_size",
        (long) PageLayout.PAGE_BYTES);
  }

  /**
   * Fixes the page, reading it if needed. The caller latches the frame, then looks at {@link
   * #mustBeSound}.
   */
  public Frame fix(long pageId) {
    requests.increment();
    return fix(pageId, true);
  }

  /**
   * Fixes a page whose content the caller is about to make with {@link PageOps#init}: it is not
   * read.
   */
  public Frame fixNew(long pageId) {
    requests.increment();
    return fix(pageId, pending.contains(pageId));
  }

  private Frame fix(long pageId, boolean read) {
    while (true) {
      Frame frame = fixCached(table.find(pageId), pageId);
      if (frame == null) {
        frame = fixCached(table.findSurely(pageId), pageId);
      }
      if (frame == null) {
        frame = bringIn(pageId, read);
      }
      if (frame != null) {
        return frame;
      }
      Thread.onSpinWait();
    }
  }

  private Frame fixCached(Frame frame, long pageId) {
    if (frame == null || !frame.tryFix()) {
      return null;
    }
    if (frame.pageId != pageId) {
      frame.unfix();
      return null;
    }
    lru.touch(frame);
    return frame;
  }

  /** The page's frame, fixed, when it is in the pool; else null. Reads nothing. */
  public Frame fixIfCached(long pageId) {
    while (true) {
      Frame frame = table.findSurely(pageId);
      if (frame == null) {
        return null;
      }
      if (frame.tryFix()) {
        if (frame.pageId == pageId) {
          return frame;
        }
        frame.unfix();
      }
      Thread.onSpinWait();
    }
  }

  /** Starts loading those of the pages that are not cached. Never blocks. */
  public void prefetch(long[] pageIds) {
    readAhead.request(pageIds);
  }

  /** How many pages a caller may prefetch ahead of their use without evicting its own. */
  public int prefetchLimit() {
    return frames.length / 8;
  }

  /** Ends read-ahead. Call it before the tablespaces are closed. */
  public void stopReadAhead() {
    readAhead.close();
  }

  /** Whether the page is in the pool or being loaded. */
  public boolean isCached(long pageId) {
    return table.findSurely(pageId) != null;
  }

  /** The same without a lock. It can miss a page while other pages are loaded or evicted. */
  public boolean probablyCached(long pageId) {
    return table.find(pageId) != null;
  }

  public void unfix(Frame frame) {
    frame.unfix();
  }

  /** To be asked once the fixed frame is latched: throws when the page could not be read. */
  public void mustBeSound(Frame frame) {
    RuntimeException error = frame.loadError;
    if (error != null) {
      throw error;
    }
  }

  /** The exclusively latched page was left half changed: nobody may read or write it any more. */
  public void condemn(Frame frame, RuntimeException error) {
    frame.loadError = error;
  }

  /** The exclusively latched page was changed by a group that begins at that LSN. */
  public void dirtied(Frame frame, long startLsn) {
    flushList.dirtied(frame, startLsn);
  }

  /** Applies a group's operations to an exclusively latched page, unless it has them already. */
  public void applyTo(Frame frame, RedoGroup group, int offset, int length) {
    if (frame.loadError == null && group.endLsn() > PageBytes.lsn(frame.memory)) {
      PageOps.apply(frame.memory, group.bytes(), offset, length, group.endLsn());
    }
  }

  /** Returns null if another thread is loading the page. */
  private Frame bringIn(long pageId, boolean read) {
    Frame frame = obtainFrame();
    if (!claim(frame, pageId)) {
      return null;
    }
    try {
      if (read) {
        loader.finish(loader.begin(frame, pageId), null);
      } else {
        loader.inherited.take(pageId);
        PageOps.init(frame.memory, pageId, PageType.FREE.code());
      }
    } catch (RuntimeException | Error e) {
      abandon(frame, pageId, e);
      throw e;
    }
    lru.add(frame, true);
    frame.latch.tryUnlockWrite();
    return frame;
  }

  /**
   * Enters a free frame into the page table, fixed and latched exclusively. If the page already has
   * a frame, this one returns to the free list and the result is false.
   */
  boolean claim(Frame frame, long pageId) {
    frame.loadError = null;
    long stamp = frame.latch.writeLock();
    if (table.insert(pageId, frame) == null) {
      return true;
    }
    frame.latch.unlockWrite(stamp);
    returnFrame(frame);
    return false;
  }

  /** Releases a claimed frame that read-ahead has loaded. */
  void publishUnused(Frame frame) {
    lru.add(frame, false);
    frame.latch.tryUnlockWrite();
    frame.unfix();
  }

  /** Releases a claimed frame that could not be loaded. Threads that wait for it get the error. */
  void abandon(Frame frame, long pageId, Throwable cause) {
    frame.loadError =
        cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    table.remove(frame, pageId);
    frame.pageId = PageId.NONE;
    publishUnused(frame); // Eviction finds the frame once the waiters have released it.
  }

  void returnFrame(Frame frame) {
    free.add(frame);
  }

  private Frame obtainFrame() {
    Frame frame = tryObtainFrame();
    long begin = frame == null ? System.nanoTime() : 0;
    while (frame == null) {
      if (System.nanoTime() - begin > EXHAUSTED_NANOS) {
        throw new EngineException.NoSpace(
            "all " + frames.length + " pages of the buffer pool are in use: enlarge the pool",
            null);
      }
      LockSupport.parkNanos(100_000L);
      frame = tryObtainFrame();
    }
    return frame;
  }

  /** A free or evicted frame. Null if every page is fixed, or dirty and not yet writable. */
  Frame tryObtainFrame() {
    List<Frame> dirty = new ArrayList<>();
    int steps = Math.min(QUICK_SCAN, frames.length);
    while (true) {
      Frame frame = free.poll();
      if (frame != null) {
        return frame;
      }
      dirty.clear();
      frame = lru.takeVictim(steps, dirty, EVICTION_BATCH);
      if (frame != null) {
        long pageId = frame.pageId;
        if (pageId != PageId.NONE) {
          if (frame.loadError == null) {
            evictionListener.accept(frame);
          }
          table.remove(frame, pageId);
          frame.pageId = PageId.NONE;
        }
        return frame;
      }
      PageWriter pageWriter = writer;
      boolean wrote = pageWriter != null && !dirty.isEmpty() && pageWriter.writeNow(dirty) > 0;
      if (!wrote && steps == frames.length) {
        return null;
      }
      steps = frames.length;
    }
  }

  /**
   * Drops a tablespace from memory: its pages are not written any more. Waits for nobody; a page
   * that is still held goes when it is evicted. {@code unlink}: removes the file too.
   */
  public void dropSpace(int spaceId, boolean unlink) {
    Tablespace space = tablespaces.forget(spaceId);
    pending.dropSpace(spaceId);
    for (Frame frame : frames) {
      long pageId = frame.pageId;
      if (pageId == PageId.NONE || PageId.space(pageId) != spaceId || !frame.tryTake()) {
        continue;
      }
      if (frame.pageId != pageId) {
        frame.open(0);
        continue;
      }
      flushList.discard(frame);
      lru.remove(frame);
      table.remove(frame, pageId);
      frame.pageId = PageId.NONE;
      free.add(frame);
    }
    try {
      if (unlink) {
        tablespaces.remove(spaceId);
      }
    } finally {
      if (space != null) {
        Tablespaces.closeFile(space);
      }
    }
  }

  /** Nobody may hold a page any more. */
  @Override
  public void close() {
    readAhead.close();
    pending.close();
    arena.close();
  }
}
