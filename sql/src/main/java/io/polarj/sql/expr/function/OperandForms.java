package io.polarj.sql.expr.function;

import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.convert.OperandForm.Source;
import java.util.function.Function;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.jspecify.annotations.NullMarked;

/** Finds the {@link OperandForm} of an expression, which depends on its {@link Volatility}. */
@NullMarked
public final class OperandForms {
  private OperandForms() {}

  public static OperandForm of(RexNode node) {
    return new OperandForm(source(node), OperandForm.text(node));
  }

  public static Source source(RexNode node) {
    return source(node, _ -> Source.COLUMN);
  }

  /** {@code fields} gives the source of each field that the expression reads. */
  public static Source source(RexNode node, Function<RexNode, Source> fields) {
    return switch (node) {
      case RexInputRef _, RexFieldAccess _ -> fields.apply(node);
      case RexLiteral _, RexDynamicParam _ -> Source.CONSTANT;
      case RexSubQuery _ -> Source.EXPRESSION;
      case RexCall call when call.getOperator() instanceof OperandForm.Mark mark -> mark.source();
      case RexCall call -> {
        boolean constant = Volatility.ofCall(call) != Volatility.VOLATILE;
        for (int i = 0; constant && i < call.operandCount(); i++) {
          constant = source(call.getOperands().get(i), fields).isConstant();
        }
        if (!constant) {
          yield Source.EXPRESSION;
        }
        yield call.getOperator().isDynamicFunction() ? Source.SESSION_VALUE : Source.CONSTANT;
      }
      default -> Source.EXPRESSION;
    };
  }
}
