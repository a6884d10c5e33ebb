package io.polarj.engine.reclaim;

import io.polarj.engine.btree.NodeReferences;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.level.ManifestPage;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.page.PageType;
import io.polarj.engine.space.DetachedPages;
import io.polarj.engine.space.SpaceMap;
import io.polarj.engine.trx.UndoReferences;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The pages of one tablespace that were reachable when the engine started, found while the engine
 * runs. Only references as of that moment are followed: a writer calls {@link #scan} before it
 * first changes a page. An unreachable page stays unreachable, so it can be freed at any later
 * time.
 *
 * <p>Thread-safe. The trace takes four bits per page.
 */
final class PageTrace {
  private final int spaceId;
  private final long startLsn;
  private final PageSet reached = new PageSet();
  private final PageSet scanned = new PageSet();

  /** Pages that are reached but not scanned. Leaves are kept apart: most traces can skip them. */
  private final PageSet queued = new PageSet();

  private final PageSet queuedLeaves = new PageSet();
  private long highWater;

  PageTrace(int spaceId, long startLsn) {
    this.spaceId = spaceId;
    this.startLsn = startLsn;
    addRoot(0);
  }

  synchronized void addRoot(int pageNo) {
    reach(pageNo, queued);
  }

  /** The sweep has freed the page, and must not free it again. */
  synchronized void addFreed(long pageId) {
    reached.add(pageId);
  }

  private void reach(int pageNo, PageSet queue) {
    long pageId = PageId.of(spaceId, pageNo);
    if (pageNo != PageLayout.NO_PAGE && reached.add(pageId) && !scanned.contains(pageId)) {
      queue.add(pageId);
    }
  }

  /** Whether the page is as it was at the start. A frame that is about to be initialized is not. */
  static boolean unchanged(PageRef page, long startLsn) {
    return page.lsn() != 0 && page.lsn() <= startLsn;
  }

  /** Records the references of a latched page. Throws {@code Corruption} if they are lost. */
  void scan(PageRef page) {
    if (needsNoScan(page.pageId())) {
      return;
    }
    PageType type = PageType.of(page.getShort(PageLayout.TYPE));
    if (type == null || !unchanged(page, startLsn)) {
      throw untraceable(page);
    }
    int[] references = references(page, type);
    int[] extentPages = type == PageType.LSM_MANIFEST ? ManifestPage.extentPages(page) : new int[0];
    boolean leaves = type == PageType.BTREE_INNER && NodeReferences.childrenAreLeaves(page);
    synchronized (this) {
      if (type == PageType.SPACE_HEADER) {
        highWater = Integer.toUnsignedLong(SpaceMap.highWater(page));
        // The free queue frees the detached pages and chains.
        for (int pageNo : DetachedPages.pages(page)) {
          reached.add(PageId.of(spaceId, pageNo));
          scanned.add(PageId.of(spaceId, pageNo));
        }
        IntStream.of(DetachedPages.chains(page)).forEach(pageNo -> reach(pageNo, queued));
      }
      for (int pageNo : references) {
        reach(pageNo, leaves ? queuedLeaves : queued);
      }
      for (int pageNo : extentPages) {
        reached.add(PageId.of(spaceId, pageNo)); // They refer to nothing, so they need no scan.
      }
      scanned.add(page.pageId());
      queued.remove(page.pageId());
      queuedLeaves.remove(page.pageId());
    }
  }

  /** A page above the high-water mark may have outdated references from before a shrink. */
  private synchronized boolean needsNoScan(long pageId) {
    return scanned.contains(pageId)
        || (highWater != 0 && pageId >= PageId.of(spaceId, 0) + highWater);
  }

  private static int[] references(PageRef page, PageType type) {
    return switch (type) {
      case SPACE_HEADER -> new int[] {SpaceMap.firstFree(page)};
      case FREE, OVERFLOW -> new int[] {page.getInt(PageLayout.NEXT)};
      case BTREE_INNER, BTREE_LEAF -> NodeReferences.of(page);
      case UNDO_HEADER -> UndoReferences.ofDirectory(page);
      case UNDO -> UndoReferences.ofRecords(page);
      case LSM_MANIFEST -> ManifestPage.references(page);
      case LSM_EXTENT -> new int[0];
      case DICTIONARY_HEADER -> throw untraceable(page);
    };
  }

  private static EngineException untraceable(PageRef page) {
    return new EngineException.Corruption(
        "the references of page %s (type %d, LSN %d) cannot be traced"
            .formatted(PageId.toString(page.pageId()), page.getShort(PageLayout.TYPE), page.lsn()));
  }

  /**
   * Up to that many pages that must be scanned next. None means that the trace is complete. Leaves
   * lead only to overflow pages, so they are skipped once every page has been reached.
   */
  synchronized long[] nextPages(int max) {
    if (queued.size() == 0 && nextUnreached(PageId.of(spaceId, 0)) == PageId.NONE) {
      return new long[0];
    }
    PageSet queue = queued.size() > 0 ? queued : queuedLeaves;
    return LongStream.iterate(queue.next(0), id -> id != PageId.NONE, id -> queue.next(id + 1))
        .limit(max)
        .toArray();
  }

  /** The first allocated page from that id on that has not been reached, or {@code NONE}. */
  synchronized long nextUnreached(long from) {
    long pageId = reached.nextAbsent(from);
    return pageId < PageId.of(spaceId, 0) + highWater ? pageId : PageId.NONE;
  }
}
