package io.polarj.engine.btree;

/** One change in a batch: see {@link BTree#modifyAll}. */
public interface KeyChange extends Modifier {
  byte[] key();

  /** Called after {@link #apply}. If true, the batch ends without the changes after this one. */
  default boolean endsBatch() {
    return false;
  }
}
