package io.polarj.engine.api;

/**
 * The index pages in a node's buffer pool, the most recently used first.
 *
 * @param lsn a durable LSN at which all of them existed
 */
public record HotPages(long lsn, long[] pageIds) {
  public static final HotPages NONE = new HotPages(0, new long[0]);

  /** The pages of 8 GiB, whose list takes 4 MiB. */
  private static final int PAGES_PER_MINUTE = 1 << 19;

  /** The minutes until the list is saved again, so that this costs the same with any pool. */
  @Internal
  public int minutesUntilRefresh() {
    return 1 + pageIds.length / PAGES_PER_MINUTE;
  }
}
