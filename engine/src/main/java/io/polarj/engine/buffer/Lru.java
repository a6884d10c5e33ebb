package io.polarj.engine.buffer;

import java.util.ArrayList;
import java.util.List;

/**
 * An LRU list with midpoint insertion, so that a scan does not evict the working set. A page enters
 * the old sublist, which is the last three eighths. It becomes young if it is used again more than
 * a second after its first use.
 *
 * <p>A hit takes the lock only if the page must move, which is rare: a young page moves only after
 * a quarter of the list has overtaken it.
 */
final class Lru {
  private static final long OLD_NANOS = 1_000_000_000L;

  // Circular lists. A sentinel's successor is the newest page.
  private final Frame young = new Frame(java.lang.foreign.MemorySegment.NULL);
  private final Frame aged = new Frame(java.lang.foreign.MemorySegment.NULL);
  private final int movesBeforeRefresh;
  private int youngCount;
  private int oldCount;
  private volatile long ticks;

  Lru(int frames) {
    movesBeforeRefresh = Math.max(1, frames / 4);
    young.lruNext = young;
    young.lruPrevious = young;
    aged.lruNext = aged;
    aged.lruPrevious = aged;
  }

  void touch(Frame frame) {
    if (frame.old) {
      if (frame.unused) {
        frame.firstUseNanos = System.nanoTime();
        frame.unused = false;
      } else if (System.nanoTime() - frame.firstUseNanos > OLD_NANOS) {
        makeYoung(frame);
      }
    } else if (ticks - frame.tick > movesBeforeRefresh) {
      makeYoung(frame);
    }
  }

  private synchronized void makeYoung(Frame frame) {
    if (!frame.inLru) {
      return;
    }
    unlink(frame);
    link(frame, young, false);
    while (youngCount > (youngCount + oldCount) * 5 / 8 + 1) {
      Frame last = young.lruPrevious;
      unlink(last);
      link(last, aged, true);
      last.firstUseNanos = System.nanoTime() - OLD_NANOS;
    }
  }

  /** Adds a page that was just loaded. {@code used} is false for read-ahead. */
  synchronized void add(Frame frame, boolean used) {
    frame.unused = !used;
    frame.firstUseNanos = System.nanoTime();
    link(frame, aged, true);
  }

  synchronized void remove(Frame frame) {
    if (frame.inLru) {
      unlink(frame);
    }
  }

  /** The frames, from the most to the least recently used. */
  synchronized List<Frame> newestFirst() {
    List<Frame> frames = new ArrayList<>(youngCount + oldCount);
    for (Frame list : List.of(young, aged)) {
      for (Frame at = list.lruNext; at != list; at = at.lruNext) {
        frames.add(at);
      }
    }
    return frames;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Updated under the lock.
  private void link(Frame frame, Frame list, boolean old) {
    frame.lruNext = list.lruNext;
    frame.lruPrevious = list;
    list.lruNext.lruPrevious = frame;
    list.lruNext = frame;
    frame.old = old;
    frame.inLru = true;
    frame.tick = ++ticks;
    if (old) {
      oldCount++;
    } else {
      youngCount++;
    }
  }

  private void unlink(Frame frame) {
    frame.lruPrevious.lruNext = frame.lruNext;
    frame.lruNext.lruPrevious = frame.lruPrevious;
    frame.lruNext = null;
    frame.lruPrevious = null;
    frame.inLru = false;
    if (frame.old) {
      oldCount--;
    } else {
      youngCount--;
    }
  }

  /**
   * Removes and returns the least recently used page that is clean and unfixed, or returns null.
   * Adds up to {@code maxDirty} of the dirty pages that it passes to {@code dirty}.
   */
  synchronized Frame takeVictim(int maxSteps, List<Frame> dirty, int maxDirty) {
    int steps = 0;
    for (Frame list = aged; ; list = young) {
      for (Frame at = list.lruPrevious; at != list && steps < maxSteps; at = at.lruPrevious) {
        steps++;
        if (at.dirty()) {
          if (dirty.size() < maxDirty && !at.isFixed()) {
            dirty.add(at);
          }
        } else if (at.tryTake()) {
          if (!at.dirty()) {
            unlink(at);
            return at;
          }
          at.open(0);
        }
      }
      if (list == young) {
        return null;
      }
    }
  }
}
