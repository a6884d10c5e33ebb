package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.page.PageType;
import java.util.stream.IntStream;

/**
 * The allocation state of a tablespace, for checks. Pages below {@code highWater} have been
 * allocated, and those in {@code free} have been freed again. {@code detached} has the entries of
 * {@link DetachedPages}. No page may be allocated or freed while it is read.
 */
public record SpaceMap(int highWater, PageSet free, PageSet detached) {
  /** Walks the list of free pages. Throws {@code Corruption}. */
  public static SpaceMap read(MtrSource mtrs, int spaceId) {
    Mtr mtr = mtrs.read();
    try {
      PageRef header = SpaceAllocator.header(mtr, spaceId, Latch.SHARED);
      int highWater = header.getInt(SpaceAllocator.HIGH_WATER);
      PageSet free = new PageSet();
      int next = header.getInt(SpaceAllocator.FIRST_FREE);
      while (next != PageLayout.NO_PAGE) {
        PageRef page = mtr.fix(PageId.of(spaceId, next), Latch.SHARED);
        boolean plausible =
            next != 0
                && Integer.compareUnsigned(next, highWater) < 0
                && page.getShort(PageLayout.TYPE) == PageType.FREE.code();
        if (!plausible || !free.add(page.pageId())) {
          throw new EngineException.Corruption(
              Tablespaces.path(spaceId) + ": page " + next + " is wrongly on the free list");
        }
        int previous = next;
        next = page.getInt(PageLayout.NEXT);
        mtr.release(page);
        if (Math.abs(next - previous) == 1 && next != PageLayout.NO_PAGE) {
          SpaceAllocator.loadRun(mtr, header, PageId.of(spaceId, next), next - previous);
        }
      }
      if (free.size() != Integer.toUnsignedLong(header.getInt(SpaceAllocator.FREE_PAGES))) {
        throw new EngineException.Corruption(
            Tablespaces.path(spaceId)
                + ": the free list has %d pages, but the header counts %d"
                    .formatted(free.size(), header.getInt(SpaceAllocator.FREE_PAGES)));
      }
      PageSet detached = new PageSet();
      IntStream.concat(
              IntStream.of(DetachedPages.pages(header)), IntStream.of(DetachedPages.chains(header)))
          .forEach(pageNo -> detached.add(PageId.of(spaceId, pageNo)));
      return new SpaceMap(highWater, free, detached);
    } finally {
      mtr.commit();
    }
  }

  public static int highWater(PageRef header) {
    return header.getInt(SpaceAllocator.HIGH_WATER);
  }

  /** The head of the free list, or {@code NO_PAGE}. */
  public static int firstFree(PageRef header) {
    return header.getInt(SpaceAllocator.FIRST_FREE);
  }

  /** The number of leaked pages, which are neither free nor in use. */
  public long unreachable(PageSet used) {
    return Integer.toUnsignedLong(highWater) - 1 - free.size() - used.size();
  }

  public boolean isAllocated(long pageId) {
    return Integer.compareUnsigned(PageId.pageNo(pageId), highWater) < 0 && !free.contains(pageId);
  }
}
