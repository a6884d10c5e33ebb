package io.polarj.engine.partition;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Reads one leaf after the other. Not thread-safe. */
final class ConcatenatedCursor extends LeafCursors {
  private final int[] leaves;
  private int position;
  private RowCursor current;

  /** A row that {@link #splitOff} read to find out whether a leaf had ended. */
  private Row pending;

  ConcatenatedCursor(int[] leaves, IntFunction<RowCursor> opener) {
    super(opener);
    this.leaves = leaves;
  }

  @Override
  public Row next() {
    Row row = pending;
    pending = null;
    while (row == null && position < leaves.length) {
      row = nextInLeaf();
    }
    return row;
  }

  private RowCursor current() {
    if (current == null) {
      current = open(leaves[position]);
    }
    return current;
  }

  /** At the end of a leaf, returns null and moves to the next. */
  private Row nextInLeaf() {
    Row row = PartitionRow.of(leaves[position], current().next());
    if (row == null) {
      current.close();
      current = null;
      position++;
    }
    return row;
  }

  @Override
  public Supplier<RowCursor> splitOff() {
    while (pending == null && position < leaves.length) {
      Supplier<RowCursor> part = current().splitOff();
      if (part != null) {
        int[] leaf = {leaves[position]};
        return () -> new ConcatenatedCursor(leaf, _ -> part.get());
      }
      pending = nextInLeaf();
    }
    return null;
  }

  @Override
  public void close() {
    position = leaves.length;
    pending = null;
    if (current != null) {
      current.close();
      current = null;
    }
  }
}
