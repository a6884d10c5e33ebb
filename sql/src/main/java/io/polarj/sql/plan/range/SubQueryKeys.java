package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyRanges;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.operator.subquery.RowBuffer;
import io.polarj.sql.spill.RowSorter;
import io.polarj.sql.spill.SpillList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/**
 * The ranges of {@code others} for each distinct value that a subquery returns for one column. The
 * columns before that one have lists of values. The subquery's rows need not fit in memory.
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
    SpillList<Object[]> values = distinctValues(outer, execution, reverse);
    KeyGroups prefixes = new KeyGroups(others.layout(), keys, column.position(), reverse, probe);
    return KeyRanges.concat(new Lookups(prefixes, values, execution), reverse, values::close);
  }

  /** In the order of the scan. */
  private SpillList<Object[]> distinctValues(Object[] outer, Execution execution, boolean reverse) {
    RowOrder order =
        new RowOrder(
            new int[1],
            new ValueOrder[] {column.order()},
            new boolean[] {column.descending() != reverse});
    RowBuffer operands = (RowBuffer) rows.expr().eval(outer, execution);
    try (RowSorter sorter = new RowSorter(execution.memory(), order)) {
      for (int i = 0; i < operands.size(); i++) {
        Object value = rows.conversion().equal(operands.get(i)[0], execution);
        if (value != null) {
          sorter.add(new Object[] {value});
        }
      }
      SpillList<Object[]> values = SpillList.ofRows(execution.memory());
      Object previous = null;
      for (Iterator<Object[]> sorted = sorter.sorted(); sorted.hasNext(); ) {
        execution.tick();
        Object[] value = sorted.next();
        if (column.order().compare(previous, value[0]) != 0) {
          values.add(value);
          previous = value[0];
        }
      }
      return values;
    }
  }

  /** The ranges of each value after each prefix. */
  private final class Lookups implements Supplier<List<KeyRange>> {
    private final KeyGroups prefixes;
    private final SpillList<Object[]> values;
    private final Execution execution;
    private KeyGroups.Prefix prefix;
    private int position;

    Lookups(KeyGroups prefixes, SpillList<Object[]> values, Execution execution) {
      this.prefixes = prefixes;
      this.values = values;
      this.execution = execution;
    }

    @Override
    public List<KeyRange> get() {
      if (position == 0) {
        prefix = values.size() == 0 ? null : prefixes.get();
      }
      if (prefix == null) {
        return null;
      }
      execution.tick();
      KeyTree keys = KeyTree.and(prefix.rest(), column.point(values.get(position)[0]));
      position = (position + 1) % values.size();
      return keys.ranges(others.layout(), prefix.values());
    }
  }
}
