package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.batch.aggregate.BatchAggregate;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.bind.rel.WindowRel;
import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.ConstantFilterNode;
import io.polarj.sql.operator.FilterNode;
import io.polarj.sql.operator.PlaceNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.aggregate.OrderedAggregateNode;
import io.polarj.sql.operator.aggregate.SegmentedAggregateNode;
import io.polarj.sql.plan.analysis.Subtree;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps batches from changing a floating-point sum or variance whose last digits depend on the
 * order of its rows; see {@link Aggregates#roundsByOrder}. Batches can return rows in another order
 * than the row plan, so they neither feed such an aggregation nor contain one. The exception is an
 * aggregation at the top of its batches, if both of its plans read one table in the order of the
 * primary key.
 */
@NullMarked
public final class FloatingSums {
  private FloatingSums() {}

  /** Whether any part of the query, in a subquery too, could feed rows to such a sum. */
  public static boolean readOtherParts(RelNode query) {
    return Subtree.contains(
        query, rel -> areIn(rel) && !(rel instanceof Aggregate && isOneTable(rel.getInput(0))));
  }

  /** Whether the operator or one of its inputs has such a sum. Subqueries do not count. */
  static boolean areWithin(RelNode rel) {
    return areIn(rel) || areBelow(rel);
  }

  static boolean areBelow(RelNode rel) {
    return rel.getInputs().stream().anyMatch(FloatingSums::areWithin);
  }

  /** Whether these plans of {@code rel} give its own sums, if it has any, the same value. */
  static boolean agree(RelNode rel, PlanNode rows, BatchOperator batches) {
    return !areIn(rel) || (readsInTableOrder(rows) && aggregatesInTableOrder(batches));
  }

  /** Like {@link #agree(RelNode, PlanNode, BatchOperator)}, for two plans of an aggregation. */
  public static boolean agree(Aggregate aggregate, PlanNode one, PlanNode other) {
    return !areWithin(aggregate)
        || (isOneTable(aggregate.getInput()) && readsInTableOrder(one) && readsInTableOrder(other));
  }

  static boolean areIn(RelNode rel) {
    return switch (rel) {
      case Aggregate aggregate ->
          aggregate.getAggCallList().stream()
              .anyMatch(call -> Aggregates.roundsByOrder(call, aggregate.getInput()));
      case WindowRel window ->
          window.calls().stream()
              .anyMatch(call -> Aggregates.roundsByOrder(call.function(), window.getInput()));
      default -> false;
    };
  }

  private static boolean isOneTable(RelNode rel) {
    return rel instanceof TableScan
        || ((rel instanceof Filter || rel instanceof Project) && isOneTable(rel.getInput(0)));
  }

  private static boolean readsInTableOrder(PlanNode node) {
    return switch (node) {
      case ScanNode(TableAccess access) ->
          access.index().primary()
              && access.union().isEmpty()
              && !access.reverse()
              && (access.partitions() == null
                  || (access.type() == AccessType.SCAN && !access.partitions().ordered()));
      case BatchNode batches ->
          batches.root().keepsTableOrder() || aggregatesInTableOrder(batches.root());
      case FilterNode _,
          ConstantFilterNode _,
          ProjectNode _,
          PlaceNode _,
          AggregateNode _,
          OrderedAggregateNode _,
          SegmentedAggregateNode _ ->
          readsInTableOrder(node.inputs().getFirst());
      default -> false;
    };
  }

  /** The operators above the aggregation apply HAVING, and have it as their first input. */
  private static boolean aggregatesInTableOrder(BatchOperator operator) {
    return operator instanceof BatchAggregate aggregate
        ? aggregate.input().keepsTableOrder()
        : !operator.inputs().isEmpty() && aggregatesInTableOrder(operator.inputs().getFirst());
  }
}
