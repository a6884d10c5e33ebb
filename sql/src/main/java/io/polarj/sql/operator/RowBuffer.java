package io.polarj.sql.operator;

import java.util.ArrayList;
import java.util.List;

/**
 * Rows that an operator appends and then reads by position: a window partition, an iteration of a
 * recursive query, or the rows of a lateral table. They count against the statement's memory until
 * the buffer is cleared. Used by one thread.
 */
final class RowBuffer {
  private final Execution execution;
  private final List<Object[]> rows = new ArrayList<>();
  private long bytes;

  RowBuffer(Execution execution) {
    this.execution = execution;
  }

  void add(Object[] row) {
    execution.tick();
    long before = execution.retainedBytes();
    execution.keep(row);
    bytes += execution.retainedBytes() - before;
    rows.add(row);
  }

  /**
   * Replaces the contents with the rows of a plan, and releases the memory that its operators used.
   */
  void fill(PlanNode node) {
    clear();
    long before = execution.retainedBytes();
    try (RowSource source = node.open(execution)) {
      for (Object[] row = source.next(); row != null; row = source.next()) {
        add(row);
      }
    }
    execution.release(execution.retainedBytes() - before - bytes);
  }

  int size() {
    return rows.size();
  }

  Object[] get(int position) {
    return rows.get(position);
  }

  void clear() {
    rows.clear();
    execution.release(bytes);
    bytes = 0;
  }
}
