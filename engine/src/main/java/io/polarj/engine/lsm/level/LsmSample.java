package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.TreeSample;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Block;
import io.polarj.engine.lsm.block.ExtentIndex;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.page.PageLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Samples an LSM tree for statistics. It divides the key space at evenly spaced records, and reads
 * about one page of records from the start of each part. A small tree is read completely.
 */
public final class LsmSample {
  private LsmSample() {}

  public static List<TreeSample.Leaf> leaves(Shape shape, int count) {
    List<byte[]> starts = new ArrayList<>(starts(shape, count));
    List<TreeSample.Leaf> leaves = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      leaves.add(read(shape, starts.get(i), i + 1 < starts.size() ? starts.get(i + 1) : null));
    }
    return leaves;
  }

  /** Each source contributes in proportion to its number of records. */
  private static Set<byte[]> starts(Shape shape, int count) {
    Set<byte[]> starts = new TreeSet<>(Keys::compare);
    starts.add(Keys.LOWEST);
    double total = shape.runs().stream().mapToLong(SortedRun::records).sum();
    total +=
        shape.memtables().stream()
            .mapToLong(memtable -> memtable.tree().estimate(null, null))
            .sum();
    double step = Math.max(1, total / count);
    for (Memtable memtable : shape.memtables()) {
      memtable.tree().sample((int) Math.ceil(memtable.tree().estimate(null, null) / step)).stream()
          .filter(leaf -> !leaf.entries().isEmpty())
          .forEach(leaf -> starts.add(leaf.entries().getFirst().key()));
    }
    for (SortedRun run : shape.runs()) {
      double next = step;
      for (Extent extent : run.extents()) {
        for (; next < extent.info().records(); next += step) {
          starts.add(blockStart(extent, (int) next));
        }
        next -= extent.info().records();
      }
    }
    return starts;
  }

  private static byte[] blockStart(Extent extent, int record) {
    ExtentIndex index = extent.index();
    int block = 0;
    while (index.recordsBefore(block + 1) <= record) {
      block++;
    }
    return block == 0 ? extent.firstKey() : Keys.successor(index.lastKey(block - 1));
  }

  private static TreeSample.Leaf read(Shape shape, byte[] low, byte[] high) {
    List<TreeSample.Entry> entries = new ArrayList<>();
    long bytes = 0;
    for (IndexCursor cursor = shape.scan(new KeyBounds(low, high), false, IndexStore.WHOLE);
        cursor.next(); ) {
      byte[] value = cursor.value();
      if (Tombstone.is(value)) {
        continue;
      }
      if (bytes >= 2 * Block.MAX_BYTES) {
        double all = shape.estimate(low, high);
        double passed = shape.estimate(low, cursor.key());
        return new TreeSample.Leaf(Math.max(1, all / Math.max(passed, entries.size())), entries);
      }
      int overflowPages = (int) (BTree.overflowBytes(value.length) / PageLayout.PAGE_BYTES);
      entries.add(
          new TreeSample.Entry(cursor.key(), overflowPages > 0 ? null : value, overflowPages));
      bytes += cursor.key().length + value.length;
    }
    return new TreeSample.Leaf(1, entries);
  }
}
