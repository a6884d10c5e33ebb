package io.polarj.engine.mtr;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;

/**
 * The latches of every tree, by index id. They are taken before page latches, the leaf structure
 * latch first, and are not reentrant. Thread-safe.
 *
 * <p>A latch exists only while it is referenced, so its holder must keep the reference. A replica
 * latches trees that it never opens, and is not notified when they are dropped.
 */
public final class TreeLatches {
  private record Key(long indexId, boolean leafStructure) {}

  private static final class Entry extends WeakReference<StampedLock> {
    final Key key;

    Entry(Key key, StampedLock latch, ReferenceQueue<StampedLock> queue) {
      super(latch, queue);
      this.key = key;
    }
  }

  private final ConcurrentHashMap<Key, Entry> latches = new ConcurrentHashMap<>();
  private final ReferenceQueue<StampedLock> unused = new ReferenceQueue<>();

  /**
   * The tree latch. A descent holds it in shared mode until its leaf is latched, and so does a
   * split or merge of leaves. A split or merge of inner pages, or a change of height, holds it
   * exclusively. A replica takes it exclusively only for the shape of an LSM tree (R4).
   */
  public StampedLock of(long indexId) {
    return latch(new Key(indexId, false));
  }

  /** Shared by splits and merges of leaves. Held exclusively, it postpones them. */
  public StampedLock leafStructureOf(long indexId) {
    return latch(new Key(indexId, true));
  }

  private StampedLock latch(Key key) {
    StampedLock known = find(key);
    return known != null ? known : create(key);
  }

  private StampedLock find(Key key) {
    Entry entry = latches.get(key);
    return entry == null ? null : entry.get();
  }

  private synchronized StampedLock create(Key key) {
    while (unused.poll() instanceof Entry entry) {
      latches.remove(entry.key, entry);
    }
    StampedLock latch = find(key);
    if (latch == null) {
      latch = new StampedLock();
      latches.put(key, new Entry(key, latch, unused));
    }
    return latch;
  }

  /** Forgets the latches of a tree that was dropped and is no longer in use. */
  public void remove(long indexId) {
    latches.remove(new Key(indexId, false));
    latches.remove(new Key(indexId, true));
  }
}
