package io.polarj.engine.mtr;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Invalidates what readers have derived from pages. A watch fires once, at the next change of its
 * page, whether or not the page is cached. That is before the page's latch is released on the
 * primary, and before the applied LSN passes the change on a replica. Thread-safe.
 */
public final class PageWatches {
  private record Watch(Object owner, Runnable invalidation) {}

  private final Map<Long, Watch> byPage = new ConcurrentHashMap<>();

  /**
   * The caller has latched the page. An earlier watch of that page fires now. {@code invalidation}
   * must not latch pages. Returns false if a replica's page has changed since it was latched.
   */
  public boolean add(PageRef page, Object owner, Runnable invalidation) {
    Watch watch = new Watch(owner, invalidation);
    fire(byPage.put(page.pageId(), watch));
    if (page instanceof FixedPage fixed && fixed.mayBeOutdated()) {
      byPage.remove(page.pageId(), watch);
      return false;
    }
    return true;
  }

  /** Removes the owner's watches without firing them. */
  public void cancel(Object owner) {
    byPage.values().removeIf(watch -> watch.owner == owner);
  }

  public void changed(long pageId) {
    fire(byPage.remove(pageId));
  }

  private static void fire(Watch watch) {
    if (watch != null) {
      watch.invalidation.run();
    }
  }
}
