package io.polarj.engine.buffer;

import io.polarj.platform.Invariant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The dirty pages, ordered by oldest modification: the LSN from which redo is needed to recover the
 * page. The head of the list limits the checkpoint. A mini-transaction adds its pages before its
 * group can become durable, so the list contains every unwritten change below the durable LSN.
 */
final class FlushList {
  // A circular list. The sentinel's successor is the oldest page.
  private final Frame sentinel = new Frame(java.lang.foreign.MemorySegment.NULL);
  private int count;

  /** The last page of each LSN that recovery has used, so that it never searches the list. */
  private final TreeMap<Long, Frame> lastRecovered = new TreeMap<>();

  FlushList() {
    sentinel.flushNext = sentinel;
    sentinel.flushPrevious = sentinel;
  }

  /**
   * Records that a group that begins at the LSN changed the exclusively latched page. A page that
   * is already listed needs no monitor: the latch keeps a flush from beginning, and {@link
   * #endFlush} clears {@code flushing} last.
   */
  void dirtied(Frame frame, long startLsn) {
    if (frame.flushing || frame.oldestLsn == 0) {
      list(frame, startLsn);
    }
  }

  private synchronized void list(Frame frame, long startLsn) {
    if (frame.oldestLsn == 0) {
      insert(frame, startLsn);
    } else if (frame.flushing && frame.nextOldestLsn == 0) {
      frame.nextOldestLsn = startLsn;
    }
  }

  /** Adds a page that has just been loaded with changes that precede this primary's redo. */
  synchronized void recovered(Frame frame, long lsn) {
    Map.Entry<Long, Frame> before = lastRecovered.floorEntry(lsn);
    link(frame, lsn, before == null ? sentinel : before.getValue());
    lastRecovered.put(lsn, frame);
  }

  private void insert(Frame frame, long lsn) {
    Frame after = sentinel.flushPrevious;
    while (after != sentinel && after.oldestLsn > lsn) {
      after = after.flushPrevious;
    }
    link(frame, lsn, after);
  }

  private void link(Frame frame, long lsn, Frame after) {
    frame.oldestLsn = lsn;
    frame.flushPrevious = after;
    frame.flushNext = after.flushNext;
    after.flushNext.flushPrevious = frame;
    after.flushNext = frame;
    count++;
  }

  private void unlink(Frame frame) {
    if (!lastRecovered.isEmpty()
        && lastRecovered.remove(frame.oldestLsn, frame)
        && frame.flushPrevious.oldestLsn == frame.oldestLsn) {
      lastRecovered.put(frame.oldestLsn, frame.flushPrevious);
    }
    frame.flushPrevious.flushNext = frame.flushNext;
    frame.flushNext.flushPrevious = frame.flushPrevious;
    frame.flushNext = null;
    frame.flushPrevious = null;
    frame.oldestLsn = 0;
    count--;
  }

  /** Begins to flush a latched page. Returns false if it is clean or already being flushed. */
  synchronized boolean beginFlush(Frame frame) {
    if (frame.oldestLsn == 0 || frame.flushing) {
      return false;
    }
    frame.flushing = true;
    frame.unwrittenSectors |= frame.changedSectors;
    frame.changedSectors = 0;
    frame.nextOldestLsn = 0;
    return true;
  }

  /**
   * Ends a flush. {@code written} is true if the copy is durable, and false if it was abandoned.
   */
  synchronized void endFlush(Frame frame, boolean written) {
    Invariant.check(frame.flushing, "BufferPool", "a flush ended that has not begun");
    if (written) {
      frame.unwrittenSectors = 0;
      long next = frame.nextOldestLsn;
      unlink(frame);
      if (next != 0) {
        insert(frame, next);
      }
    }
    frame.nextOldestLsn = 0;
    frame.flushing = false;
    notifyAll();
  }

  /**
   * Records that a fixed page needs no redo below the LSN. {@code changedSince} is whether it may
   * have later changes, and must be true unless the page is latched. Returns whether it has become
   * clean.
   */
  synchronized boolean advance(Frame frame, long lsn, boolean changedSince) {
    if (frame.oldestLsn == 0 || frame.oldestLsn >= lsn) {
      return false;
    }
    unlink(frame);
    if (changedSince) {
      insert(frame, lsn);
    }
    return !changedSince;
  }

  /** Forgets a page of a dropped tablespace. */
  synchronized void discard(Frame frame) {
    if (frame.oldestLsn != 0 && !frame.flushing) {
      unlink(frame);
    }
  }

  synchronized int count() {
    return count;
  }

  /** The oldest modification, or {@code Long.MAX_VALUE}. */
  synchronized long oldestLsn() {
    return count == 0 ? Long.MAX_VALUE : sentinel.flushNext.oldestLsn;
  }

  /** Fixes and adds the oldest pages that were dirtied below the LSN and are not being flushed. */
  synchronized void collect(List<Frame> into, int max, long belowLsn) {
    for (Frame at = sentinel.flushNext;
        at != sentinel && into.size() < max && at.oldestLsn < belowLsn;
        at = at.flushNext) {
      if (!at.flushing && at.tryFix()) {
        into.add(at);
      }
    }
  }
}
