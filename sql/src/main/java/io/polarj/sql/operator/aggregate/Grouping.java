package io.polarj.sql.operator.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.aggregate.Accumulator;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.KeyTable;
import java.util.List;

/**
 * Computes groups. The row of a group has the group fields and then the aggregates. Not
 * thread-safe.
 */
final class Grouping implements AutoCloseable {
  /** The aggregation state of one group. */
  static final class Group {
    private final Long number;
    private final Object[] row;
    private final Accumulator[] accumulators;

    private Group(long number, Object[] row, Accumulator[] accumulators) {
      this.number = number;
      this.row = row;
      this.accumulators = accumulators;
    }

    /** The memory of the group, without that of its accumulators. */
    long heapBytes() {
      return 64 + HeapSize.of(row);
    }
  }

  /** The arguments that a DISTINCT call has seen, in one table for all open groups. */
  private record Seen(ValueOrder[] orders, KeyTable keys) {
    boolean add(Group group, Object[] arguments) {
      Object[] parts = new Object[orders.length + 1];
      for (int i = 0; i < orders.length; i++) {
        if (arguments[i] == null) {
          return false;
        }
        parts[i] = orders[i].key(arguments[i]);
      }
      parts[orders.length] = group.number;
      return keys.add(new HashKey(parts));
    }
  }

  private final int[] groupFields;
  private final AggregateNode.Call[] calls;
  private final Execution execution;
  private final Object[][] arguments;
  private final Seen[] seen;
  private long begun;
  private long ended;

  Grouping(int[] groupFields, List<AggregateNode.Call> calls, Execution execution) {
    this.groupFields = groupFields;
    this.calls = calls.toArray(AggregateNode.Call[]::new);
    this.execution = execution;
    this.arguments = new Object[calls.size()][];
    this.seen = new Seen[calls.size()];
    for (int i = 0; i < seen.length; i++) {
      arguments[i] = new Object[calls.get(i).arguments().length];
      List<ColumnType> types = calls.get(i).aggregation().distinctTypes();
      if (!types.isEmpty()) {
        ValueOrder[] orders = types.stream().map(ValueOrder::of).toArray(ValueOrder[]::new);
        seen[i] = new Seen(orders, new KeyTable(execution.memory()));
      }
    }
  }

  /** Begins a group with the values of the first {@code fields} group fields; others are NULL. */
  Group begin(Object[] first, int fields) {
    Accumulator[] accumulators = new Accumulator[calls.length];
    for (int i = 0; i < accumulators.length; i++) {
      accumulators[i] = calls[i].aggregation().get();
      accumulators[i].begin(fields);
    }
    Object[] result = new Object[groupFields.length + accumulators.length];
    for (int i = 0; i < fields; i++) {
      result[i] = first[groupFields[i]];
    }
    return new Group(begun++, result, accumulators);
  }

  void add(Group group, Object[] row) {
    for (int i = 0; i < calls.length; i++) {
      AggregateNode.Call call = calls[i];
      if (call.filter() != null && !call.filter().holds(row, execution)) {
        continue;
      }
      Object[] values = arguments[i];
      for (int argument = 0; argument < values.length; argument++) {
        values[argument] = row[call.arguments()[argument]];
      }
      if (seen[i] == null || seen[i].add(group, values)) {
        group.accumulators[i].add(values, execution);
      }
    }
  }

  /** Returns the group's row and releases its state. */
  Object[] end(Group group) {
    for (int i = 0; i < calls.length; i++) {
      group.row[groupFields.length + i] = group.accumulators[i].result(execution);
    }
    discard(group);
    return group.row;
  }

  void discard(Group group) {
    for (Accumulator accumulator : group.accumulators) {
      accumulator.release();
    }
    if (++ended == begun) {
      close();
    }
  }

  @Override
  public void close() {
    for (Seen distinct : seen) {
      if (distinct != null) {
        distinct.keys().close();
      }
    }
  }
}
