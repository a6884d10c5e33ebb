package io.polarj.engine.reclaim;

import io.polarj.engine.btree.NodeReferences;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageChain;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.page.PageType;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The pages of an unused structure that remain to be freed, at one bit each. They are freed from
 * the highest down, so that they are allocated again in ascending runs. Not thread-safe.
 */
public final class UnusedPages {
  private enum Kind {
    DATA,
    NODES,
    TREE,
    DETACHED_PAGES,
    DETACHED_CHAINS
  }

  private final Kind kind;
  private final int spaceId;
  private final long indexId;
  private final PageSet pages;

  /** A tree's inner nodes come first, which reveals all its leaves. */
  private final PageSet innerNodes = new PageSet();

  private UnusedPages(Kind kind, int spaceId, long indexId, PageSet pages) {
    this.kind = kind;
    this.spaceId = spaceId;
    this.indexId = indexId;
    this.pages = pages;
  }

  /** Takes over a set of pages that refer to no others. They are not read. */
  public static UnusedPages ofData(int spaceId, PageSet pages) {
    return new UnusedPages(Kind.DATA, spaceId, 0, pages);
  }

  /** Takes over a set of pages. Each is read first, so that the reclaimer can trace it. */
  public static UnusedPages ofNodes(int spaceId, PageSet pages) {
    return new UnusedPages(Kind.NODES, spaceId, 0, pages);
  }

  /** A B+tree, whose pages are found as their parents are freed. Each is read once. */
  public static UnusedPages ofTree(int spaceId, int rootPageNo, long indexId) {
    UnusedPages tree = new UnusedPages(Kind.TREE, spaceId, indexId, new PageSet());
    tree.innerNodes.add(PageId.of(spaceId, rootPageNo));
    return tree;
  }

  /** Entries of {@code DetachedPages}, which stay listed there until they are freed. */
  static UnusedPages ofDetached(int spaceId, int[] pageNos, boolean chains) {
    PageSet pages = PageSet.of(spaceId, IntStream.of(pageNos).boxed().toList());
    return new UnusedPages(chains ? Kind.DETACHED_CHAINS : Kind.DETACHED_PAGES, spaceId, 0, pages);
  }

  boolean isDetached() {
    return kind == Kind.DETACHED_PAGES || kind == Kind.DETACHED_CHAINS;
  }

  private boolean needsRead() {
    return kind != Kind.DATA && kind != Kind.DETACHED_PAGES;
  }

  int spaceId() {
    return spaceId;
  }

  boolean isEmpty() {
    return innerNodes.size() + pages.size() == 0;
  }

  /** Returns the pages to free next, after loading those that must be read. */
  long[] nextBatch(Kernel kernel, int max) {
    PageSet from = innerNodes.size() > 0 ? innerNodes : pages;
    long[] batch =
        LongStream.iterate(
                from.previous(Long.MAX_VALUE), id -> id != PageId.NONE, id -> from.previous(id - 1))
            .limit(Math.clamp(kernel.pool().prefetchLimit(), 1, max))
            .toArray();
    if (needsRead()) {
      kernel.pool().loadAll(batch);
    }
    return batch;
  }

  /** Returns the number of freed pages, which may include those that follow in a chain. */
  int free(Kernel kernel, long pageId) {
    if (!needsRead()) {
      kernel.spaces().reclaim(pageId);
      remove(pageId);
      return 1;
    }
    if (kind == Kind.DETACHED_CHAINS) {
      return freeStartOfChain(kernel, pageId);
    }
    try (Mtr mtr = kernel.begin()) {
      PageRef page = mtr.fix(pageId, Latch.EXCLUSIVE);
      if (kind == Kind.TREE) {
        addReferences(page);
      }
      mtr.free(page);
      remove(pageId);
      mtr.commit();
      return 1;
    }
  }

  private int freeStartOfChain(Kernel kernel, long pageId) {
    try (Mtr mtr = kernel.begin()) {
      PageChain.Step step = PageChain.freeStart(mtr, pageId);
      remove(pageId);
      mtr.commit();
      if (step.nextPageNo() != PageLayout.NO_PAGE) {
        pages.add(PageId.of(spaceId, step.nextPageNo()));
      }
      return step.pages();
    }
  }

  private void addReferences(PageRef page) {
    // A damaged tree may refer to a free page, or to a page of another tree.
    if (!NodeReferences.belongsTo(page, indexId)) {
      throw new EngineException.Corruption("it does not belong to index " + indexId);
    }
    PageType type = PageType.of(page.getShort(PageLayout.TYPE));
    int[] references =
        type == PageType.OVERFLOW
            ? new int[] {page.getInt(PageLayout.NEXT)}
            : NodeReferences.of(page);
    boolean inner = type == PageType.BTREE_INNER && !NodeReferences.childrenAreLeaves(page);
    for (int pageNo : references) {
      if (pageNo != PageLayout.NO_PAGE) {
        (inner ? innerNodes : pages).add(PageId.of(spaceId, pageNo));
      }
    }
  }

  void remove(long pageId) {
    innerNodes.remove(pageId);
    pages.remove(pageId);
  }
}
