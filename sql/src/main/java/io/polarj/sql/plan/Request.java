package io.polarj.sql.plan;

import java.util.List;
import org.apache.calcite.rex.RexNode;

/**
 * The properties required of a plan: its output fields, the conditions that its rows must satisfy,
 * the preferred order, and the number of rows that will be read (infinite for all).
 */
record Request(
    RequiredFields needs, List<RexNode> conditions, List<FieldOrder> order, double rowsRead) {
  /** A field of ORDER BY. */
  record FieldOrder(int field, boolean descending) {}

  static Request of(RequiredFields needs) {
    return new Request(needs, List.of(), List.of(), Double.POSITIVE_INFINITY);
  }

  Request conditions(List<RexNode> newConditions) {
    return new Request(needs, newConditions, order, rowsRead);
  }
}
