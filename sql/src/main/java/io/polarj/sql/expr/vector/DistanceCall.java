package io.polarj.sql.expr.vector;

import io.polarj.engine.schema.VectorMetric;
import io.polarj.sql.expr.function.MySqlFunction;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.NullMarked;

/** A call of a distance function whose metric is known, and of which one vector is constant. */
@NullMarked
public record DistanceCall(VectorMetric metric, RexNode varying, RexNode constant) {
  public static Optional<DistanceCall> of(RexNode node, Predicate<RexNode> isConstant) {
    if (!(node instanceof RexCall call && call.getOperator() instanceof MySqlFunction)) {
      return Optional.empty();
    }
    List<RexNode> operands = call.getOperands();
    return metric(call)
        .filter(_ -> isConstant.test(operands.get(0)) != isConstant.test(operands.get(1)))
        .map(metric ->
            isConstant.test(operands.get(1))
                ? new DistanceCall(metric, operands.get(0), operands.get(1))
                : new DistanceCall(metric, operands.get(1), operands.get(0)));
  }

  private static Optional<VectorMetric> metric(RexCall call) {
    return switch (call.getOperator().getName()) {
      case "VEC_DISTANCE_EUCLIDEAN" -> Optional.of(VectorMetric.EUCLIDEAN);
      case "VEC_DISTANCE_COSINE" -> Optional.of(VectorMetric.COSINE);
      case VectorFunctions.BY_NAME, "VECTOR_DISTANCE" ->
          call.getOperands().getLast() instanceof RexLiteral name
                  && name.getTypeName() == SqlTypeName.CHAR
              ? VectorMetric.find(String.valueOf(name.getValueAs(String.class)))
              : Optional.empty();
      default -> Optional.empty();
    };
  }
}
