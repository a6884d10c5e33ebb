package io.polarj.engine.lsm.level;

import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.mtr.PageWatches;

/**
 * Remembers the runs of tombstones that scans on this node have passed, so that later scans skip
 * them. Otherwise each read of a queue's head would pass all rows consumed since the last
 * compaction. Valid for one active memtable, until extents are flushed or loaded. Thread-safe.
 *
 * <p>In a <em>shadowed</em> range, only the active memtable can have live records. No write ends
 * that: a new record goes to that memtable, which keeps a key for as long as an older source has
 * it.
 *
 * <p>A <em>dead</em> leaf of that memtable has only tombstones. Any change of its page ends that.
 */
public final class TombstoneRanges {
  private static final int MAX_SHADOWED_RANGES = 16_384;

  private final PageWatches watches;
  private final RangeSet shadowed = new RangeSet();
  private final RangeSet deadLeaves = new RangeSet();
  private boolean closed;

  TombstoneRanges(PageWatches watches) {
    this.watches = watches;
  }

  /** The first shadowed part of the range, or null. */
  KeyBounds firstShadowed(ScanRange scan) {
    return shadowed.firstIn(scan);
  }

  void addShadowed(KeyBounds range) {
    if (shadowed.size() >= MAX_SHADOWED_RANGES) {
      shadowed.clear();
    }
    shadowed.add(range);
  }

  /** The range without the dead leaves at its start. */
  ScanRange skipDeadLeaves(ScanRange scan) {
    KeyBounds dead = deadLeaves.firstIn(scan);
    return dead != null && scan.before(dead).empty() ? scan.after(dead) : scan;
  }

  /** The caller has latched the leaf. */
  synchronized void addDeadLeaf(PageRef leaf, KeyBounds fences) {
    if (!closed && watches.add(leaf, this, () -> leafChanged(fences))) {
      deadLeaves.add(fences);
    }
  }

  private synchronized void leafChanged(KeyBounds fences) {
    deadLeaves.remove(fences);
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** Stops watching pages. Scans in progress stay correct. */
  public synchronized void close() {
    closed = true;
    deadLeaves.clear();
    watches.cancel(this);
  }
}
