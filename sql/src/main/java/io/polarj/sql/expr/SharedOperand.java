package io.polarj.sql.expr;

import java.util.function.Function;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlSpecialOperator;

/**
 * Lets several comparisons use one evaluation of an operand, such as that of {@code CASE RAND()}.
 * {@link #DEFINE} evaluates its first operand and then returns its second, in which {@link #READ}
 * stands for that value. READ has the same expression as its operand, but never evaluates it: it is
 * there for the planner's analyses.
 */
public final class SharedOperand extends SqlSpecialOperator {
  public static final SharedOperand DEFINE = new SharedOperand("$DEFINE_OPERAND");
  public static final SharedOperand READ = new SharedOperand("$READ_OPERAND");

  /** The innermost definition is first. */
  private record Value(Object value, Value outer) {}

  private static final class Definitions {
    Value innermost;
  }

  private SharedOperand(String name) {
    super(name, SqlKind.OTHER);
  }

  @Override
  public boolean isDeterministic() {
    return false;
  }

  public static Expr compile(RexCall call, Function<RexNode, Expr> compiler) {
    if (call.getOperator().equals(READ)) {
      return (_, context) -> definitions(context).innermost.value();
    }
    Expr operand = compiler.apply(call.getOperands().getFirst());
    Expr body = compiler.apply(call.getOperands().getLast());
    return (row, context) -> {
      Definitions definitions = definitions(context);
      Value outer = definitions.innermost;
      definitions.innermost = new Value(operand.eval(row, context), outer);
      try {
        return body.eval(row, context);
      } finally {
        definitions.innermost = outer;
      }
    };
  }

  private static Definitions definitions(EvalContext context) {
    return context.state(DEFINE, Definitions.class, Definitions::new);
  }
}
