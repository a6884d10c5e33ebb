package io.polarj.engine.alter;

import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.table.IndexTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Fills one tree that no other thread uses, and detects duplicate keys. Ascending records are
 * loaded bottom-up: each leaf is assembled in memory and written once. Not thread-safe.
 */
final class TreeLoader {
  private static final int FILL_PERCENT = 90;
  private static final int BATCH_BYTES = 1 << 20;

  private final IndexTree index;
  private final boolean uniqueSecondary;
  private final List<Map.Entry<byte[], byte[]>> batch = new ArrayList<>();
  private long batchBytes;
  private byte[] highest;

  TreeLoader(IndexTree index) {
    this.index = index;
    uniqueSecondary = index.def().unique() && !index.def().primary();
  }

  /**
   * Adds a record at the end of a tree that only this method has filled. Returns false, and adds
   * nothing, if the key is out of order or a duplicate.
   */
  boolean append(byte[] key, byte[] value) {
    if (highest != null && (Arrays.compareUnsigned(key, highest) <= 0 || collide(key, highest))) {
      return false;
    }
    highest = key;
    batch.add(Map.entry(key, value));
    batchBytes += key.length + value.length;
    if (batchBytes >= BATCH_BYTES) {
      flush();
    }
    return true;
  }

  private boolean collide(byte[] key, byte[] other) {
    return mustBeUnique(key) && Arrays.mismatch(key, other) >= index.codec().ownLength(key);
  }

  private boolean mustBeUnique(byte[] key) {
    return uniqueSecondary && !index.codec().hasNull(key);
  }

  /** Writes the appended records. */
  void flush() {
    if (!batch.isEmpty()) {
      index.tree().bulkAppend(batch.iterator(), FILL_PERCENT);
      batch.clear();
      batchBytes = 0;
    }
  }

  /** Adds a record anywhere. Returns false, and adds nothing, if the key is a duplicate. */
  boolean insert(byte[] key, byte[] value) {
    flush();
    if (mustBeUnique(key)) {
      byte[] columns = Arrays.copyOf(key, index.codec().ownLength(key));
      TreeCursor same = index.tree().scan(KeyBounds.prefix(columns), false);
      if (same.next()) {
        return false;
      }
    }
    return index.tree().insert(key, value);
  }

  void remove(byte[] key) {
    if (!index.tree().remove(key)) {
      throw new IllegalStateException(
          "index " + index.def().name() + " lacks the key " + index.describeKey(key));
    }
  }
}
