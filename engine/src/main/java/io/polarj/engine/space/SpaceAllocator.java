package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageAllocator;
import io.polarj.engine.mtr.PageMove;
import io.polarj.engine.mtr.PageMtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Page allocation. Page 0 of a tablespace is its header: the head of the list of free pages, which
 * are linked by their next-page field, their count, and the high-water mark, from which on pages
 * are unused. The header's holder waits for no other page than a free one, so every step may be
 * called with other pages latched. {@link DetachedPages} lists the pages that are on their way
 * between the free list and a structure.
 *
 * <pre>
 * 64 u32 format (1)   68 u32 first free page   72 u32 free pages   76 u32 high-water mark
 * 128 u64 LSN at which the mark was last lowered, or 0
 * </pre>
 */
public final class SpaceAllocator implements PageAllocator {
  private static final int FORMAT = PageLayout.BODY;
  static final int FIRST_FREE = PageLayout.BODY + 4;
  static final int FREE_PAGES = PageLayout.BODY + 8;
  static final int HIGH_WATER = PageLayout.BODY + 12;
  static final int LOWERED_LSN = PageLayout.BODY + 64;

  private static final int RUN_PAGES = 32;

  private final Tablespaces tablespaces;
  private final SpaceReserve reserve;
  private final SizeLimits limits;
  private final Supplier<PageMtr> mtrs;
  private final WithheldPages withheld = new WithheldPages();
  private final DetachedPages detached = new DetachedPages();
  private final TraceList traceList;
  private final Set<Integer> crowded = ConcurrentHashMap.newKeySet();

  public SpaceAllocator(
      Tablespaces tablespaces, SpaceReserve reserve, SizeLimits limits, Supplier<PageMtr> mtrs) {
    this.limits = limits;
    this.reserve = reserve;
    this.tablespaces = tablespaces;
    this.mtrs = mtrs;
    traceList = new TraceList(mtrs);
  }

  public TraceList traceList() {
    return traceList;
  }

  /** Begins to list detached pages. It needs format level 0.7. */
  public void listDetachedPages(long recoveredLsn, DetachedPages.Heir heir) {
    detached.open(recoveredLsn, heir);
  }

  /** Passes on the detached pages of earlier starts now, instead of at the next allocation. */
  public void inheritDetachedPages(int spaceId) {
    try (PageMtr mtr = mtrs.get()) {
      detached.inherit(mtr, header(mtr, spaceId, Latch.EXCLUSIVE));
      mtr.commit();
    }
  }

  /** Initializes the header of a new tablespace. Returns the end LSN. */
  public long format(int spaceId) {
    reserve.grow(tablespaces.of(spaceId), 1);
    PageMtr mtr = mtrs.get();
    PageRef header = mtr.initialize(PageId.of(spaceId, 0), PageType.SPACE_HEADER);
    mtr.putInt(header, FORMAT, 1);
    mtr.putInt(header, FIRST_FREE, PageLayout.NO_PAGE);
    mtr.putInt(header, HIGH_WATER, 1);
    return mtr.commit();
  }

  @Override
  public long allocate(int spaceId) {
    long pageId;
    boolean isCrowded;
    try (PageMtr mtr = mtrs.get()) {
      PageRef header = header(mtr, spaceId, Latch.EXCLUSIVE);
      pageId = withheld.poll(spaceId);
      if (pageId == PageId.NONE) {
        pageId = takeStored(mtr, header, spaceId);
      }
      detached.add(mtr, header, pageId, false);
      isCrowded = DetachedPages.isCrowded(header);
      mtr.commit();
    }
    if (isCrowded && crowded.add(spaceId)) {
      traceList.hold(spaceId);
    }
    return pageId;
  }

  private long takeStored(Mtr mtr, PageRef header, int spaceId) {
    int head = header.getInt(FIRST_FREE);
    if (head == PageLayout.NO_PAGE) {
      int pageNo = header.getInt(HIGH_WATER);
      limits.requireAllowed(tablespaces.of(spaceId), pageNo);
      reserve.grow(tablespaces.of(spaceId), pageNo + 1);
      mtr.putInt(header, HIGH_WATER, pageNo + 1);
      return PageId.of(spaceId, pageNo);
    }
    long pageId = PageId.of(spaceId, head);
    int next = nextFree(mtr, pageId);
    if (Math.abs(next - head) == 1 && next != PageLayout.NO_PAGE) {
      loadRun(mtr, header, PageId.of(spaceId, next), next - head);
    }
    unlink(mtr, header, 1, next);
    return pageId;
  }

  /**
   * A dropped index or a large transaction's undo leaves adjacent pages on the free list. One
   * request then reads the pages that probably follow, instead of one request for each link.
   */
  static void loadRun(Mtr mtr, PageRef header, long first, int direction) {
    if (mtr.needsRead(first)) {
      int pageNo = PageId.pageNo(first);
      int inFile = direction < 0 ? pageNo : header.getInt(HIGH_WATER) - pageNo;
      int limit = Math.min(RUN_PAGES, Math.min(header.getInt(FREE_PAGES) - 1, mtr.prefetchLimit()));
      mtr.loadAll(
          LongStream.iterate(first, pageId -> pageId + direction)
              .limit(Math.max(0, Math.min(inFile, limit)))
              .toArray());
    }
  }

  /** The successor of a page on the free list. The latch is exclusive for the reclaimer's hook. */
  static int nextFree(Mtr mtr, long pageId) {
    PageRef page = mtr.fix(pageId, Latch.EXCLUSIVE);
    if (page.getShort(PageLayout.TYPE) != PageType.FREE.code()) {
      throw new EngineException.Corruption(
          "page " + PageId.toString(pageId) + " is on the free list and in use");
    }
    int next = page.getInt(PageLayout.NEXT);
    mtr.release(page);
    return next;
  }

  /** Removes the first pages from the free list, which then begins at {@code next}. */
  static void unlink(Mtr mtr, PageRef header, int count, int next) {
    mtr.putInt(header, FIRST_FREE, next);
    mtr.putInt(header, FREE_PAGES, header.getInt(FREE_PAGES) - count);
  }

  /** Latches them in ascending order, because another commit may need the same ones. */
  @Override
  public void latchHeaders(Mtr mtr, List<PageMove> moves) {
    int[] spaceIds = new int[moves.size()];
    Arrays.setAll(spaceIds, i -> PageId.space(moves.get(i).pageId()));
    Arrays.sort(spaceIds);
    for (int spaceId : spaceIds) {
      header(mtr, spaceId, Latch.EXCLUSIVE);
    }
  }

  @Override
  public void apply(Mtr mtr, List<PageMove> moves) {
    for (PageMove move : moves) {
      long pageId = move.pageId();
      PageRef header = header(mtr, PageId.space(pageId), Latch.EXCLUSIVE);
      switch (move.kind()) {
        case ATTACHED -> detached.remove(mtr, header, pageId);
        case DETACHED -> detached.add(mtr, header, pageId, false);
        case DETACHED_CHAIN -> detached.add(mtr, header, pageId, true);
        case FREED -> {
          detached.remove(mtr, header, pageId);
          if (!withheld.offer(pageId)) {
            link(mtr, header, mtr.fix(pageId, Latch.EXCLUSIVE));
          }
        }
      }
    }
  }

  /** Frees a leaked page without reading it: it may never have been written. */
  public void reclaim(long pageId) {
    try (PageMtr mtr = mtrs.get()) {
      PageRef header = header(mtr, PageId.space(pageId), Latch.EXCLUSIVE);
      link(mtr, header, mtr.initialize(pageId, PageType.FREE));
      detached.remove(mtr, header, pageId);
      mtr.commit();
    }
  }

  /** Truncates the file if {@link FileTail} allows it, and returns that tail. */
  public FileTail truncateIfUnused(Tablespace space, long retainedLsn) throws IOException {
    try (PageMtr mtr = mtrs.get()) {
      FileTail tail = FileTail.of(header(mtr, space.id(), Latch.SHARED));
      tail.truncateIfUnused(space, retainedLsn); // The latch keeps the high-water mark in place.
      return tail;
    }
  }

  WithheldPages withheld() {
    return withheld;
  }

  private static void link(Mtr mtr, PageRef header, PageRef page) {
    mtr.putInt(page, PageLayout.NEXT, header.getInt(FIRST_FREE));
    mtr.putInt(header, FIRST_FREE, PageId.pageNo(page.pageId()));
    mtr.putInt(header, FREE_PAGES, header.getInt(FREE_PAGES) + 1);
  }

  static PageRef header(Mtr mtr, int spaceId, Latch latch) {
    PageRef header = mtr.fix(PageId.of(spaceId, 0), latch);
    if (header.getShort(PageLayout.TYPE) != PageType.SPACE_HEADER.code()
        || header.getInt(FORMAT) != 1) {
      throw new EngineException.Corruption(
          Tablespaces.path(spaceId) + " does not begin with a tablespace header");
    }
    return header;
  }
}
