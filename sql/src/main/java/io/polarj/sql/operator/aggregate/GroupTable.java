package io.polarj.sql.operator.aggregate;

import io.polarj.sql.expr.aggregate.Aggregation;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.spill.RowSorter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/**
 * One run of a hash aggregation. Groups are numbered in the order of their first rows. They are
 * computed in memory as long as they fit. The rows of all later groups are sorted by group number
 * and then computed one group at a time. Either way, a group gets its rows in input order, and the
 * groups are returned in the same order. Not thread-safe.
 */
public final class GroupTable {
  /** This many groups stay in memory even if the size of their state is unknown. */
  private static final int MAX_UNBOUNDED_GROUPS = 8;

  private static final Comparator<Object[]> BY_GROUP =
      Comparator.comparingLong(deferred -> (Long) deferred[0]);

  private final int[] groupFields;
  private final ValueOrder[] orders;
  private final List<AggregateNode.Call> calls;
  private final Execution execution;
  private final Grouping grouping;
  private final KeyTable keys;
  private final Allocation allocation;
  private final List<Grouping.Group> groups = new ArrayList<>();
  private final boolean bounded;
  private final long stateBytes;

  /** Pairs of a group number and a row. Null while all groups are in memory. */
  private RowSorter deferred;

  public GroupTable(
      int[] groupFields, ValueOrder[] orders, List<AggregateNode.Call> calls, Execution execution) {
    this.groupFields = groupFields;
    this.orders = orders;
    this.calls = calls;
    this.execution = execution;
    this.grouping = new Grouping(groupFields, calls, execution);
    this.keys = new KeyTable(execution.memory());
    this.allocation = execution.memory().allocateBuffer();
    long bytes = 0;
    for (AggregateNode.Call call : calls) {
      bytes += call.aggregation().stateBytes();
    }
    this.bounded = bytes < Aggregation.UNBOUNDED;
    this.stateBytes = bounded ? bytes : 0;
    if (groupFields.length == 0) {
      groups.add(grouping.begin(Execution.NO_ROW, 0));
    }
  }

  void addAll(RowSource rows) {
    Grouping.Group single = groupFields.length == 0 ? groups.getFirst() : null;
    for (Object[] row = rows.next(); row != null; row = rows.next()) {
      execution.tick();
      if (single != null) {
        grouping.add(single, row);
      } else {
        add(row);
      }
    }
  }

  /** Adds a row of an aggregation that has group fields. */
  public void add(Object[] row) {
    int known = keys.size();
    int number = keys.intern(ValueOrder.key(row, groupFields, orders));
    if (number < groups.size() || (deferred == null && tryBegin(row))) {
      grouping.add(groups.get(number), row);
    } else if (number == known || !calls.isEmpty()) {
      if (deferred == null) {
        deferred = new RowSorter(execution.memory(), BY_GROUP);
      }
      deferred.add(new Object[] {(long) number, row});
    }
  }

  private boolean tryBegin(Object[] first) {
    if (!bounded && groups.size() == MAX_UNBOUNDED_GROUPS) {
      return false;
    }
    Grouping.Group group = grouping.begin(first, groupFields.length);
    if (!allocation.tryGrow(heapBytes(group))) {
      grouping.discard(group);
      return false;
    }
    groups.add(group);
    return true;
  }

  private long heapBytes(Grouping.Group group) {
    return group.heapBytes() + stateBytes;
  }

  /** Ends the input. Closing the source releases the table. */
  public RowSource results() {
    keys.close();
    return new Results(deferred == null ? Collections.emptyIterator() : deferred.sorted());
  }

  private final class Results implements RowSource {
    private final Iterator<Object[]> sorted;
    private Object[] lookahead;
    private int position;

    Results(Iterator<Object[]> sorted) {
      this.sorted = sorted;
      advance();
    }

    @Override
    public Object[] next() {
      execution.tick();
      if (position < groups.size()) {
        return grouping.end(groups.set(position++, null));
      }
      allocation.close();
      return lookahead == null ? null : nextDeferred();
    }

    private Object[] nextDeferred() {
      Object number = lookahead[0];
      Grouping.Group group = grouping.begin((Object[]) lookahead[1], groupFields.length);
      while (lookahead != null && lookahead[0].equals(number)) {
        execution.tick();
        grouping.add(group, (Object[]) lookahead[1]);
        advance();
      }
      return grouping.end(group);
    }

    private void advance() {
      lookahead = sorted.hasNext() ? sorted.next() : null;
    }

    @Override
    public void close() {
      while (position < groups.size()) {
        grouping.discard(groups.set(position++, null));
      }
      grouping.close();
      allocation.close();
      if (deferred != null) {
        deferred.close();
      }
    }
  }
}
