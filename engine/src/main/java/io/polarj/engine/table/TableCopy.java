package io.polarj.engine.table;

import io.polarj.engine.btree.BTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Fills a new table, which nobody knows yet, with the converted rows of another, while nobody may
 * change those. Rows are written in runs, sorted by their new key; a run above all keys before it
 * is loaded page by page. Rows and index entries have transaction id 0, which everybody sees. One
 * thread, one use.
 */
public final class TableCopy {
  private static final int RUN_BYTES = 16 << 20;
  private static final int FILL_PERCENT = 90;

  private final TableData from;
  private final TableData to;
  private final UnaryOperator<Object[]> conversion;

  private final List<Map.Entry<byte[], byte[]>> run = new ArrayList<>();
  private byte[] highest;
  private long runBytes;

  public TableCopy(TableData from, TableData to, UnaryOperator<Object[]> conversion) {
    this.from = from;
    this.to = to;
    this.conversion = conversion;
  }

  /** Throws {@code DuplicateKey} when the new table's keys are to be unique and are not. */
  public void run() {
    new TableContents(from).forEachRow(row -> add(conversion.apply(row)));
    write();
    for (IndexTree index : to.secondaries()) {
      new IndexBuild(to, to.def(), index.def(), index.tree()).run();
    }
  }

  private void add(Object[] row) {
    to.counters().rows.increment();
    long rowId = to.hiddenKey() ? to.nextRowId() : 0;
    byte[] key = to.clustered().codec().encode(row, rowId);
    byte[] version = Version.stamp(to.rows().encode(row, Version.HEADER), 0, 0, 0);
    run.add(Map.entry(key, version));
    runBytes += key.length + version.length;
    if (runBytes >= RUN_BYTES) {
      write();
    }
  }

  private void write() {
    run.sort((a, b) -> Arrays.compareUnsigned(a.getKey(), b.getKey()));
    for (int i = 1; i < run.size(); i++) {
      if (Arrays.equals(run.get(i - 1).getKey(), run.get(i).getKey())) {
        throw duplicate(run.get(i).getValue());
      }
    }
    if (run.isEmpty()) {
      return;
    }
    BTree tree = to.clustered().tree();
    if (highest == null || Arrays.compareUnsigned(run.get(0).getKey(), highest) > 0) {
      tree.bulkAppend(run.iterator(), FILL_PERCENT);
    } else {
      for (Map.Entry<byte[], byte[]> row : run) {
        if (tree.get(row.getKey()) != null) {
          throw duplicate(row.getValue());
        }
        tree.put(row.getKey(), row.getValue());
      }
    }
    byte[] last = run.getLast().getKey();
    highest = highest == null || Arrays.compareUnsigned(last, highest) > 0 ? last : highest;
    run.clear();
    runBytes = 0;
  }

  private RuntimeException duplicate(byte[] version) {
    return to.clustered().codec().duplicate(to.rows().decode(version, Version.HEADER));
  }
}
