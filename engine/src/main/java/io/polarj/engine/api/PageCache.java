package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;

/** Warms and resizes a node's buffer pool. The defaults suit an engine that has none. */
public interface PageCache {
  default HotPages hotPages() {
    return HotPages.NONE;
  }

  /**
   * Starts loading the pages into free frames, in the background. They are only a hint: it skips
   * those of dropped tables, and all if the database has been restored to before their LSN.
   */
  default void preload(HotPages pages) {}

  /**
   * Resizes the buffer pool and the column cache, and returns whether that is complete. The caller
   * repeats it otherwise, because a pool shrinks gradually. One thread at a time.
   */
  @Internal
  default boolean resizeCaches(long bufferPoolBytes, long columnCacheBytes) {
    throw new EngineException.NotSupported("resizing the caches of this engine");
  }
}
