package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageAllocator;
import io.polarj.engine.mtr.PageMtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Page allocation. Page 0 of a tablespace is its header: the head of the list of free pages, which
 * are linked by their next-page field, their count, and the high-water mark, from which on pages
 * are unused. Every step is a mini-transaction of its own that holds at most the header and one
 * free page, so it may be called with other pages latched.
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

  public SpaceAllocator(
      Tablespaces tablespaces, SpaceReserve reserve, SizeLimits limits, Supplier<PageMtr> mtrs) {
    this.limits = limits;
    this.reserve = reserve;
    this.tablespaces = tablespaces;
    this.mtrs = mtrs;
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
    long pageId = withheld.poll(spaceId);
    return pageId != PageId.NONE ? pageId : allocateStored(spaceId);
  }

  private long allocateStored(int spaceId) {
    try (PageMtr mtr = mtrs.get()) {
      PageRef header = header(mtr, spaceId, Latch.EXCLUSIVE);
      int head = header.getInt(FIRST_FREE);
      if (head == PageLayout.NO_PAGE) {
        int pageNo = header.getInt(HIGH_WATER);
        limits.requireAllowed(tablespaces.of(spaceId), pageNo);
        reserve.grow(tablespaces.of(spaceId), pageNo + 1);
        mtr.putInt(header, HIGH_WATER, pageNo + 1);
        mtr.commit();
        return PageId.of(spaceId, pageNo);
      }
      long pageId = PageId.of(spaceId, head);
      int next = nextFree(mtr, pageId);
      if (Math.abs(next - head) == 1 && next != PageLayout.NO_PAGE) {
        loadRun(mtr, header, PageId.of(spaceId, next), next - head);
      }
      unlink(mtr, header, 1, next);
      mtr.commit();
      return pageId;
    }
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

  @Override
  public void free(long pageId) {
    if (withheld.offer(pageId)) {
      return;
    }
    try (PageMtr mtr = mtrs.get()) {
      PageRef header = header(mtr, PageId.space(pageId), Latch.EXCLUSIVE);
      link(mtr, header, mtr.fix(pageId, Latch.EXCLUSIVE));
      mtr.commit();
    }
  }

  /** Frees a leaked page without reading it: it may never have been written. */
  public void reclaim(long pageId) {
    try (PageMtr mtr = mtrs.get()) {
      PageRef header = header(mtr, PageId.space(pageId), Latch.EXCLUSIVE);
      link(mtr, header, mtr.initialize(pageId, PageType.FREE));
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
