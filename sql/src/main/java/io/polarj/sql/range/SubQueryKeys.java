package io.polarj.sql.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyRanges;
import io.polarj.sql.operator.RowBuffer;
import io.polarj.sql.operator.RowOrder;
import io.polarj.sql.operator.ValueOrder;
import io.polarj.sql.spill.RowSorter;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/**
 * The ranges of {@code others} for each distinct value that a subquery returns for one column. The
 * columns before that one have a single value. The subquery's rows need not fit in memory.
 *
 * @param rows evaluates to a {@link RowBuffer} of converted operands
 */
public record SubQueryKeys(RangePlan others, KeyColumn column, KeyValue rows) implements KeyPlan {
  /** Does not run the subquery, so these ranges are wider than those of {@link #open}. */
  @Override
  public List<KeyRange> ranges(Object[] outer, EvalContext context) {
    return others.ranges(outer, context);
  }

  @Override
  public KeyRanges open(Object[] outer, Execution execution, boolean reverse, IndexProbe probe) {
    KeyTree keys = others.keys(outer, execution);
    if (keys == KeyTree.NONE) {
      return KeyRanges.of(List.of(), reverse);
    }
    RowOrder order =
        new RowOrder(
            new int[1],
            new ValueOrder[] {column.order()},
            new boolean[] {column.descending() != reverse});
    RowSorter sorter = new RowSorter(execution.memory(), order);
    RowBuffer operands = (RowBuffer) rows.expr().eval(outer, execution);
    for (int i = 0; i < operands.size(); i++) {
      Object value = rows.conversion().equal(operands.get(i)[0], execution);
      if (value != null) {
        sorter.add(new Object[] {value});
      }
    }
    return KeyRanges.concat(new Values(sorter.sorted(), keys, execution), reverse, sorter::close);
  }

  private final class Values implements Supplier<List<KeyRange>> {
    private final Iterator<Object[]> sorted;
    private final KeyTree keys;
    private final Execution execution;
    private Object previous;

    Values(Iterator<Object[]> sorted, KeyTree keys, Execution execution) {
      this.sorted = sorted;
      this.keys = keys;
      this.execution = execution;
    }

    @Override
    public List<KeyRange> get() {
      while (sorted.hasNext()) {
        execution.tick();
        Object value = sorted.next()[0];
        if (column.order().compare(previous, value) != 0) {
          previous = value;
          return KeyTree.and(keys, column.point(value)).ranges(others.layout(), Execution.NO_ROW);
        }
      }
      return null;
    }
  }
}
