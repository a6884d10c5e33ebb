package io.polarj.engine.api;

/** Warms a node's buffer pool after a restart. The defaults suit an engine that has none. */
public interface PageCache {
  default HotPages hotPages() {
    return HotPages.NONE;
  }

  /**
   * Starts loading the pages into free frames, in the background. They are only a hint: it skips
   * those of dropped tables, and all if the database has been restored to before their LSN.
   */
  default void preload(HotPages pages) {}
}
