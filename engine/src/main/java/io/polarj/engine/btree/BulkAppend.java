package io.polarj.engine.btree;

import io.polarj.engine.btree.TreeSearch.Step;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Appends sorted records one leaf at a time. Each leaf and its separators are one mini-transaction
 * under the exclusive tree latch. No other thread may add keys above those of the tree meanwhile.
 * Used once, by one thread.
 */
final class BulkAppend {
  private static final byte[] HIGHEST = highest();

  private final TreeContext tree;
  private final TreeSearch search;
  private final OverflowChain chains;
  private final int maxLeafBytes;

  /** The references in the leaf that is written next. */
  private final List<byte[]> detachedChains = new ArrayList<>();

  private byte[] lastWritten;
  private byte[] last;

  BulkAppend(TreeContext tree, TreeSearch search, int fillPercent) {
    if (fillPercent < 50 || fillPercent > 100) {
      throw new IllegalArgumentException(
          "fillPercent is " + fillPercent + "; it must be 50 to 100");
    }
    this.tree = tree;
    this.search = search;
    this.chains = new OverflowChain(tree);
    this.maxLeafBytes = NodeLayout.CAPACITY * fillPercent / 100;
  }

  private static byte[] highest() {
    byte[] key = new byte[NodeLayout.MAX_KEY + 1];
    Arrays.fill(key, (byte) 0xff);
    return key;
  }

  long run(Iterator<Map.Entry<byte[], byte[]>> sorted) {
    TreeCursor end = new TreeCursor(tree, search, null, null, true, IndexStore.WHOLE);
    last = end.next() ? end.key() : null;
    lastWritten = last;
    long records = 0;
    NodeImage image = new NodeImage();
    byte[] first = null;
    while (sorted.hasNext()) {
      Map.Entry<byte[], byte[]> entry = sorted.next();
      byte[] key = entry.getKey();
      BTree.checkKey(key);
      if (last != null && Arrays.compareUnsigned(last, key) >= 0) {
        throw new IllegalArgumentException("record " + records + " is not above the one before it");
      }
      boolean isLong = entry.getValue().length > NodeLayout.MAX_INLINE;
      byte[] value = isLong ? longValue(entry.getValue()) : entry.getValue();
      int bytes = NodeLayout.recordBytes(key.length, value.length) + NodeLayout.SLOT_BYTES;
      if (image.count() > 0
          && (image.used() + bytes > maxLeafBytes || !image.fits(key.length, value.length))) {
        write(image, first);
        image = new NodeImage();
      }
      if (image.count() == 0) {
        first = key;
      }
      image.append(key, value, isLong);
      if (isLong) {
        detachedChains.add(value);
      }
      last = key;
      records++;
    }
    if (image.count() > 0) {
      write(image, first);
    }
    return records;
  }

  private byte[] longValue(byte[] value) {
    BTree.checkValue(value);
    return chains.write(value);
  }

  private void write(NodeImage image, byte[] first) {
    tree.mtrs().awaitSpaceToContinue();
    Mtr mtr = tree.mtrs().begin();
    long stamp = tree.latch().writeLock();
    try {
      try {
        List<Step> path = search.path(mtr, HIGHEST);
        PageRef leaf = path.get(path.size() - 1).page();
        if (NodeLayout.count(leaf) == 0) {
          image.writeTo(mtr, leaf, 0);
        } else {
          byte[] separator = Arrays.copyOf(first, Arrays.mismatch(lastWritten, first) + 1);
          new TreeSplit(tree).append(mtr, path, image, separator);
        }
        detachedChains.forEach(reference -> chains.attach(mtr, reference));
        detachedChains.clear();
        mtr.commit();
      } catch (EngineException.NoSpace e) {
        // The tree is unchanged, and the allocated pages have been freed.
        mtr.commit();
        throw e;
      } finally {
        mtr.close();
      }
    } finally {
      tree.latch().unlockWrite(stamp);
    }
    lastWritten = last;
  }
}
