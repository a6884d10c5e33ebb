package io.polarj.engine.btree;

/** One change in a batch: see {@link IndexStore#modifyAll}. */
public interface KeyChange extends Modifier {
  byte[] key();

  /** Whether {@link #apply} ignores the stored value, so that a store need not read it. */
  default boolean isBlind() {
    return false;
  }

  /** Null unless the change replaces a value with one of the same length. */
  default Overwrite overwrite() {
    return null;
  }

  /** Called after {@link #apply}. If true, the batch ends without the changes after this one. */
  default boolean endsBatch() {
    return false;
  }
}
