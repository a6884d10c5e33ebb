package io.polarj.engine.space;

import io.polarj.engine.page.PageId;
import java.util.BitSet;

/**
 * The free pages of a tablespace that is shrinking. They are on no list in storage, so a crash
 * leaks them until they are reclaimed. The lowest is allocated first. Pages are offered and polled
 * under the latch of the tablespace's header, so a reuse follows the release in the log.
 * Thread-safe.
 */
final class WithheldPages {
  private static final int NO_SPACE = 0;

  private final BitSet pages = new BitSet();
  private volatile int spaceId = NO_SPACE;

  /** From now on the freed pages of that tablespace are withheld. */
  void begin(int shrinkingSpaceId) {
    spaceId = shrinkingSpaceId;
  }

  boolean active() {
    return spaceId != NO_SPACE;
  }

  /** Returns the page numbers, which the caller must put on the free list. */
  synchronized BitSet end() {
    spaceId = NO_SPACE;
    BitSet rest = copy();
    pages.clear();
    return rest;
  }

  /** Returns false if the page's tablespace is not shrinking. */
  boolean offer(long pageId) {
    if (PageId.space(pageId) != spaceId) {
      return false;
    }
    synchronized (this) {
      boolean accepted = PageId.space(pageId) == spaceId;
      if (accepted) {
        pages.set(PageId.pageNo(pageId));
      }
      return accepted;
    }
  }

  /** Removes the tablespace's lowest page and returns its id, or {@link PageId#NONE}. */
  long poll(int wantedSpaceId) {
    if (wantedSpaceId != spaceId) {
      return PageId.NONE;
    }
    synchronized (this) {
      int lowest = pages.nextSetBit(0);
      if (lowest < 0) {
        return PageId.NONE;
      }
      pages.clear(lowest);
      return PageId.of(wantedSpaceId, lowest);
    }
  }

  /**
   * Removes the run of pages that ends at the high-water mark, and returns the new mark. Keeps a
   * run of fewer than {@code minPages}, unless fewer than that remain without it.
   */
  synchronized int cutTail(int highWater, int minPages) {
    int lowered = pages.previousClearBit(highWater - 1) + 1;
    int run = highWater - lowered;
    if (run < minPages && pages.cardinality() - run >= minPages) {
      return highWater;
    }
    pages.clear(lowered, highWater);
    return lowered;
  }

  synchronized int size() {
    return pages.cardinality();
  }

  synchronized BitSet copy() {
    return (BitSet) pages.clone();
  }
}
