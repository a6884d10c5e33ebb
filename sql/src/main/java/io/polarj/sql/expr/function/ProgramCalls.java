package io.polarj.sql.expr.function;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.metadata.program.ProgramOperator;
import java.util.Arrays;
import java.util.List;

/** Compiles the expressions that read a program's variable or call a stored function. */
public final class ProgramCalls {
  private ProgramCalls() {}

  /** The result is a value as a row holds it. */
  public static Expr compile(ProgramOperator operator, List<Expr> arguments) {
    return switch (operator) {
      case ProgramOperator.Read read ->
          (_, context) -> context.session().programs().read(read.slot());
      case ProgramOperator.FunctionCall call -> call(call, arguments);
    };
  }

  private static Expr call(ProgramOperator.FunctionCall call, List<Expr> arguments) {
    return (row, context) -> {
      Object[] values = new Object[arguments.size()];
      Arrays.setAll(values, i -> arguments.get(i).eval(row, context));
      return context.session().programs().call(call, values);
    };
  }
}
