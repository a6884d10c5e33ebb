package io.polarj.engine.mtr;

/** Allocates and frees the pages of a tablespace, in separate mini-transactions. */
public interface PageAllocator {
  /** Returns the id of an unused page. Throws {@code NoSpace}. */
  long allocate(int spaceId);

  /** Frees a page. The removal of the last reference to it must already be committed. */
  void free(long pageId);
}
