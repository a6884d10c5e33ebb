package io.polarj.engine.lsm.lock;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Keys;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * The key ranges of an LSM tree that are latched or carry row locks. Thread-safe.
 *
 * <p>Row locks are bits on the slots of a leaf, and checking a lock is atomic with reading or
 * writing the record because both happen under the leaf's latch. An LSM tree stores no such leaves,
 * so it creates them in memory when a key is written or locked, and forgets them once they are
 * neither latched nor locked. Both kinds of table thereby share one lock table and one set of
 * locking rules.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Leaves do not overlap. A key outside all leaves has no explicit lock.
 *   <li>Every change of a key is made under the latch of the leaf that covers it, and reported to
 *       the lock table before its next request. Flushes and compactions neither add nor drop a live
 *       key, so slots are stable, and a leaf can read its records again at any time.
 *   <li>A gap may span several leaves. As in a B+tree, a scan locks the supremum of each.
 * </ul>
 *
 * <p>Lock order: leaf latch, page latches, the lock table's monitors, this object's monitor.
 */
public final class LockLeaves {
  /** Negative, and thus apart from the ids of pages. */
  private static final AtomicLong NEXT_ID = new AtomicLong(Long.MIN_VALUE);

  private final LongPredicate hasLocks;
  private final NavigableMap<byte[], LockLeaf> byLow = new TreeMap<>(Keys::compare);
  private final Map<Long, LockLeaf> byId = new HashMap<>();
  private int points;

  public LockLeaves(LongPredicate hasLocks) {
    this.hasLocks = hasLocks;
  }

  /** The number of leaves of one key each. */
  synchronized int points() {
    return points;
  }

  public boolean hasLocks(LockLeaf leaf) {
    return hasLocks.test(leaf.id);
  }

  public synchronized int size() {
    return byId.size();
  }

  /**
   * Latches the leaf that covers the key or, with {@code below}, the keys just below it; null is
   * then the end of the index. If there is none, it creates one from as much of the proposed range
   * as is free.
   */
  LockLeaf latch(byte[] key, boolean below, LockLeaf.Kind kind, Supplier<KeyBounds> proposal) {
    KeyBounds wanted = kind == LockLeaf.Kind.POINT ? proposal.get() : null;
    while (true) {
      LockLeaf leaf;
      synchronized (this) {
        leaf = covering(key, below);
        if (leaf == null && wanted != null) {
          return create(key, below, kind, wanted);
        }
        if (leaf != null) {
          leaf.users++;
        }
      }
      if (leaf == null) {
        wanted = proposal.get(); // It reads the tree, so not under the monitor.
      } else if (latchIf(leaf, () -> reaches(leaf, key, below))) {
        return leaf;
      }
    }
  }

  /** Latches a leaf by its id. Returns null if it no longer exists. */
  public LockLeaf latch(long id) {
    LockLeaf leaf;
    synchronized (this) {
      leaf = byId.get(id);
      if (leaf == null) {
        return null;
      }
      leaf.users++;
    }
    return latchIf(leaf, () -> true) ? leaf : null;
  }

  private boolean latchIf(LockLeaf leaf, BooleanSupplier suitable) {
    leaf.latch.lock();
    boolean keep = !leaf.removed && suitable.getAsBoolean();
    if (!keep) {
      unlatch(leaf);
    }
    return keep;
  }

  /**
   * Latches the free keys from {@code low} towards {@code high}. Null if {@code low} is not free.
   */
  public synchronized LockLeaf reserve(byte[] low, byte[] high) {
    return covers(low)
        ? null
        : create(low, false, LockLeaf.Kind.RESERVATION, new KeyBounds(low, high));
  }

  public synchronized boolean covers(byte[] key) {
    return covering(key, false) != null;
  }

  private LockLeaf covering(byte[] key, boolean below) {
    LockLeaf leaf = preceding(key, below);
    return leaf != null && reaches(leaf, key, below) ? leaf : null;
  }

  private LockLeaf preceding(byte[] key, boolean below) {
    Map.Entry<byte[], LockLeaf> entry =
        key == null ? byLow.lastEntry() : below ? byLow.lowerEntry(key) : byLow.floorEntry(key);
    return entry == null ? null : entry.getValue();
  }

  private static boolean reaches(LockLeaf leaf, byte[] key, boolean below) {
    return leaf.high == null || (key != null && Keys.compare(key, leaf.high) < (below ? 1 : 0));
  }

  private LockLeaf create(byte[] key, boolean below, LockLeaf.Kind kind, KeyBounds wanted) {
    byte[] low = wanted.low();
    byte[] high = wanted.high();
    if (kind != LockLeaf.Kind.POINT) {
      LockLeaf before = preceding(key, below);
      low = before != null && Keys.compare(before.high, low) > 0 ? before.high : low;
      high = key == null ? null : Keys.lowerHigh(byLow.ceilingKey(key), high);
    }
    return add(kind, low, high);
  }

  private LockLeaf add(LockLeaf.Kind kind, byte[] low, byte[] high) {
    LockLeaf leaf = new LockLeaf(NEXT_ID.incrementAndGet(), kind, low, high);
    leaf.latch.lock();
    leaf.users = 1;
    byLow.put(low, leaf);
    byId.put(leaf.id, leaf);
    points += kind == LockLeaf.Kind.POINT ? 1 : 0;
    return leaf;
  }

  /** Ends a latched leaf at the key, and returns a latched leaf for the rest of its range. */
  synchronized LockLeaf split(LockLeaf leaf, byte[] key) {
    byte[] high = leaf.high;
    leaf.high = key;
    return add(LockLeaf.Kind.WINDOW, key, high);
  }

  /** Releases the latch. The leaf is removed even if others wait for it, unless it has locks. */
  public void unlatch(LockLeaf leaf) {
    synchronized (this) {
      leaf.users--;
      if (!hasLocks.test(leaf.id)) {
        remove(leaf);
      }
    }
    leaf.latch.unlock();
  }

  /** The leaf's last row lock has been released. */
  public synchronized void unlocked(long id) {
    LockLeaf leaf = byId.get(id);
    if (leaf != null && leaf.users == 0 && !hasLocks.test(id)) {
      remove(leaf);
    }
  }

  private void remove(LockLeaf leaf) {
    if (!leaf.removed) {
      leaf.removed = true;
      byLow.remove(leaf.low);
      byId.remove(leaf.id);
      points -= leaf.kind == LockLeaf.Kind.POINT ? 1 : 0;
    }
  }
}
