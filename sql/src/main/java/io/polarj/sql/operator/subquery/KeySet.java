package io.polarj.sql.operator.subquery;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.spill.RowMultimap;
import java.util.Arrays;

/**
 * The rows of an IN or EXISTS subquery. Each row has the fields that choose its group, and then the
 * values that IN compares. A subquery without group fields has one group, unless it is empty.
 */
final class KeySet implements SubQueryMemo.Result {
  private final ValueOrder[] groupOrders;
  private final ValueOrder[] orders;
  private final Execution execution;
  private final KeyTable groups;
  private final KeyTable members;

  /** By group, the values that contain a NULL. */
  private final RowMultimap withNulls;

  /** By group, the other values, if they have several fields. */
  private final RowMultimap withoutNulls;

  KeySet(RowSource rows, ValueOrder[] groupOrders, ValueOrder[] orders, Execution execution) {
    this.groupOrders = groupOrders;
    this.orders = orders;
    this.execution = execution;
    this.groups = new KeyTable(execution.memory());
    this.members = new KeyTable(execution.memory());
    this.withNulls = new RowMultimap(execution.memory());
    this.withoutNulls = new RowMultimap(execution.memory());
    for (Object[] row = rows.next(); row != null; row = rows.next()) {
      execution.tick();
      add(row);
    }
  }

  /** Null if a part is NULL. */
  private static Object key(Object[] values, int from, ValueOrder[] orders) {
    if (orders.length <= 1) {
      return orders.length == 0 ? (Object) 0L : orders[0].key(values[from]);
    }
    Object[] parts = new Object[orders.length];
    for (int i = 0; i < parts.length; i++) {
      if (values[from + i] == null) {
        return null;
      }
      parts[i] = orders[i].key(values[from + i]);
    }
    return new HashKey(parts);
  }

  private Object member(Long group, Object key) {
    return groupOrders.length == 0 ? key : new HashKey(new Object[] {group, key});
  }

  private void add(Object[] row) {
    Object groupKey = key(row, 0, groupOrders);
    if (groupKey == null) {
      return;
    }
    Long group = (long) groups.intern(groupKey);
    if (orders.length == 0) {
      return;
    }
    int from = groupOrders.length;
    Object key = key(row, from, orders);
    if (key == null) {
      if (orders.length > 1 || withNulls.first(group) == RowMultimap.END) {
        withNulls.add(group, Arrays.copyOfRange(row, from, from + orders.length));
      }
    } else if (members.add(member(group, key)) && orders.length > 1) {
      withoutNulls.add(group, Arrays.copyOfRange(row, from, from + orders.length));
    }
  }

  /** The number of the group with these values, or -1 if the subquery has no row for them. */
  int group(Object[] values) {
    Object key = key(values, 0, groupOrders);
    return key == null ? -1 : groups.find(key);
  }

  /** Evaluates IN over the rows of a group. Returns null if a NULL makes the result unknown. */
  Object contains(int number, Object[] values) {
    if (number < 0) {
      return 0L;
    }
    Long group = (long) number;
    Object key = key(values, 0, orders);
    if (key != null && members.find(member(group, key)) >= 0) {
      return 1L;
    }
    boolean open =
        mayEqual(values, withNulls, group)
            || (key == null && (orders.length == 1 || mayEqual(values, withoutNulls, group)));
    return open ? null : (Object) 0L;
  }

  private boolean mayEqual(Object[] values, RowMultimap candidates, Long group) {
    for (int at = candidates.first(group); at != RowMultimap.END; at = candidates.next(at)) {
      execution.tick();
      Object[] candidate = candidates.row(at);
      boolean equal = true;
      for (int i = 0; i < orders.length && equal; i++) {
        equal =
            values[i] == null
                || candidate[i] == null
                || orders[i].compare(values[i], candidate[i]) == 0;
      }
      if (equal) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    try (groups;
        members;
        withNulls) {
      withoutNulls.close();
    }
  }
}
