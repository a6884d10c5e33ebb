package io.polarj.engine.mtr;

/** Changes that belong to a page but are stored elsewhere until they are merged into it. */
public interface DeferredChanges {
  /** Finds the deferred changes of pages. */
  @FunctionalInterface
  interface Source {
    /** Returns null if the latched page has none. It may latch pages that never have any. */
    DeferredChanges of(PageRef page);
  }

  int count();

  /** Changes the page, and no other. It may throw only before its first change. */
  void applyTo(Mtr mtr, PageRef page);
}
