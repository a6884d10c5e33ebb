package io.polarj.engine.buffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * An LRU list with midpoint insertion, so that a scan does not evict the working set. A page enters
 * the old sublist, which is the last three eighths. It becomes young if it is used again more than
 * a second after its first use. The <i>cold</i> end of the old sublist has been handed to the
 * {@link EvictionCleaner}.
 *
 * <p>A hit takes the lock only if the page must move, which is rare: a young page moves only after
 * a quarter of the list has overtaken it.
 */
final class Lru {
  /** How far from the end of the list eviction looks for a clean page before it waits. */
  static final int QUICK_SCAN = 128;

  /** Bounds how long {@link #cool} and {@link #forEachNewestFirst} hold the lock. */
  private static final int MAX_MOVES = 1024;

  private static final long OLD_NANOS = 1_000_000_000L;

  // Circular lists. A sentinel's successor is the newest page.
  private final Frame young = new Frame(java.lang.foreign.MemorySegment.NULL);
  private final Frame aged = new Frame(java.lang.foreign.MemorySegment.NULL);
  private final Frame cold = new Frame(java.lang.foreign.MemorySegment.NULL);
  private volatile int movesBeforeRefresh;
  private int youngCount;
  private int oldCount;
  private volatile int coldCount;
  private volatile long ticks;
  private final Object walking = new Object();

  /** The next frame or sentinel of the walk in progress. A frame that is unlinked passes it on. */
  private Frame walkNext;

  Lru(int frames) {
    resize(frames);
    for (Frame list : List.of(young, aged, cold)) {
      list.lruNext = list;
      list.lruPrevious = list;
    }
  }

  void resize(int frames) {
    movesBeforeRefresh = Math.max(1, frames / 4);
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
    link(frame, young);
    while (youngCount > (youngCount + oldCount) * 5 / 8 + 1) {
      Frame last = young.lruPrevious;
      unlink(last);
      link(last, aged);
      last.firstUseNanos = System.nanoTime() - OLD_NANOS;
    }
  }

  /** Adds a page that was just loaded. {@code used} is false for read-ahead. */
  synchronized void add(Frame frame, boolean used) {
    frame.unused = !used;
    frame.firstUseNanos = System.nanoTime();
    link(frame, aged);
  }

  /** Makes the page one of the next victims, unless it is used again. */
  synchronized void makeCold(Frame frame) {
    if (frame.inLru) {
      unlink(frame);
      link(frame, cold);
    }
  }

  synchronized void remove(Frame frame) {
    if (frame.inLru) {
      unlink(frame);
    }
  }

  /**
   * Visits the frames from the most to the least recently used, until the action returns false. The
   * action runs without the lock, so a frame that moves meanwhile may be missed or visited again.
   */
  void forEachNewestFirst(Predicate<Frame> action) {
    synchronized (walking) {
      for (Frame list : List.of(young, aged, cold)) {
        beginWalk(list);
        for (List<Frame> slice = nextSlice(list); !slice.isEmpty(); slice = nextSlice(list)) {
          if (!slice.stream().allMatch(action)) {
            return;
          }
        }
      }
    }
  }

  private synchronized void beginWalk(Frame list) {
    walkNext = list.lruNext;
  }

  private synchronized List<Frame> nextSlice(Frame list) {
    List<Frame> slice = new ArrayList<>(MAX_MOVES);
    for (; walkNext != list && slice.size() < MAX_MOVES; walkNext = walkNext.lruNext) {
      slice.add(walkNext);
    }
    return slice;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Updated under the lock.
  private void link(Frame frame, Frame list) {
    frame.lruNext = list.lruNext;
    frame.lruPrevious = list;
    list.lruNext.lruPrevious = frame;
    list.lruNext = frame;
    frame.old = list != young;
    frame.cold = list == cold;
    frame.inLru = true;
    if (frame.old) {
      oldCount++;
      coldCount += frame.cold ? 1 : 0;
    } else {
      frame.tick = ++ticks;
      youngCount++;
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Updated under the lock.
  private void unlink(Frame frame) {
    if (frame == walkNext) {
      walkNext = frame.lruNext;
    }
    frame.lruPrevious.lruNext = frame.lruNext;
    frame.lruNext.lruPrevious = frame.lruPrevious;
    frame.lruNext = null;
    frame.lruPrevious = null;
    frame.inLru = false;
    if (frame.old) {
      oldCount--;
      coldCount -= frame.cold ? 1 : 0;
    } else {
      youngCount--;
    }
  }

  int coldCount() {
    return coldCount;
  }

  /** The next more recently used frame, or null. The sentinel {@link #cold} precedes all frames. */
  private Frame warmer(Frame frame) {
    Frame next = frame.lruPrevious;
    next = next == cold ? aged.lruPrevious : next;
    next = next == aged ? young.lruPrevious : next;
    return next == young ? null : next;
  }

  /**
   * Makes up to {@code count} more old pages cold. Returns up to {@code maxDirty} cold pages that
   * need cleaning, beginning with any that are dirty again on reaching the end of the list.
   */
  synchronized List<Frame> cool(int count, int maxDirty) {
    List<Frame> dirty = coldestDirty(maxDirty, Math.min(coldCount, QUICK_SCAN));
    int moves = Math.min(Math.min(count, MAX_MOVES), oldCount - coldCount);
    for (int i = 0; i < moves && dirty.size() < maxDirty; i++) {
      Frame frame = aged.lruPrevious;
      unlink(frame);
      link(frame, cold);
      if (needsCleaning(frame)) {
        dirty.add(frame);
      }
    }
    return dirty;
  }

  /** The least recently used pages that are dirty and unfixed. */
  synchronized List<Frame> coldestDirty(int max) {
    return coldestDirty(max, Integer.MAX_VALUE);
  }

  private List<Frame> coldestDirty(int max, int maxSteps) {
    List<Frame> dirty = new ArrayList<>();
    Frame at = warmer(cold);
    for (int step = 0;
        at != null && step < maxSteps && dirty.size() < max;
        step++, at = warmer(at)) {
      if (needsCleaning(at)) {
        dirty.add(at);
      }
    }
    return dirty;
  }

  private static boolean needsCleaning(Frame frame) {
    return frame.dirty() && !frame.isFixed();
  }

  /**
   * Removes and returns the least recently used page that is clean and unfixed, or returns null.
   */
  synchronized Frame takeVictim(int maxSteps) {
    Frame at = warmer(cold);
    for (int step = 0; at != null && step < maxSteps; step++, at = warmer(at)) {
      if (!at.dirty() && at.tryTake()) {
        if (!at.dirty()) {
          unlink(at);
          return at;
        }
        at.open(0);
      }
    }
    return null;
  }
}
