package io.polarj.engine.api;

/**
 * The index pages in a node's buffer pool, the most recently used first.
 *
 * @param lsn a durable LSN at which all of them existed
 */
public record HotPages(long lsn, long[] pageIds) {
  public static final HotPages NONE = new HotPages(0, new long[0]);
}
