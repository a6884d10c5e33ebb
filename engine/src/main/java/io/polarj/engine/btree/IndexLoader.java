package io.polarj.engine.btree;

/** Writes sorted records straight into their final place in an {@link IndexStore}. */
public interface IndexLoader {
  /** The key must be above every key of the store, and every key appended so far. */
  void append(byte[] key, byte[] value);

  /** Makes the appended records part of the store. */
  void flush();
}
