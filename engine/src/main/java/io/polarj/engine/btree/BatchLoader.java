package io.polarj.engine.btree;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Loads a {@link BTree} through {@link BTree#bulkAppend}, in batches. Not thread-safe. */
final class BatchLoader implements IndexLoader {
  private static final int FILL_PERCENT = 90;
  private static final int BATCH_BYTES = 1 << 20;

  private final BTree tree;
  private final List<Map.Entry<byte[], byte[]>> batch = new ArrayList<>();
  private long batchBytes;

  BatchLoader(BTree tree) {
    this.tree = tree;
  }

  @Override
  public void append(byte[] key, byte[] value) {
    batch.add(Map.entry(key, value));
    batchBytes += key.length + value.length;
    if (batchBytes >= BATCH_BYTES) {
      flush();
    }
  }

  @Override
  public void flush() {
    if (!batch.isEmpty()) {
      tree.bulkAppend(batch.iterator(), FILL_PERCENT);
      batch.clear();
      batchBytes = 0;
    }
  }
}
