package io.polarj.engine.table;

/** The current content of the dictionary's tree, which on a replica may be ahead of the catalog. */
@FunctionalInterface
public interface Definitions {
  /** Whether the table exists and has that index. */
  boolean has(long tableId, long indexId);
}
