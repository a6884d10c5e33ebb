package io.polarj.sql.plan.analysis;

import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.jspecify.annotations.NullMarked;

/** The cost and the physical form of sort orders. */
@NullMarked
public final class Orders {
  private static final double SORT_COST = 0.3;

  private Orders() {}

  /** The cost of a sort that keeps only its first {@code kept} rows. */
  public static double sortCost(double rows, double kept) {
    return SORT_COST * rows * (1 + Math.log(Math.max(2, kept)));
  }

  /** Whether rows sorted in the first order are also sorted in the second. */
  public static boolean begins(List<Request.FieldOrder> order, List<Request.FieldOrder> asked) {
    return order.size() >= asked.size() && order.subList(0, asked.size()).equals(asked);
  }

  public static RowOrder rowOrder(RelDataType type, List<Request.FieldOrder> order) {
    int[] fields = new int[order.size()];
    ValueOrder[] orders = new ValueOrder[fields.length];
    boolean[] descending = new boolean[fields.length];
    for (int i = 0; i < fields.length; i++) {
      fields[i] = order.get(i).field();
      orders[i] = valueOrder(type, fields[i]);
      descending[i] = order.get(i).descending();
    }
    return new RowOrder(fields, orders, descending);
  }

  public static ValueOrder valueOrder(RelDataType type, int field) {
    RelDataTypeField typed = type.getFieldList().get(field);
    return ValueOrder.of(MySqlTypes.columnType(typed.getType()));
  }
}
