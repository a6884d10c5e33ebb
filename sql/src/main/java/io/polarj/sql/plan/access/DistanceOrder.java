package io.polarj.sql.plan.access;

import io.polarj.engine.schema.VectorMetric;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.vector.DistanceCall;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.NullMarked;

/**
 * An expression that only depends on the distance of a column from a constant vector, and either
 * rises or falls with it, such as {@code (2 - distance) / 2}.
 */
@NullMarked
record DistanceOrder(int column, VectorMetric metric, RexNode vector, boolean rises) {
  DistanceOrder reversedIf(boolean reverses) {
    return new DistanceOrder(column, metric, vector, rises != reverses);
  }

  /** Analyzes expressions. A column is a field of the first input that is no projection. */
  record Finder(Predicate<RexNode> isConstant) {
    /** {@code input} has the fields that the expression reads. */
    Optional<DistanceOrder> of(RexNode marked, RelNode input) {
      RexNode node = OperandForm.unmarked(marked);
      if (node instanceof RexInputRef field && input instanceof Project list) {
        return of(list.getProjects().get(field.getIndex()), list.getInput());
      }
      if (!(node instanceof RexCall call)) {
        return Optional.empty();
      }
      List<RexNode> operands = call.getOperands();
      return switch (call.getKind()) {
        case MINUS_PREFIX -> of(operands.getFirst(), input).map(each -> each.reversedIf(true));
        case PLUS, MINUS ->
            isConstant.test(operands.getFirst())
                ? of(operands.getLast(), input)
                    .map(each -> each.reversedIf(call.isA(SqlKind.MINUS)))
                : of(operands.getFirst(), input).filter(_ -> isConstant.test(operands.getLast()));
        case TIMES ->
            scaled(operands.getFirst(), operands.getLast(), input)
                .or(() -> scaled(operands.getLast(), operands.getFirst(), input));
        case DIVIDE -> scaled(operands.getFirst(), operands.getLast(), input);
        default ->
            DistanceCall.of(call, isConstant)
                .flatMap(distance ->
                    column(distance.varying(), input)
                        .map(at ->
                            new DistanceOrder(at, distance.metric(), distance.constant(), true)));
      };
    }

    private Optional<DistanceOrder> scaled(RexNode node, RexNode factor, RelNode input) {
      return OperandForm.unmarked(factor) instanceof RexLiteral literal
              && literal.getValue() instanceof Number number
              && number.doubleValue() != 0
          ? of(node, input).map(each -> each.reversedIf(number.doubleValue() < 0))
          : Optional.empty();
    }

    private static Optional<Integer> column(RexNode node, RelNode input) {
      if (!(OperandForm.unmarked(node) instanceof RexInputRef field)) {
        return Optional.empty();
      }
      return input instanceof Project list
          ? column(list.getProjects().get(field.getIndex()), list.getInput())
          : Optional.of(field.getIndex());
    }

    /** If the condition is an upper bound on a distance: that distance, as rising. */
    Optional<DistanceOrder> boundedBy(RexNode condition, RelNode input) {
      boolean less = condition.isA(List.of(SqlKind.LESS_THAN, SqlKind.LESS_THAN_OR_EQUAL));
      if (!less && !condition.isA(List.of(SqlKind.GREATER_THAN, SqlKind.GREATER_THAN_OR_EQUAL))) {
        return Optional.empty();
      }
      List<RexNode> sides = ((RexCall) condition).getOperands();
      RexNode lower = less ? sides.getFirst() : sides.getLast();
      RexNode higher = less ? sides.getLast() : sides.getFirst();
      Optional<DistanceOrder> bounded =
          isConstant.test(higher)
              ? of(lower, input)
              : of(higher, input)
                  .filter(_ -> isConstant.test(lower))
                  .map(each -> each.reversedIf(true));
      return bounded.filter(DistanceOrder::rises);
    }
  }
}
