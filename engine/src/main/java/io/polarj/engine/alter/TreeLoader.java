package io.polarj.engine.alter;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexLoader;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.table.IndexTree;
import java.util.Arrays;

/**
 * Fills one tree that no other thread uses, and detects duplicate keys. Ascending records are
 * written once, into complete leaves or into the last level of an LSM tree. Not thread-safe.
 */
final class TreeLoader {

  private final IndexTree index;
  private final boolean uniqueSecondary;
  private final IndexLoader loader;
  private byte[] highest;

  TreeLoader(IndexTree index) {
    this.index = index;
    loader = index.tree().loader();
    uniqueSecondary = index.def().unique() && !index.def().primary();
  }

  /**
   * Adds a record at the end of the tree. Returns false, and adds nothing, if the key is out of
   * order or a duplicate.
   */
  boolean append(byte[] key, byte[] value) {
    if (highest != null && (Arrays.compareUnsigned(key, highest) <= 0 || collide(key, highest))) {
      return false;
    }
    highest = key;
    loader.append(key, value);
    return true;
  }

  private boolean collide(byte[] key, byte[] other) {
    return mustBeUnique(key) && Arrays.mismatch(key, other) >= index.codec().ownLength(key);
  }

  private boolean mustBeUnique(byte[] key) {
    return uniqueSecondary && !index.codec().hasNull(key);
  }

  /** Continues after changes that were not appends. Returns the highest key, or null. */
  byte[] continueAtEnd() {
    flush();
    IndexCursor end = index.tree().scan(KeyBounds.ALL, true);
    highest = end.next() ? end.key() : null;
    return highest;
  }

  boolean contains(byte[] key) {
    return index.tree().get(key) != null;
  }

  /** Writes the appended records. */
  void flush() {
    loader.flush();
  }

  /** Adds a record anywhere. Returns false, and adds nothing, if the key is a duplicate. */
  boolean insert(byte[] key, byte[] value) {
    flush();
    if (mustBeUnique(key)) {
      byte[] columns = Arrays.copyOf(key, index.codec().ownLength(key));
      IndexCursor same = index.tree().scan(KeyBounds.prefix(columns), false);
      if (same.next()) {
        return false;
      }
    }
    return index.tree().insert(key, value);
  }
}
