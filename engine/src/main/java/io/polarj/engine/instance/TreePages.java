package io.polarj.engine.instance;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Frees the pages of dropped and abandoned indexes. That writes redo, so a statement that runs out
 * of space leaves the remaining pages to {@link #freePostponed}. A crash leaks them until they are
 * reclaimed. Thread-safe.
 */
final class TreePages {
  private record Remainder(int spaceId, TreeSet<Integer> pages) {}

  private final Kernel kernel;
  private final Queue<Remainder> postponed = new ConcurrentLinkedQueue<>();

  TreePages(Kernel kernel) {
    this.kernel = kernel;
  }

  void free(BTree tree) {
    TreeCheck.Report report = tree.check();
    if (!report.valid()) {
      return; // A damaged tree may refer to pages of another one.
    }
    Remainder remainder = new Remainder(tree.spaceId(), new TreeSet<>(report.pages()));
    remainder.pages.addAll(report.overflowPages());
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
    Mtr mtr = kernel.begin();
    try {
      mtr.free(mtr.fix(PageId.of(remainder.spaceId, remainder.pages.first()), Latch.EXCLUSIVE));
      remainder.pages.removeFirst();
      mtr.commit();
    } finally {
      mtr.close();
    }
  }
}
