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

  /** A lock, and the array that holds its consecutive chains. */
  private static final class Stripe {
    AtomicReferenceArray<Frame> heads;
  }

  private final Stripe[] stripes = new Stripe[LOCKS];

  /** For lock-free lookups. The stripes leave it one by one while the table grows. */
  private volatile AtomicReferenceArray<Frame> heads = new AtomicReferenceArray<>(LOCKS);

  /** For each tablespace, a page number above all that have been inserted. */
  private final Map<Integer, Long> spaceEnds = new ConcurrentHashMap<>();

  PageTable() {
    for (int i = 0; i < LOCKS; i++) {
      stripes[i] = new Stripe();
      stripes[i].heads = heads;
    }
  }

  /** Provides chains for that many frames. One thread at a time. */
  void growFor(int frames) {
    int size = Integer.highestOneBit(frames) * 2;
    if (size <= heads.length()) {
      return;
    }
    AtomicReferenceArray<Frame> larger = new AtomicReferenceArray<>(size);
    int chains = heads.length() / LOCKS;
    for (int i = 0; i < LOCKS; i++) {
      Stripe stripe = stripes[i];
      synchronized (stripe) {
        for (int chain = i * chains; chain < (i + 1) * chains; chain++) {
          for (Frame frame = heads.get(chain), next; frame != null; frame = next) {
            next = frame.hashNext;
            frame.hashNext = larger.getAndSet(hash(frame.pageId, size), frame);
          }
        }
        stripe.heads = larger;
      }
    }
    heads = larger;
  }

  /** Takes the highest bits, so that a page keeps its stripe at every size. */
  private static int hash(long pageId, int size) {
    return (int) ((((pageId * 0x9E3779B97F4A7C15L) >>> 32) * size) >>> 32);
  }

  /**
   * A lock-free lookup. The caller must fix the frame and recheck its page id. Null is not
   * definitive.
   */
  Frame find(long pageId) {
    AtomicReferenceArray<Frame> all = heads;
    Frame frame = all.get(hash(pageId, all.length()));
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
    Stripe stripe = stripes[hash(pageId, LOCKS)];
    synchronized (stripe) {
      int chain = hash(pageId, stripe.heads.length());
      return scan(stripe.heads.get(chain), pageId);
    }
  }

  private static Frame scan(Frame head, long pageId) {
    Frame frame = head;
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
    Stripe stripe = stripes[hash(pageId, LOCKS)];
    synchronized (stripe) {
      int chain = hash(pageId, stripe.heads.length());
      Frame present = scan(stripe.heads.get(chain), pageId);
      if (present != null) {
        return present;
      }
      fresh.pageId = pageId;
      fresh.hashNext = stripe.heads.get(chain);
      fresh.open(1);
      stripe.heads.set(chain, fresh);
      return null;
    }
  }

  void remove(Frame frame, long pageId) {
    Stripe stripe = stripes[hash(pageId, LOCKS)];
    synchronized (stripe) {
      int chain = hash(pageId, stripe.heads.length());
      Frame at = stripe.heads.get(chain);
      if (at == frame) {
        stripe.heads.set(chain, frame.hashNext);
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
