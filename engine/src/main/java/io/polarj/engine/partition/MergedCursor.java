package io.polarj.engine.partition;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.codec.KeyCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntFunction;

/** Reads several leaves in index order, with one row of each read ahead. Not thread-safe. */
final class MergedCursor extends LeafCursors {
  private static final class Head {
    final int leaf;
    final RowCursor cursor;
    Row row;
    byte[] key;

    Head(int leaf, RowCursor cursor) {
      this.leaf = leaf;
      this.cursor = cursor;
    }
  }

  private static final Comparator<Head> ASCENDING =
      Comparator.<Head, byte[]>comparing(head -> head.key, Arrays::compareUnsigned)
          .thenComparingInt(head -> head.leaf);

  private final int[] leaves;
  private final KeyCodec keys;
  private final PriorityQueue<Head> heads;
  private final List<RowCursor> opened = new ArrayList<>();

  /** The leaf of the last row. It advances in the next call, so that it locks no row early. */
  private Head returned;

  MergedCursor(int[] leaves, IntFunction<RowCursor> opener, KeyCodec keys, boolean reverse) {
    super(opener);
    this.leaves = leaves;
    this.keys = keys;
    this.heads = new PriorityQueue<>(reverse ? ASCENDING.reversed() : ASCENDING);
  }

  @Override
  public Row next() {
    while (opened.size() < leaves.length) {
      int leaf = leaves[opened.size()];
      opened.add(open(leaf));
      advance(new Head(leaf, opened.getLast()));
    }
    if (returned != null) {
      advance(returned);
    }
    returned = heads.poll();
    return returned == null ? null : new PartitionRow(returned.leaf, returned.row);
  }

  private void advance(Head head) {
    head.row = head.cursor.next();
    if (head.row != null) {
      head.key = keys.encode(head.row, /* rowId= */ 0);
      heads.add(head);
    }
  }

  @Override
  public boolean readsAhead() {
    return true;
  }

  @Override
  public void close() {
    opened.forEach(RowCursor::close);
    heads.clear();
    returned = null;
  }
}
