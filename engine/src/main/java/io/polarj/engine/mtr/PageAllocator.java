package io.polarj.engine.mtr;

import java.util.List;

/** Allocates and frees the pages of a tablespace. */
public interface PageAllocator {
  /**
   * Returns the id of an unused page, which a separate mini-transaction has detached. Throws {@code
   * NoSpace}.
   */
  long allocate(int spaceId);

  /** Latches the headers that {@link #apply} changes, and changes nothing. */
  void latchHeaders(Mtr mtr, List<PageMove> moves);

  /** Adds the moves to a mini-transaction that commits next, and holds each freed page. */
  void apply(Mtr mtr, List<PageMove> moves);
}
