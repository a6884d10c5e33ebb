package io.polarj.engine.instance;

import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import java.util.Collection;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Frees the pages of dropped and abandoned indexes, and those that LSM trees have replaced. That
 * writes redo, so work that runs out of space leaves the remaining pages to {@link #freePostponed}.
 * A crash leaks them until they are reclaimed. Thread-safe.
 */
final class TreePages {
  /** Pages are freed from the highest down, so that they are allocated again in ascending runs. */
  private record Remainder(int spaceId, TreeSet<Integer> pages, boolean haveReferences) {}

  private final Kernel kernel;
  private final Queue<Remainder> postponed = new ConcurrentLinkedQueue<>();

  TreePages(Kernel kernel) {
    this.kernel = kernel;
  }

  void free(IndexStore tree) {
    TreeCheck.Report report = tree.check();
    // A damaged tree may refer to pages of another one.
    if (report.valid()) {
      freeNodes(tree.spaceId(), report.allPages());
    }
  }

  /** Each page is read first, so that the reclaimer can trace its references. */
  void freeNodes(int spaceId, Collection<Integer> pages) {
    free(new Remainder(spaceId, new TreeSet<>(pages), true));
  }

  /** For pages that refer to no others. They are not read. */
  void freeData(int spaceId, Collection<Integer> pages) {
    free(new Remainder(spaceId, new TreeSet<>(pages), false));
  }

  private void free(Remainder remainder) {
    try {
      while (!remainder.pages.isEmpty()) {
        kernel.awaitSpaceToContinue();
        freeNext(remainder);
      }
    } catch (EngineException.NoSpace e) {
      postponed.add(remainder);
    }
  }

  /** Continues while there is space. One thread at a time. */
  void freePostponed() {
    while (!postponed.isEmpty() && !kernel.outOfSpace() && !kernel.closing()) {
      Remainder next = postponed.element();
      if (next.pages.isEmpty() || !kernel.unlessDropped(next.spaceId, () -> freeNext(next))) {
        postponed.remove();
      }
    }
  }

  boolean allFreed() {
    return postponed.isEmpty();
  }

  private void freeNext(Remainder remainder) {
    long pageId = PageId.of(remainder.spaceId, remainder.pages.last());
    if (!remainder.haveReferences) {
      kernel.reclaim(pageId);
      remainder.pages.removeLast();
      return;
    }
    Mtr mtr = kernel.begin();
    try {
      mtr.free(mtr.fix(pageId, Latch.EXCLUSIVE));
      remainder.pages.removeLast();
      mtr.commit();
    } finally {
      mtr.close();
    }
  }
}
