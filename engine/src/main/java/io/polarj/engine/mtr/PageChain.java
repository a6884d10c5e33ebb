package io.polarj.engine.mtr;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Overflow pages that are linked by their next-page field, while no record refers to them. Each
 * step leaves the whole chain {@linkplain Mtr#detachChain detached}, so a crash leaks none of it.
 */
@NullMarked
public final class PageChain {
  public static final int PAGES_PER_MTR = 16;

  private PageChain() {}

  /** The mini-transaction has put new pages before {@code nextPageNo}, which may be NO_PAGE. */
  public static void prepend(Mtr mtr, long firstPageId, int nextPageNo) {
    if (nextPageNo != PageLayout.NO_PAGE) {
      mtr.attach(PageId.of(PageId.space(firstPageId), nextPageNo));
    }
    mtr.detachChain(firstPageId);
  }

  /** Frees a detached chain, whose first page may be NO_PAGE. */
  public static void free(Supplier<Mtr> mtrs, int spaceId, int firstPageNo) {
    for (int pageNo = firstPageNo; pageNo != PageLayout.NO_PAGE; ) {
      try (Mtr mtr = mtrs.get()) {
        pageNo = freeStart(mtr, PageId.of(spaceId, pageNo)).nextPageNo();
        mtr.commit();
      }
    }
  }

  /** The number of pages that a step has freed, and the first of the others or NO_PAGE. */
  public record Step(int pages, int nextPageNo) {}

  /** Frees the first pages of a detached chain. After an exception, nothing has changed. */
  public static Step freeStart(Mtr mtr, long firstPageId) {
    int spaceId = PageId.space(firstPageId);
    int pageNo = PageId.pageNo(firstPageId);
    List<PageRef> pages = new ArrayList<>();
    while (pages.size() < PAGES_PER_MTR && pageNo != PageLayout.NO_PAGE) {
      PageRef page = mtr.fix(PageId.of(spaceId, pageNo), Latch.EXCLUSIVE);
      if (page.getShort(PageLayout.TYPE) != PageType.OVERFLOW.code() || pages.contains(page)) {
        throw new EngineException.Corruption(
            "page " + PageId.toString(page.pageId()) + " does not continue an overflow chain");
      }
      pages.add(page);
      pageNo = page.getInt(PageLayout.NEXT);
    }
    pages.forEach(mtr::free);
    if (pageNo != PageLayout.NO_PAGE) {
      mtr.detachChain(PageId.of(spaceId, pageNo));
    }
    return new Step(pages.size(), pageNo);
  }
}
