package io.polarj.sql.operator.window;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.subquery.RowBuffer;

/**
 * The current partition of a window's sorted input. It reads only as far as the window functions
 * look ahead, so that LIMIT can stop the input. Not thread-safe.
 */
final class WindowPartition implements AutoCloseable {
  /**
   * A longer partition grows in batches, because alternating reads and writes of a file are slow.
   */
  private static final int BATCH_ROWS = 256;

  private final RowSource source;
  private final RowOrder key;
  private final RowBuffer rows;
  private Object[] first;
  private Object[] firstOfNext;
  private boolean complete;

  WindowPartition(RowSource source, RowOrder key, Execution execution) {
    this.source = source;
    this.key = key;
    this.rows = new RowBuffer(execution);
  }

  /** Moves on from a partition that has been read to its end. Returns false after the last one. */
  boolean advance() {
    rows.clear();
    if (firstOfNext == null) {
      return false;
    }
    first = firstOfNext;
    firstOfNext = null;
    complete = false;
    rows.add(first);
    return true;
  }

  boolean has(long position) {
    if (position >= rows.size()) {
      long last = position < BATCH_ROWS ? position : position + BATCH_ROWS;
      while (!complete && rows.size() <= last) {
        readRow();
      }
    }
    return position < rows.size();
  }

  private void readRow() {
    Object[] row = source.next();
    if (first == null) {
      first = row;
    }
    complete = row == null || key.compare(first, row) != 0;
    if (complete) {
      firstOfNext = row;
    } else {
      rows.add(row);
    }
  }

  /** The nearest position between 0 and the size of the partition. */
  int clamp(long position) {
    return has(position - 1) ? (int) Math.max(0, position) : rows.size();
  }

  /** Reads the whole partition. */
  int size() {
    return clamp(Integer.MAX_VALUE);
  }

  /** A row that has been read. */
  Object[] get(int position) {
    return rows.get(position);
  }

  @Override
  public void close() {
    rows.clear();
    source.close();
  }
}
