package io.polarj.engine.lock;

import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.btree.IndexLeaf;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports on a live row lock table, one page at a time. Thread-safe. */
record RowLockMonitor(
    WaitForGraph graph, Map<Long, PageLocks> pages, Collection<RowLockHolder> writingHolders)
    implements LockMonitor {
  @Override
  public LockReport waits() {
    return graph.report();
  }

  @Override
  public List<TransactionStatus> writers() {
    return writingHolders.stream().map(RowLockHolder::status).toList();
  }

  @Override
  public Stream<LockReport.OwnedLock> grantedRowLocks() {
    return pages.values().stream()
        .flatMap(page -> granted(page).stream())
        .flatMap(locks -> describe(locks).stream());
  }

  private static List<LockBits> granted(PageLocks page) {
    synchronized (page) {
      return page.granted();
    }
  }

  private List<LockReport.OwnedLock> describe(LockBits locks) {
    PageLocks page = locks.page;
    synchronized (locks.holder.lifetime) {
      if (locks.holder.ended()) {
        return List.of();
      }
      if (!page.index.tree().isLocal(page.pageId)) {
        return describe(locks, null); // A stalled cold store would keep the holder from ending.
      }
      try (IndexLeaf leaf =
          page.index.tree().latchPage(page.pageId, id -> page.equals(pages.get(id)))) {
        return leaf == null ? List.of() : describe(locks, leaf);
      }
    }
  }

  /** Without a leaf, the locks have no keys. */
  private static List<LockReport.OwnedLock> describe(LockBits locks, IndexLeaf leaf) {
    LockReport.Owner owner = locks.holder.owner.describe();
    List<LockReport.OwnedLock> described = new ArrayList<>();
    synchronized (locks.page) {
      for (int slot = locks.first(); slot < locks.end(); slot++) {
        for (RowLockMode mode : RowLockMode.of(locks.get(slot))) {
          byte[] key = leaf != null && slot < leaf.count() ? leaf.key(slot) : null;
          LockTarget target = new LockTarget(locks.page.index, locks.page.pageId, slot, key, 0);
          described.add(
              new LockReport.OwnedLock(
                  owner, leaf == null ? target.describeWithoutKey(mode) : target.describe(mode)));
        }
      }
    }
    return described;
  }
}
