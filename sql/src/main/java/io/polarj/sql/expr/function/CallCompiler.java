package io.polarj.sql.expr.function;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Casts;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.rex.RexCall;

/** The implementation of a function that depends on the types of a call's operands and result. */
public non-sealed interface CallCompiler extends FunctionDef.Body {
  Expr compile(RexCall call, List<Expr> operands);

  /**
   * A function that receives each argument in the form of its parameter. The result is NULL if an
   * argument is NULL or cannot be converted. The last parameter applies to any further arguments.
   */
  static CallCompiler of(List<Coercion> parameters, FunctionDef.Implementation body) {
    return (call, operands) -> {
      Expr[] arguments = new Expr[operands.size()];
      Arrays.setAll(
          arguments,
          i ->
              parameters
                  .get(Math.min(i, parameters.size() - 1))
                  .apply(call.getOperands().get(i), operands.get(i)));
      return toResult(MySqlTypes.columnType(call.getType()))
          .applyTo((row, context) -> {
            Object[] values = new Object[arguments.length];
            for (int i = 0; i < values.length; i++) {
              values[i] = arguments[i].eval(row, context);
              if (values[i] == null) {
                return null;
              }
            }
            return body.apply(values, context);
          });
    };
  }

  /** Gives a result the class and precision of the call's type. */
  private static Converter toResult(ColumnType type) {
    if (MySqlTypes.isTemporal(type)) {
      return (value, context) -> Casts.temporal(value, type, context);
    }
    if (MySqlTypes.isInteger(type)) {
      return (value, context) ->
          value instanceof BigDecimal number
              ? Numbers.integer(number.toBigInteger(), type, number::toPlainString)
              : (Object) ((Number) value).longValue();
    }
    return MySqlTypes.isText(type.kind())
        ? (value, context) -> Values.toText(value)
        : Converter.IDENTITY;
  }

  /** Registers a deterministic function with a fixed number of parameters. */
  static void define(
      String name,
      FunctionDef.TypeRule type,
      List<Coercion> parameters,
      FunctionDef.Implementation body) {
    FunctionRegistry.strict(name, parameters.size(), parameters.size(), type, of(parameters, body));
  }

  /** Registers a deterministic function whose last parameter is optional. */
  static void defineOptional(
      String name,
      FunctionDef.TypeRule type,
      List<Coercion> parameters,
      FunctionDef.Implementation body) {
    FunctionRegistry.strict(
        name, parameters.size() - 1, parameters.size(), type, of(parameters, body));
  }
}
