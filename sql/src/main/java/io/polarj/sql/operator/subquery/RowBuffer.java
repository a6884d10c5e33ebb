package io.polarj.sql.operator.subquery;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.spill.SpillList;

/**
 * Rows that an operator appends and then reads by position: a window partition, an iteration of a
 * recursive query, or a materialized subquery. They spill if necessary. Used by one thread.
 */
public final class RowBuffer implements SubQueryMemo.Result {
  private final Execution execution;
  private final SpillList<Object[]> rows;

  public RowBuffer(Execution execution) {
    this.execution = execution;
    this.rows = SpillList.ofRows(execution.memory());
  }

  public void add(Object[] row) {
    execution.tick();
    rows.add(row);
  }

  /** Replaces the contents with the rows of a plan. */
  public void fill(PlanNode node) {
    clear();
    try (RowSource source = node.open(execution)) {
      addAll(source);
    }
  }

  void addAll(RowSource source) {
    for (Object[] row = source.next(); row != null; row = source.next()) {
      add(row);
    }
  }

  public int size() {
    return rows.size();
  }

  public Object[] get(int position) {
    execution.tick();
    return rows.get(position);
  }

  public void clear() {
    rows.close();
  }

  @Override
  public void close() {
    clear();
  }
}
