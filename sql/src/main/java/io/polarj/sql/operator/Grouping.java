package io.polarj.sql.operator;

import io.polarj.sql.expr.Accumulator;
import java.util.List;

/** Makes rows of groups: the group fields and then the aggregates. Immutable. */
record Grouping(int[] groupFields, List<AggregateNode.Call> calls) {
  private static final int ACCUMULATOR_BYTES = 64;

  /** A group while its rows come in. */
  static final class Group {
    private final Object[] row;
    private final Accumulator[] accumulators;

    private Group(Object[] row, Accumulator[] accumulators) {
      this.row = row;
      this.accumulators = accumulators;
    }
  }

  /** With the values of the first {@code fields} group fields; the others are NULL. */
  Group begin(Object[] first, int fields, Execution execution) {
    Accumulator[] accumulators = new Accumulator[calls.size()];
    for (int i = 0; i < accumulators.length; i++) {
      accumulators[i] = calls.get(i).maker().get();
      accumulators[i].begin(fields);
    }
    Object[] result = new Object[groupFields.length + accumulators.length];
    for (int i = 0; i < fields; i++) {
      result[i] = first[groupFields[i]];
    }
    execution.keep(result);
    execution.keep((long) ACCUMULATOR_BYTES * accumulators.length);
    return new Group(result, accumulators);
  }

  void add(Group group, Object[] row, Execution execution) {
    for (int i = 0; i < group.accumulators.length; i++) {
      AggregateNode.Call call = calls.get(i);
      if (call.filter() == null || call.filter().holds(row, execution)) {
        group.accumulators[i].add(call.arguments(row), execution);
      }
    }
  }

  Object[] end(Group group, Execution execution) {
    for (int i = 0; i < group.accumulators.length; i++) {
      group.row[groupFields.length + i] = group.accumulators[i].result(execution);
    }
    return group.row;
  }
}
