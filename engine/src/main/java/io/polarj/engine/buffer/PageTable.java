package io.polarj.engine.buffer;

import io.polarj.engine.page.PageId;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A hash table from page id to frame. A lock-free lookup can miss a page while its chain changes,
 * so the caller confirms a miss under the chain's lock before acting on it.
 */
final class PageTable {
  private static final int LOCKS = 64;
  private static final int MAX_STEPS = 64;

  private final AtomicReferenceArray<Frame> heads;
  private final Object[] locks = new Object[LOCKS];
  private final int shift;

  /** For each tablespace, a page number above all that have been inserted. */
  private final Map<Integer, Long> spaceEnds = new ConcurrentHashMap<>();

  PageTable(int frames) {
    int size = Math.max(LOCKS, Integer.highestOneBit(Math.max(1, frames)) * 2);
    heads = new AtomicReferenceArray<>(size);
    shift = Long.SIZE - Integer.numberOfTrailingZeros(size);
    for (int i = 0; i < LOCKS; i++) {
      locks[i] = new Object();
    }
  }

  private int chain(long pageId) {
    long h = pageId * 0x9E3779B97F4A7C15L;
    return (int) (h >>> shift);
  }

  /**
   * A lock-free lookup. The caller must fix the frame and recheck its page id. Null is not
   * definitive.
   */
  Frame find(long pageId) {
    Frame frame = heads.get(chain(pageId));
    for (int steps = 0; frame != null && steps < MAX_STEPS; steps++) {
      if (frame.pageId == pageId) {
        return frame;
      }
      frame = frame.hashNext;
    }
    return null;
  }

  /** Returns the page's frame, or null if it is definitely not cached. */
  Frame findLocked(long pageId) {
    int chain = chain(pageId);
    synchronized (locks[chain % LOCKS]) {
      return scan(chain, pageId);
    }
  }

  private Frame scan(int chain, long pageId) {
    Frame frame = heads.get(chain);
    while (frame != null && frame.pageId != pageId) {
      frame = frame.hashNext;
    }
    return frame;
  }

  /** Assigns the frame to the page with a fix count of 1, or returns the page's existing frame. */
  Frame insert(long pageId, Frame fresh) {
    long end = Integer.toUnsignedLong(PageId.pageNo(pageId)) + 1;
    if (end > spaceEnds.getOrDefault(PageId.space(pageId), 0L)) {
      spaceEnds.merge(PageId.space(pageId), end, Math::max);
    }
    int chain = chain(pageId);
    synchronized (locks[chain % LOCKS]) {
      Frame present = scan(chain, pageId);
      if (present != null) {
        return present;
      }
      fresh.pageId = pageId;
      fresh.hashNext = heads.get(chain);
      fresh.open(1);
      heads.set(chain, fresh);
      return null;
    }
  }

  void remove(Frame frame, long pageId) {
    int chain = chain(pageId);
    synchronized (locks[chain % LOCKS]) {
      Frame at = heads.get(chain);
      if (at == frame) {
        heads.set(chain, frame.hashNext);
        return;
      }
      while (at.hashNext != frame) {
        at = at.hashNext;
      }
      at.hashNext = frame.hashNext;
    }
  }

  /**
   * Returns a page number above all cached pages of a dropped tablespace. The caller removes them.
   */
  long forgetSpace(int spaceId) {
    return Objects.requireNonNullElse(spaceEnds.remove(spaceId), 0L);
  }
}
