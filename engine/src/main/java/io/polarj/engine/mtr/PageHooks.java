package io.polarj.engine.mtr;

import io.polarj.engine.buffer.Frame;
import java.util.function.Consumer;

/**
 * Runs for every page that a mini-transaction of one kernel latches, before its caller sees the
 * page. Both hooks are absent most of the time. Thread-safe.
 */
public final class PageHooks {
  private final PageWatches watches = new PageWatches();
  private volatile Consumer<PageRef> beforeChange;
  private volatile DeferredChanges.Source deferred;

  public PageWatches watches() {
    return watches;
  }

  /** The observer sees each page that is latched exclusively. Null removes it. */
  public void beforeChange(Consumer<PageRef> observer) {
    beforeChange = observer;
  }

  /** Null removes the source. */
  public void deferredChanges(DeferredChanges.Source source) {
    deferred = source;
  }

  /** Reads a frame that the caller owns without a mini-transaction. No hook runs. */
  public static PageRef view(Frame frame) {
    return FixedPage.borrowed(frame, frame.pageId(), Latch.SHARED);
  }

  boolean defersChanges() {
    return deferred != null;
  }

  /** Returns the page's deferred changes, or null. */
  DeferredChanges latched(PageRef page) {
    Consumer<PageRef> observer = beforeChange;
    if (observer != null && page.latch() == Latch.EXCLUSIVE) {
      observer.accept(page);
    }
    DeferredChanges.Source source = deferred;
    return source == null ? null : source.of(page);
  }
}
