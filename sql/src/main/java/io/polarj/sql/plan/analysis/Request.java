package io.polarj.sql.plan.analysis;

import java.util.List;
import org.apache.calcite.rex.RexNode;

/**
 * The properties required of a plan: its output fields, the conditions that its rows must satisfy,
 * the preferred order, and the number of rows that will be read (infinite for all).
 */
public record Request(
    RequiredFields needs, List<RexNode> conditions, List<FieldOrder> order, double rowsRead) {
  /** A field of ORDER BY. */
  public record FieldOrder(int field, boolean descending) {}

  public static Request of(RequiredFields needs) {
    return new Request(needs, List.of(), List.of(), Double.POSITIVE_INFINITY);
  }

  public Request conditions(List<RexNode> newConditions) {
    return new Request(needs, newConditions, order, rowsRead);
  }
}
