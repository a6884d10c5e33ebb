package io.polarj.engine.btree;

/**
 * Notified when leaf records change position, so that row locks can follow them. Every call is made
 * with the pages latched exclusively. A listener must not block, throw or use the tree.
 */
public interface LeafListener {
  LeafListener NONE = new LeafListener() {};

  /** A record was inserted. The records from {@code slot} on moved up by one. */
  default void inserted(long pageId, int slot) {}

  /** A record was removed. The records after {@code slot} moved down by one. */
  default void removed(long pageId, int slot) {}

  /** The records from {@code slot} on moved to a new right sibling. */
  default void split(long pageId, int slot, long rightPageId) {}

  /** All records of a page were appended to a page that had {@code targetCount} records. */
  default void merged(long pageId, long targetPageId, int targetCount) {}
}
