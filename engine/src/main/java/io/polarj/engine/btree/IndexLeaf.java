package io.polarj.engine.btree;

/**
 * A latched range of keys of an {@link IndexStore}, whose records are numbered by slots. They are
 * stable until it is closed. The holder must not wait for a lock or use any store before closing
 * it. Not thread-safe.
 */
public interface IndexLeaf extends AutoCloseable {
  /** A way back to a leaf without a search. */
  @FunctionalInterface
  interface Bookmark {
    /** Returns null if the leaf's slots or fence keys may have changed. */
    IndexLeaf latchIfUnchanged();
  }

  Bookmark bookmark();

  /** Identifies the leaf in the row lock table. */
  long pageId();

  int count();

  /** The slot of the key, or {@code -(insertion slot) - 1}. */
  int find(byte[] key);

  /** The first slot whose key is at least {@code key}, or the count. */
  int lowerBound(byte[] key);

  byte[] key(int slot);

  byte[] value(int slot);

  /** The value, which may be cut as by {@link IndexStore#getPrefix}. */
  default byte[] valuePrefix(int slot, int bytes) {
    return value(slot);
  }

  /** The fence key at which this leaf begins; null for the first leaf. */
  byte[] lowFence();

  /** The fence key at which the next leaf begins; null for the last leaf. */
  byte[] highFence();

  @Override
  void close();
}
