package io.polarj.engine.mtr;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.CachedPageReplay;
import io.polarj.engine.buffer.Frame;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.OpBuffer;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.page.PageSectors;
import io.polarj.engine.page.PageType;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.RedoFormat;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A mini-transaction over the buffer pool. Each operation changes the page immediately and is
 * encoded for redo. The commit combines the operations into one group, in this order:
 *
 * <ol>
 *   <li>Reserve the log range, which determines the end LSN.
 *   <li>Stamp the pages with that LSN and add them to the flush list.
 *   <li>Publish the group. Its pages are thus on the flush list before it can become durable.
 *   <li>Release the latches. No thread has seen a changed page with its old LSN.
 * </ol>
 *
 * <p>No thread holds a tablespace header while it waits for other latches. A separate
 * mini-transaction therefore allocates a page, and detaches it. The commit latches the header last,
 * to attach the new pages and to link the freed ones into the free list ({@link PageMove}).
 */
public final class PageMtr implements Mtr {
  private static final int SECTION_HEADER_BYTES = 16;
  private static final int STAMP_BYTES = 3;

  private final BufferPool pool;
  private final LogWriter log; // Null in a read-only mini-transaction.
  private final PageAllocator allocator;
  private final PageHooks hooks;
  private final CachedPageReplay replay; // Null on a primary.
  private final List<FixedPage> pages = new ArrayList<>(6);
  private OpBuffer sections;
  private List<PageMove> moves;
  private boolean ended;

  /** Whether this changes a shadow page and is never committed. */
  private boolean unlogged;

  public PageMtr(BufferPool pool, LogWriter log, PageAllocator allocator, PageHooks hooks) {
    this(pool, log, allocator, hooks, null);
  }

  /** A replica's mini-transaction. Its {@link #fix} can throw {@link OutdatedPageException}. */
  public PageMtr(BufferPool pool, CachedPageReplay replay, PageHooks hooks) {
    this(pool, null, null, hooks, replay);
  }

  private PageMtr(
      BufferPool pool,
      LogWriter log,
      PageAllocator allocator,
      PageHooks hooks,
      CachedPageReplay replay) {
    this.replay = replay;
    this.pool = pool;
    this.log = log;
    this.allocator = allocator;
    this.hooks = hooks;
  }

  @Override
  public PageRef fix(long pageId, Latch latch) {
    FixedPage held = held(pageId, latch);
    if (held != null) {
      return held;
    }
    return replay == null ? hold(pool.fix(pageId), pageId, latch) : holdOnReplica(pageId);
  }

  private FixedPage held(long pageId, Latch latch) {
    if (ended) {
      throw new IllegalStateException("the mini-transaction has ended");
    }
    for (int i = pages.size() - 1; i >= 0; i--) {
      FixedPage page = pages.get(i);
      if (page.pageId == pageId) {
        if (latch == Latch.EXCLUSIVE && page.latch == Latch.SHARED) {
          throw new IllegalStateException(
              "page " + PageId.toString(pageId) + " has a shared latch, which cannot be upgraded");
        }
        return page;
      }
    }
    return null;
  }

  private FixedPage hold(Frame frame, long pageId, Latch latch) {
    long stamp = frame.latch(latch == Latch.SHARED);
    FixedPage page = new FixedPage(frame, pageId, latch, stamp);
    try {
      pool.requireValid(frame);
      DeferredChanges deferred = hooks.latched(page);
      if (deferred != null && latch == Latch.SHARED) {
        page = page.showing(shadow(page, deferred));
      } else if (deferred != null) {
        merge(page, deferred);
      }
    } catch (RuntimeException | Error e) {
      frame.latch().unlock(stamp);
      pool.unfix(frame);
      throw e;
    }
    pages.add(page);
    return page;
  }

  private FixedPage holdOnReplica(long pageId) {
    while (true) {
      FixedPage page = replayed(pool.fix(pageId), pageId);
      pages.add(page);
      for (int i = 0; i < pages.size() - 1; i++) {
        if (page.lsn() > pages.get(i).currentLsn && pages.get(i).mayBeOutdated()) {
          throw new OutdatedPageException();
        }
      }
      if (!hooks.defersChanges()) {
        return page;
      }
      DeferredChanges deferred = hooks.latched(page);
      // A merge changes the leaf first, and then removes its changes from the change buffer.
      if (!page.mayBeOutdated()) {
        FixedPage shown = deferred == null ? page : page.showing(shadow(page, deferred));
        pages.set(pages.size() - 1, shown);
        return shown;
      }
      release(page);
    }
  }

  /** Latches the frame with all visible changes, or else releases it and returns a copy. */
  private FixedPage replayed(Frame frame, long pageId) {
    long lsn = replay.visibleLsn();
    long stamp = 0;
    FixedPage latched = null;
    try {
      boolean current = replay.tryUpdate(frame, pageId, lsn);
      stamp = frame.latch(true);
      pool.requireValid(frame);
      Frame copy = current ? null : replay.updatedCopy(frame, pageId);
      if (copy != null) {
        return FixedPage.borrowed(copy, pageId, Latch.SHARED).currentAt(lsn, replay);
      }
      latched = new FixedPage(frame, pageId, Latch.SHARED, stamp).currentAt(lsn, replay);
      return latched;
    } finally {
      if (latched == null) {
        if (stamp != 0) {
          frame.latch().unlock(stamp);
        }
        pool.unfix(frame);
      }
    }
  }

  /** Commits the changes as a group of their own, under the latch that the caller holds. */
  private void merge(FixedPage page, DeferredChanges deferred) {
    PageMtr merging = new PageMtr(pool, log, allocator, hooks);
    try {
      deferred.applyTo(merging, merging.borrow(page.frame, page.pageId));
      merging.commit();
    } finally {
      merging.close();
    }
  }

  /**
   * Applies the changes to a private copy, without redo. Its LSN lies between those of the page
   * before and after the merge, so equal LSNs still mean equal content.
   */
  private Frame shadow(FixedPage page, DeferredChanges deferred) {
    Frame copy = page.frame.copy();
    PageMtr scratch = new PageMtr(pool, null, null, hooks);
    scratch.unlogged = true;
    deferred.applyTo(scratch, scratch.borrow(copy, page.pageId));
    PageBytes.setLsn(copy.memory(), page.lsn() + deferred.count());
    return copy;
  }

  private FixedPage borrow(Frame frame, long pageId) {
    FixedPage page = FixedPage.borrowed(frame, pageId, Latch.EXCLUSIVE);
    pages.add(page);
    return page;
  }

  @Override
  public boolean needsRead(long pageId) {
    return !pool.probablyCached(pageId);
  }

  @Override
  public void prefetch(long[] pageIds) {
    pool.prefetch(pageIds);
  }

  @Override
  public void loadAll(long[] pageIds) {
    pool.loadAll(pageIds);
  }

  @Override
  public int prefetchLimit() {
    return pool.prefetchLimit();
  }

  @Override
  public void release(PageRef page) {
    FixedPage fixed = (FixedPage) page;
    if (fixed.changed()) {
      throw new IllegalStateException(
          "page "
              + PageId.toString(fixed.pageId)
              + " was changed and must be held until the commit");
    }
    if (!pages.remove(fixed)) {
      throw new IllegalStateException("page " + PageId.toString(fixed.pageId) + " is not held");
    }
    unfix(fixed);
  }

  private void unfix(FixedPage page) {
    if (!page.isBorrowed()) {
      page.unlatch();
      pool.unfix(page.frame);
    }
  }

  @Override
  public PageRef allocate(int spaceId, PageType type) {
    requireWritable();
    PageRef page = initialize(allocator.allocate(spaceId), type);
    attach(page.pageId());
    return page;
  }

  /** Initializes a page regardless of its previous content. For the allocator and page 0. */
  public PageRef initialize(long pageId, PageType type) {
    requireWritable();
    FixedPage page = held(pageId, Latch.EXCLUSIVE);
    if (page == null) {
      page = hold(pool.fixNew(pageId), pageId, Latch.EXCLUSIVE);
    }
    PageOps.init(page.writable(), pageId, type.code());
    page.changedSectors = PageSectors.ALL;
    page.ops().put1(PageOps.INIT).put8(pageId).put2(type.code());
    return page;
  }

  @Override
  public void free(PageRef page) {
    setType(page, PageType.FREE);
    addMove(page.pageId(), PageMove.Kind.FREED);
  }

  @Override
  public void detach(long pageId) {
    addMove(pageId, PageMove.Kind.DETACHED);
  }

  @Override
  public void detachChain(long firstPageId) {
    addMove(firstPageId, PageMove.Kind.DETACHED_CHAIN);
  }

  @Override
  public void attach(long pageId) {
    addMove(pageId, PageMove.Kind.ATTACHED);
  }

  private void addMove(long pageId, PageMove.Kind kind) {
    requireWritable();
    if (moves == null) {
      moves = new ArrayList<>(2);
    }
    moves.add(new PageMove(pageId, kind));
  }

  private OpBuffer change(PageRef page, int offset, int length) {
    PageOps.checkRange(offset, length);
    requireWritable();
    FixedPage fixed = (FixedPage) page;
    fixed.changedSectors |= PageSectors.of(offset, length);
    return fixed.ops();
  }

  private void requireWritable() {
    if (log == null && !unlogged) {
      throw new IllegalStateException("a read-only mini-transaction cannot change pages");
    }
    if (ended) {
      throw new IllegalStateException("the mini-transaction has ended");
    }
  }

  @Override
  public void putByte(PageRef page, int offset, int value) {
    change(page, offset, 1).put1(PageOps.BYTE).put2(offset).put1(value);
    ((FixedPage) page).writable().set(PageBytes.BYTE, offset, (byte) value);
  }

  @Override
  public void putShort(PageRef page, int offset, int value) {
    change(page, offset, 2).put1(PageOps.SHORT).put2(offset).put2(value);
    ((FixedPage) page).writable().set(PageBytes.SHORT, offset, (short) value);
  }

  @Override
  public void putInt(PageRef page, int offset, int value) {
    change(page, offset, 4).put1(PageOps.INT).put2(offset).put4(value);
    ((FixedPage) page).writable().set(PageBytes.INT, offset, value);
  }

  @Override
  public void putLong(PageRef page, int offset, long value) {
    change(page, offset, 8).put1(PageOps.LONG).put2(offset).put8(value);
    ((FixedPage) page).writable().set(PageBytes.LONG, offset, value);
  }

  @Override
  public void putBytes(PageRef page, int offset, byte[] source, int sourceOffset, int length) {
    java.util.Objects.checkFromIndexSize(sourceOffset, length, source.length);
    change(page, offset, length)
        .put1(PageOps.BYTES)
        .put2(offset)
        .put2(length)
        .put(source, sourceOffset, length);
    MemorySegment.copy(
        source, sourceOffset, ((FixedPage) page).writable(), ValueLayout.JAVA_BYTE, offset, length);
  }

  @Override
  public void move(PageRef page, int targetOffset, int sourceOffset, int length) {
    PageOps.checkRange(sourceOffset, length);
    change(page, targetOffset, length)
        .put1(PageOps.MOVE)
        .put2(targetOffset)
        .put2(sourceOffset)
        .put2(length);
    PageOps.move(((FixedPage) page).writable(), targetOffset, sourceOffset, length);
  }

  @Override
  public void fill(PageRef page, int offset, int length, int value) {
    change(page, offset, length).put1(PageOps.FILL).put2(offset).put2(length).put1(value);
    ((FixedPage) page).writable().asSlice(offset, length).fill((byte) value);
  }

  @Override
  public void setType(PageRef page, PageType type) {
    requireWritable();
    ((FixedPage) page).ops().put1(PageOps.TYPE).put2(type.code());
    ((FixedPage) page)
        .writable()
        .set(PageBytes.SHORT, io.polarj.engine.page.PageLayout.TYPE, (short) type.code());
  }

  @Override
  public void stampLsn(PageRef page, int offset) {
    change(page, offset, 8);
    FixedPage fixed = (FixedPage) page;
    if (fixed.stamps == null) {
      fixed.stamps = new int[2];
    } else if (fixed.stampCount == fixed.stamps.length) {
      fixed.stamps = java.util.Arrays.copyOf(fixed.stamps, fixed.stampCount * 2);
    }
    fixed.stamps[fixed.stampCount++] = offset;
  }

  @Override
  public void structureChange(long indexId) {
    requireWritable();
    sections().put4(RedoFormat.STRUCTURE_SECTION).put4(8).put8(indexId);
  }

  @Override
  public void logical(LogicalType type, byte[] payload) {
    requireWritable();
    sections()
        .put4(RedoFormat.LOGICAL_SECTION)
        .put4(payload.length + 4)
        .put4(type.code())
        .put(payload, 0, payload.length);
  }

  private OpBuffer sections() {
    if (sections == null) {
      sections = new OpBuffer().put8(0); // Space for the group header.
    }
    return sections;
  }

  @Override
  public long commit() {
    return commit(null, null);
  }

  /** Holds the monitor only for the reservation. Without a monitor, nothing is notified. */
  @Override
  public long commit(Object order, LongConsumer reserved) {
    if (ended) {
      throw new IllegalStateException("the mini-transaction has already ended");
    }
    long endLsn = 0;
    EngineException unreadableHeader;
    try {
      unreadableHeader = moves == null ? null : applyMoves();
      OpBuffer group = log == null ? null : assemble();
      if (group != null) {
        endLsn = write(group, order, reserved);
      }
    } catch (RuntimeException | Error e) {
      fail(e);
      throw e;
    }
    end();
    if (unreadableHeader != null) {
      throw unreadableHeader;
    }
    return endLsn;
  }

  /**
   * Returns the error if a header cannot be read and the group is valid without it. That only leaks
   * pages, whereas a page in use that stayed detached would be freed.
   */
  private EngineException applyMoves() {
    try {
      allocator.latchHeaders(this, moves);
    } catch (EngineException e) {
      if (moves.stream().anyMatch(move -> move.kind() == PageMove.Kind.ATTACHED)) {
        throw e;
      }
      return e;
    }
    allocator.apply(this, moves);
    return null;
  }

  @Override
  public void close() {
    if (ended) {
      return;
    }
    boolean changed = sections != null || moves != null;
    for (FixedPage page : pages) {
      changed |= page.changed();
    }
    if (!changed) {
      commit();
      return;
    }
    fail(new IllegalStateException("a mini-transaction was closed with uncommitted page changes"));
  }

  /** Fails the engine, because there are page changes that will never be logged. */
  private void fail(Throwable cause) {
    // Fail the log first, so that no page is written after its latch is released.
    log.fail(cause);
    RuntimeException error =
        new EngineException.StorageFailure(
            "the engine has stopped in the middle of a change; restart it to recover", cause);
    for (FixedPage page : pages) {
      if (page.changed()) {
        pool.poison(page.frame, error);
      }
    }
    end();
  }

  private void end() {
    ended = true;
    for (int i = pages.size() - 1; i >= 0; i--) {
      unfix(pages.get(i));
    }
  }

  private OpBuffer assemble() {
    reserveSections();
    for (FixedPage page : pages) {
      if (!page.changed()) {
        continue;
      }
      for (int i = 0; i < page.stampCount; i++) {
        page.ops.put1(PageOps.STAMP).put2(page.stamps[i]);
      }
      sections()
          .put4(RedoFormat.PAGE_SECTION)
          .put4(page.ops.length() + 8)
          .put8(page.pageId)
          .put(page.ops.bytes(), 0, page.ops.length());
    }
    if (sections != null) {
      sections.padTo8();
    }
    return sections;
  }

  /** Sizes the group once. Growing it page by page would copy a large group several times. */
  private void reserveSections() {
    int bytes = 0;
    for (FixedPage page : pages) {
      if (page.changed()) {
        bytes += SECTION_HEADER_BYTES + page.ops.length() + STAMP_BYTES * page.stampCount;
      }
    }
    if (bytes > 0) {
      sections().ensureCapacity(bytes + Long.BYTES);
    }
  }

  private long reserve(int length, Object order, LongConsumer reserved) {
    if (order == null) {
      return log.reserve(length);
    }
    synchronized (order) {
      long position = log.reserve(length);
      reserved.accept(RedoFormat.lsn(position + length));
      return position;
    }
  }

  private long write(OpBuffer group, Object order, LongConsumer reserved) {
    int length = group.length();
    io.polarj.engine.redo.RedoGroup.seal(group.bytes(), length);
    long position = reserve(length, order, reserved);
    long startLsn = RedoFormat.lsn(position);
    long endLsn = RedoFormat.lsn(position + length);
    for (FixedPage page : pages) {
      if (page.changed()) {
        for (int i = 0; i < page.stampCount; i++) {
          page.writable().set(PageBytes.LONG, page.stamps[i], endLsn);
        }
        PageBytes.setLsn(page.writable(), endLsn);
        hooks.watches().changed(page.pageId);
        pool.dirtied(page.frame, startLsn, page.changedSectors);
      }
    }
    log.publish(position, group.bytes(), length);
    return endLsn;
  }
}
