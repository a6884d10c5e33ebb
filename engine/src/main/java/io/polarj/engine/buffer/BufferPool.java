package io.polarj.engine.buffer;

import io.polarj.engine.api.PageReadTime;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.buffer.EvictionCleaner.Round;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.page.PageSectors;
import io.polarj.engine.page.PageType;
import io.polarj.platform.Invariant;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.memory.IoArena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The page cache of a node: off-heap frames, a page table, an LRU list and a flush list.
 * Thread-safe.
 *
 * <p>A thread first <i>fixes</i> a frame, which prevents its eviction, and then latches it. A hit
 * normally takes no lock: the thread looks up the frame, increments its fix count and checks that
 * the frame still has the same page id.
 *
 * <p>The states of a frame:
 *
 * <pre>
 * From      To        When
 * FREE      LOADING   a miss enters the frame into the page table, fixed and latched exclusively
 * LOADING   CLEAN     the image is read and verified, and its pending redo is applied
 * LOADING   DIRTY     likewise, if recovery changed the page or inherited it with pending redo
 * LOADING   FAILED    the load fails; the frame leaves the page table and waiters get the error
 * CLEAN     DIRTY     a mini-transaction commits a change; the page joins the flush list
 * DIRTY     FLUSHING  PageWriter copies the page; a source that applies redo needs no copy
 * FLUSHING  CLEAN     the copy is durable and the page has not changed since
 * FLUSHING  DIRTY     the page has changed since the copy, or the copy was not written
 * CLEAN     FREE      the frame is unfixed and evicted; likewise a FAILED frame
 * </pre>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A page has at most one frame in the page table. Of several threads that miss, one loads the
 *       page and the others wait for its latch.
 *   <li>A frame is in the page table before its read begins. A replica's sweep therefore either
 *       finds the frame, or covers only redo that the load applies or that storage has.
 *   <li>A frame is latched only while it is fixed, and reused only when it is unfixed and clean.
 *       Dropping a tablespace discards its unfixed pages even if they are dirty.
 *   <li>A frame's memory changes only while it is unfixed, when the pool shrinks.
 *   <li>A changed page is on the flush list before its redo can become durable, so a checkpoint
 *       never passes an unwritten change.
 *   <li>A page is written only after its redo is durable (E1) and every live replica has applied it
 *       (R3). {@link PageWriter} enforces both.
 *   <li>A page that a failed mini-transaction left half changed is {@linkplain #poison poisoned}.
 *       That content is never read or written.
 *   <li>A replica has no dirty pages and no writer (R2).
 * </ul>
 */
public final class BufferPool implements AutoCloseable {

  private static final long EXHAUSTED_NANOS = 30_000_000_000L;

  /** A thread that lacks a frame begins a new wait several times in this interval. */
  private static final long RECENT_WAIT_NANOS = 500_000_000L;

  private final IoArena arena = new IoArena();
  private final FrameSlots frames = new FrameSlots(arena);
  private final PageTable table = new PageTable();
  private final Lru lru;
  private final FlushList flushList = new FlushList();
  private final ConcurrentLinkedQueue<Frame> free = new ConcurrentLinkedQueue<>();
  private final AtomicInteger freeCount = new AtomicInteger();
  private final Tablespaces tablespaces;
  private final PageVersions versions;
  private final PendingRedo pending;
  private final PageLoader loader;
  private final ReadAhead readAhead;
  private final LongAdder requests = new LongAdder();
  private final LongAdder frameWaits = new LongAdder();
  private volatile long lastFrameWaitNanos = System.nanoTime() - RECENT_WAIT_NANOS;
  private volatile EvictionCleaner cleaner;
  private volatile Consumer<Frame> evictionListener = _ -> {};
  private final Object resizing = new Object();
  private volatile boolean closed;

  /**
   * On a primary, {@code recoveryLsn} is the start of the pending redo, and recovered pages become
   * dirty. It is 0 on a replica, whose pages stay clean and whose pending redo is kept after a
   * load.
   */
  public BufferPool(
      int frameCount,
      PageSource source,
      PageVersions versions,
      PendingRedo pending,
      long recoveryLsn) {
    this.tablespaces = source.tablespaces();
    this.versions = versions;
    this.pending = pending;
    this.loader = new PageLoader(source, versions, pending, flushList, recoveryLsn != 0);
    this.lru = new Lru(frameCount);
    retarget(frameCount);
    this.readAhead = new ReadAhead(this, loader, arena);
  }

  public static int framesFor(long bytes) {
    return Math.toIntExact(Math.max(16, bytes / PageLayout.PAGE_BYTES));
  }

  /**
   * Changes the number of frames, and returns whether that is complete. Otherwise the caller
   * repeats it: fixed pages cannot move, and dirty ones must wait for storage and the replicas.
   */
  public boolean resize(int frameCount) {
    synchronized (resizing) {
      if (closed) {
        return true;
      }
      keepFramesForReads(frameCount);
      retarget(frameCount);
      if (frames.count() > frameCount) {
        frames.shrink(frame -> mayShrink() && claimFree(frame), this::frameToRemove, this::addFree);
      }
      return frames.count() == frameCount;
    }
  }

  /** A smaller target ends the creation of frames, and all that exist may be dirty. */
  private void keepFramesForReads(int frameCount) {
    for (Frame frame;
        Math.max(frameCount, frames.existing()) - dirtyCount() < frameCount / 8
            && (frame = frames.create()) != null; ) {
      addFree(frame);
    }
  }

  private void retarget(int frameCount) {
    table.growFor(frameCount);
    lru.resize(frameCount);
    frames.retarget(frameCount);
  }

  /** Reads need clean frames, also while no page can be written. */
  private boolean mayShrink() {
    return !closed && frames.count() - dirtyCount() > frames.target() / 8;
  }

  private Frame frameToRemove() {
    EvictionCleaner cleaning = cleaner;
    Frame frame =
        mayShrink() ? takeFrame(cleaning == null ? frames.count() : Lru.QUICK_SCAN) : null;
    if (frame == null && cleaning != null) {
      cleaning.awaitRound();
    }
    return frame;
  }

  /**
   * The listener receives the LSN of each page read from storage, before the page can be used. On a
   * primary, a damaged page counts as newer than any LSN.
   */
  public void onRead(LongConsumer listener) {
    loader.readListener = listener;
  }

  /** The listener sees each evicted page just before it stops being cached. It must not block. */
  public void onEviction(Consumer<Frame> listener) {
    evictionListener = listener;
  }

  /** Makes dirty pages evictable. The caller closes the result. */
  EvictionCleaner startCleaning(PageCleaner pageCleaner, BackgroundThreads threads) {
    cleaner = new EvictionCleaner(lru, frames::target, this::freeFrames, pageCleaner, threads);
    return cleaner;
  }

  /** Uses a replica's pages, none older than the checkpoint. Call it before any page is fixed. */
  public void inherit(InheritedPages pages) {
    loader.inherited = pages;
  }

  /** Loads the remaining inherited pages into free frames, then releases the replica's pool. */
  public void loadInherited(BooleanSupplier cancelled) {
    try (InheritedPages pages = loader.inherited) {
      pages.forEachRemaining(pageId -> {
        boolean continues = hasFreeFrames(1) && !cancelled.getAsBoolean();
        if (continues && hasTablespace(pageId)) {
          fix(pageId, true).unfix();
        }
        return continues;
      });
    } finally {
      loader.inherited = InheritedPages.none();
    }
  }

  Lru lru() {
    return lru;
  }

  /** The frames that take memory. The others are created when they are first needed. */
  public int existingFrames() {
    return frames.existing();
  }

  FlushList flushList() {
    return flushList;
  }

  /** The intended size. A pool that is shrinking still has more frames. */
  public int frameCount() {
    return frames.target();
  }

  public int dirtyCount() {
    return flushList.count();
  }

  /** The LSN from which the dirty pages need redo, or {@code Long.MAX_VALUE} if all are clean. */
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

  /** Logical page requests, including hits. */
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
        (long) frames.count(),
        "Innodb_buffer_pool_pages_free",
        (long) freeFrames(),
        "Innodb_buffer_pool_pages_dirty",
        (long) dirtyCount(),
        "Innodb_buffer_pool_read_requests",
        requests(),
        "Innodb_buffer_pool_reads",
        reads(),
        "Innodb_buffer_pool_read_ahead",
        pagesReadAhead(),
        "Innodb_buffer_pool_wait_free",
        frameWaits.sum(),
        "Innodb_data_reads",
        readRequests(),
        "Innodb_page_size",
        (long) PageLayout.PAGE_BYTES);
  }

  /**
   * Fixes the page, reading it if needed. The caller latches the frame and then calls {@link
   * #requireValid}.
   */
  public Frame fix(long pageId) {
    requests.increment();
    return fix(pageId, true);
  }

  /**
   * Fixes a page that the caller is about to initialize with {@link PageOps#init}. The page is not
   * loaded unless it has pending redo.
   */
  public Frame fixNew(long pageId) {
    requests.increment();
    while (true) {
      Frame frame = fix(pageId, pending.contains(pageId));
      frame.latch.unlockRead(frame.latch.readLock()); // Waits for another thread's load.
      if (frame.pageId == pageId) {
        return frame;
      }
      frame.unfix(); // That load has failed, because the page was never written.
    }
  }

  private Frame fix(long pageId, boolean read) {
    while (true) {
      Frame frame = fixCached(table.find(pageId), pageId);
      if (frame == null) {
        frame = fixCached(table.findLocked(pageId), pageId);
      }
      if (frame == null) {
        Invariant.check(!ThreadLoop.inAnyLoop(), "BufferPool", "an event loop must load no page");
        long start = System.nanoTime();
        frame = loadPage(pageId, read);
        if (read) {
          PageReadTime.waitedSince(start);
        }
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

  /** Fixes the page if it is cached, and otherwise returns null. Reads nothing. */
  public Frame fixIfCached(long pageId) {
    while (true) {
      Frame frame = table.findLocked(pageId);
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

  /**
   * Loads those of the pages that are not cached and can be read, on the calling thread. A page may
   * be free or unwritten.
   */
  public void loadAll(long[] pageIds) {
    readAhead.loadNow(pageIds);
  }

  /**
   * The cached B+tree pages without a change after that LSN, the most recently used first. Storage
   * or the redo has each of them after a crash, which is not true of new pages and undo pages.
   */
  public long[] hotPages(long durableLsn) {
    LongStream.Builder hot = LongStream.builder();
    lru.forEachNewestFirst(frame -> {
      long pageId = frame.pageId;
      if (pageId != PageId.NONE
          && isTreePage(frame.memory)
          && PageBytes.lsn(frame.memory) <= durableLsn) {
        hot.add(pageId);
      }
      return true;
    });
    return hot.build().toArray();
  }

  private static boolean isTreePage(MemorySegment page) {
    int type = page.get(ValueLayout.JAVA_SHORT_UNALIGNED, PageLayout.TYPE);
    return type == PageType.BTREE_LEAF.code() || type == PageType.BTREE_INNER.code();
  }

  /** Starts loading the pages, in this order, for as long as frames are free. Never blocks. */
  public void preload(long[] pageIds) {
    readAhead.preload(pageIds);
  }

  boolean hasFreeFrames(int count) {
    return freeFrames() >= count;
  }

  boolean hasTablespace(long pageId) {
    return tablespaces.exists(PageId.space(pageId));
  }

  /** How many pages a caller may prefetch ahead of their use without evicting its own. */
  public int prefetchLimit() {
    return frameCount() / 8;
  }

  /** Ends read-ahead. Call it before the tablespaces are closed. */
  public void stopReadAhead() {
    readAhead.close();
  }

  /** Whether the page is in the pool or being loaded. */
  public boolean isCached(long pageId) {
    return table.findLocked(pageId) != null;
  }

  /**
   * Like {@link #isCached}, but lock-free. It can miss a page while others are loaded or evicted.
   */
  public boolean probablyCached(long pageId) {
    return table.find(pageId) != null;
  }

  public void unfix(Frame frame) {
    frame.unfix();
  }

  /** Throws if the page failed to load or is poisoned. The frame must be fixed and latched. */
  public void requireValid(Frame frame) {
    RuntimeException error = frame.loadError;
    if (error != null) {
      throw error;
    }
  }

  /** Marks an exclusively latched page as half changed, so that it is never read or written. */
  public void poison(Frame frame, RuntimeException error) {
    frame.loadError = error;
  }

  /** Records that the group at this LSN changed these sectors of the exclusively latched page. */
  public void dirtied(Frame frame, long startLsn, int sectors) {
    frame.changedSectors |= sectors;
    flushList.dirtied(frame, startLsn);
  }

  /** Returns null if another thread is loading the page. */
  private Frame loadPage(long pageId, boolean read) {
    Frame frame = obtainFrame();
    if (!claim(frame, pageId)) {
      return null;
    }
    try (IoArena.Pin _ = arena.pin()) {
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
    frame.loading = false;
    frame.latch.tryUnlockWrite();
    return frame;
  }

  /**
   * Enters a free frame into the page table, fixed and latched exclusively. If the page already has
   * a frame, this one returns to the free list and the result is false.
   */
  boolean claim(Frame frame, long pageId) {
    Invariant.check(!frame.isFixed() && !frame.dirty(), "BufferPool", "a frame in use was reused");
    frame.loadError = null;
    long stamp = frame.latch.writeLock();
    frame.changedSectors = PageSectors.ALL;
    frame.loading = true;
    if (table.insert(pageId, frame) == null) {
      return true;
    }
    frame.loading = false;
    frame.latch.unlockWrite(stamp);
    returnFrame(frame);
    return false;
  }

  /** Releases a claimed frame that read-ahead has loaded. */
  void publishUnused(Frame frame) {
    lru.add(frame, false);
    frame.loading = false;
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
    addFree(frame);
  }

  private Frame obtainFrame() {
    Frame frame = tryObtainFrame();
    long begin = frame == null ? System.nanoTime() : 0;
    while (frame == null) {
      if (System.nanoTime() - begin > EXHAUSTED_NANOS) {
        throw new EngineException.NoSpace(
            "all " + frames.count() + " pages of the buffer pool are in use: enlarge the pool",
            null);
      }
      LockSupport.parkNanos(100_000L);
      frame = tryObtainFrame();
    }
    return frame;
  }

  private void addFree(Frame frame) {
    freeCount.incrementAndGet();
    frame.markFree();
    free.add(frame);
  }

  private boolean claimFree(Frame frame) {
    boolean claimed = frame.tryTakeFree();
    if (claimed) {
      freeCount.decrementAndGet();
    }
    return claimed;
  }

  /** The list may still contain frames that shrinking has claimed. */
  private Frame pollFree() {
    for (Frame frame; (frame = free.poll()) != null; ) {
      if (claimFree(frame)) {
        return frame;
      }
    }
    Frame created = frames.create();
    if (created != null) {
      loader.inherited.yieldMemory(frames.existing(), frames.target());
    }
    return created;
  }

  /** Whether a thread has just had to wait for changed pages to be written, to get a frame. */
  public boolean lacksFrames() {
    return System.nanoTime() - lastFrameWaitNanos < RECENT_WAIT_NANOS;
  }

  private int freeFrames() {
    return freeCount.get() + frames.vacant();
  }

  /** A free or evicted frame. Null if every page is fixed, or dirty and not yet writable. */
  Frame tryObtainFrame() {
    EvictionCleaner cleaning = cleaner;
    if (cleaning == null) {
      return takeFrame(frames.existing());
    }
    cleaning.wakeIfDue();
    Frame frame = takeFrame(Lru.QUICK_SCAN);
    for (Round round = Round.CLEANED; frame == null && round != Round.FRUITLESS; ) {
      frameWaits.increment();
      lastFrameWaitNanos = System.nanoTime();
      round = cleaning.awaitRound();
      // While pages cannot be written, reads must use any clean frame.
      frame = takeFrame(round == Round.CLEANED ? Lru.QUICK_SCAN : frames.existing());
    }
    if (frame == null) {
      cleaning.requireHealthy();
    }
    return frame;
  }

  private Frame takeFrame(int maxSteps) {
    Frame frame = pollFree();
    if (frame != null) {
      return frame;
    }
    frame = lru.takeVictim(maxSteps);
    if (frame != null && frame.pageId != PageId.NONE) {
      if (frame.loadError == null) {
        versions.evicted(frame.pageId, PageBytes.lsn(frame.memory));
        evictionListener.accept(frame);
      }
      table.remove(frame, frame.pageId);
      frame.pageId = PageId.NONE;
    }
    return frame;
  }

  /**
   * Discards a tablespace's pages without writing them. It does not wait: a page that is still
   * fixed stays until it is evicted. With {@code unlink}, the file is removed too. The cost follows
   * the size of the tablespace or of the pool, whichever is smaller.
   */
  public void dropSpace(int spaceId, boolean unlink) {
    Tablespace space = tablespaces.forget(spaceId);
    loader.spaceDropped(spaceId);
    long pages = table.forgetSpace(spaceId);
    if (pages < frames.existing()) {
      for (int pageNo = 0; pageNo < pages; pageNo++) {
        discardIfIn(spaceId, table.findLocked(PageId.of(spaceId, pageNo)));
      }
    } else {
      frames.forEach(frame -> discardIfIn(spaceId, frame));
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

  private void discardIfIn(int spaceId, Frame frame) {
    long pageId = frame == null ? PageId.NONE : frame.pageId;
    if (pageId == PageId.NONE || PageId.space(pageId) != spaceId || !frame.tryTake()) {
      return;
    }
    if (frame.pageId != pageId) {
      frame.open(0);
      return;
    }
    flushList.discard(frame);
    lru.remove(frame);
    table.remove(frame, pageId);
    frame.pageId = PageId.NONE;
    addFree(frame);
  }

  /** No page may be fixed any more. Reads in flight keep the memory until they complete. */
  @Override
  public void close() {
    readAhead.close();
    pending.close();
    closed = true;
    synchronized (resizing) {
      arena.close();
    }
  }
}
