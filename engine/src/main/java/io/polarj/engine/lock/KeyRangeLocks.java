package io.polarj.engine.lock;

import io.polarj.engine.btree.IndexLeaf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Converts a transaction's explicit row locks to {@link KeyRangeLock}s and back. Pages may split,
 * merge and be purged in between, so a restored gap lock covers the whole gap between two records
 * even if the original stopped at a page boundary. Used by the transaction's thread.
 */
public final class KeyRangeLocks {
  private static final byte[] LOWEST_KEY = new byte[1];

  private final RowLocks table;
  private final RowLockHolder holder;

  public KeyRangeLocks(RowLocks table, RowLockHolder holder) {
    this.table = table;
    this.holder = holder;
  }

  /**
   * Passes every lock to the sink at least once. No latch is held while the sink runs.
   *
   * @param writesRemain whether no write can be undone before the transaction ends. Locks that the
   *     written records imply are then omitted.
   */
  public void export(boolean writesRemain, Consumer<KeyRangeLock> sink) {
    holder.postponed().forEach(sink); // First, because they may move to their pages meanwhile.
    boolean omitImplied = writesRemain && holder.transactionId != 0;
    long merged;
    do {
      merged = mergedPages();
      // A split appends to the list. A merge may move locks to a page that was already visited.
      for (int i = 0; i < holder.lockedPages(); i++) {
        rangesOf(holder.lockedPage(i), omitImplied).forEach(sink);
      }
    } while (merged != mergedPages());
  }

  private long mergedPages() {
    long merged = 0;
    for (int i = 0; i < holder.lockedPages(); i++) {
      merged += retired(holder.lockedPage(i).page) ? 1 : 0;
    }
    return merged;
  }

  private static boolean retired(PageLocks page) {
    synchronized (page) {
      return page.retired();
    }
  }

  private List<KeyRangeLock> rangesOf(LockBits locks, boolean omitImplied) {
    PageLocks page = locks.page;
    try (IndexLeaf leaf = page.index.tree().latchPage(page.pageId, _ -> !retired(page))) {
      if (leaf == null) {
        return List.of();
      }
      int[] bits = new int[leaf.count() + 1];
      synchronized (page) {
        Arrays.setAll(bits, locks::get);
      }
      return rangesOf(page.index, leaf, bits, omitImplied);
    }
  }

  private List<KeyRangeLock> rangesOf(
      LockedIndex index, IndexLeaf leaf, int[] bits, boolean omitImplied) {
    List<KeyRangeLock> ranges = new ArrayList<>();
    int count = leaf.count();
    int first = 0;
    while (first < count) {
      int last = first;
      // Only locked gaps can join records into a range: other transactions insert into the rest.
      boolean gaps = (bits[first] & LockBits.GAP) != 0;
      while (gaps && last + 1 < count && bits[last + 1] == bits[first]) {
        last++;
      }
      if (gaps || (bits[first] != 0 && !(omitImplied && lockedImplicitly(index, leaf, first)))) {
        ranges.add(range(index, bits[first], leaf.key(first), leaf.key(last)));
      }
      first = last + 1;
    }
    if (bits[count] != 0) {
      byte[] inGap =
          count == 0
              ? Objects.requireNonNullElse(leaf.lowFence(), LOWEST_KEY)
              : successor(leaf.key(count - 1));
      ranges.add(range(index, bits[count], inGap, inGap));
    }
    return ranges;
  }

  private boolean lockedImplicitly(LockedIndex index, IndexLeaf leaf, int slot) {
    return index
            .target(leaf.pageId(), slot, leaf.key(slot), leaf.valuePrefix(slot, Long.BYTES))
            .writer()
        == holder.transactionId;
  }

  private static byte[] successor(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  private static KeyRangeLock range(LockedIndex index, int bits, byte[] first, byte[] last) {
    return new KeyRangeLock(index.table().id(), index.def().id(), bits, first, last);
  }

  /**
   * Grants an exported lock again, during startup. The index may postpone that until the range is
   * used, by which time the transaction may have ended.
   */
  public void restore(LockedIndex index, KeyRangeLock range) {
    holder.postpone(range);
    index
        .tree()
        .restoreLocks(
            range.first(),
            range.last().length == 0 ? null : range.last(),
            (range.bits() & LockBits.GAP) != 0,
            () -> {
              if (!holder.ended()) {
                grant(index, range);
              }
              holder.granted(range);
            });
  }

  private void grant(LockedIndex index, KeyRangeLock range) {
    int gapBits = range.bits() & LockBits.GAP;
    if (gapBits == 0) {
      try (IndexLeaf leaf = index.tree().latchLeaf(range.first())) {
        int slot = leaf.find(range.first());
        if (slot >= 0) {
          grant(index, leaf, slot, range.bits());
          return;
        }
      }
      // The record was purged, so the gap around its key inherits the lock.
      gapBits = holder.locksGaps() ? LockBits.SHARED_GAP : 0;
    }
    lockGapBelow(index, range.first(), gapBits);
    lockForward(index, range, gapBits);
  }

  private void lockGapBelow(LockedIndex index, byte[] key, int gapBits) {
    byte[] below = key;
    while (below != null && below.length > 0) {
      try (IndexLeaf leaf = index.tree().latchLeafBelow(below, null)) {
        int slot = leaf.lowerBound(below);
        grant(index, leaf, slot, gapBits);
        below = slot == 0 ? leaf.lowFence() : null;
      }
    }
  }

  private void lockForward(LockedIndex index, KeyRangeLock range, int gapBits) {
    byte[] from = range.first();
    while (from != null) {
      try (IndexLeaf leaf = index.tree().latchLeafFrom(from, null)) {
        for (int slot = leaf.lowerBound(from); slot < leaf.count(); slot++) {
          int order =
              range.last().length == 0 ? -1 : Arrays.compareUnsigned(leaf.key(slot), range.last());
          grant(index, leaf, slot, order <= 0 ? range.bits() : gapBits);
          if (order >= 0) {
            return;
          }
        }
        grant(index, leaf, leaf.count(), gapBits);
        from = leaf.highFence();
      }
    }
  }

  private void grant(LockedIndex index, IndexLeaf leaf, int slot, int bits) {
    while (true) {
      PageLocks page = table.page(leaf.pageId(), index);
      synchronized (page) {
        if (!page.retired()) {
          page.grant(holder, slot, bits);
          page.retireIfUnused();
          return;
        }
      }
    }
  }
}
