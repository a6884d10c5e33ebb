package io.polarj.engine.changebuffer;

import io.polarj.engine.btree.LeafChange;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The primary's index of the leaves that have buffered changes, and the lock that orders buffering
 * against the use of a leaf.
 *
 * <p>A writer registers the leaf, takes its monitor and only then verifies that it is uncached. A
 * user of the leaf caches it first and then checks this index. Either the writer sees the cached
 * page and does not buffer, or the user sees the registration and waits for the change.
 * Thread-safe.
 */
final class BufferedLeaves {
  private static final class Entry {
    final long baseLsn;
    int changes;
    int growth;
    int shrinkage;
    boolean removed;

    Entry(long baseLsn) {
      this.baseLsn = baseLsn;
    }
  }

  private final Map<Long, Entry> entries = new ConcurrentHashMap<>();

  /**
   * Passes the change's sequence number to {@code store}, if the change fits and {@code permitted}
   * holds. Both run under the leaf's monitor. Returns whether the change was stored.
   */
  boolean add(
      EvictedLeaves.Leaf leaf, LeafChange change, BooleanSupplier permitted, IntConsumer store) {
    int growth = change.kind() == LeafChange.Kind.PUT ? change.bytes() : 0;
    int shrinkage = change.bytes() - growth;
    Entry entry = entries.computeIfAbsent(leaf.pageId(), _ -> new Entry(leaf.lsn()));
    synchronized (entry) {
      try {
        boolean fits =
            growth > 0
                ? entry.growth + growth <= leaf.growthLimit()
                : entry.shrinkage + shrinkage <= leaf.shrinkLimit();
        if (entry.removed || entry.baseLsn != leaf.lsn() || !fits || !permitted.getAsBoolean()) {
          return false;
        }
        store.accept(entry.changes);
        entry.changes++;
        entry.growth += growth;
        entry.shrinkage += shrinkage;
        return true;
      } finally {
        if (entry.changes == 0) {
          remove(leaf.pageId(), entry);
        }
      }
    }
  }

  /** The number of changes that a latched leaf with that LSN lacks. */
  int count(long pageId, long lsn) {
    Entry entry = entries.get(pageId);
    if (entry == null) {
      return 0;
    }
    synchronized (entry) {
      return entry.baseLsn == lsn ? entry.changes : 0;
    }
  }

  /** Forgets the page's changes if their base is below the LSN. */
  void removeBelow(long pageId, long lsn) {
    Entry entry = entries.get(pageId);
    if (entry != null && entry.baseLsn < lsn) {
      synchronized (entry) {
        remove(pageId, entry);
      }
    }
  }

  private void remove(long pageId, Entry entry) {
    entry.removed = true;
    entries.remove(pageId, entry);
  }

  int size() {
    return entries.size();
  }
}
