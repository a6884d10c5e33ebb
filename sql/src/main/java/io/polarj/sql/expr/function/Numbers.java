package io.polarj.sql.expr.function;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexCall;

/**
 * The arithmetic operators. The result type decides whether they compute with integers, decimals or
 * doubles. A decimal keeps digits beyond its type's scale until it is shown, stored or cast.
 */
public final class Numbers {

  private enum Operator {
    ADD("+"),
    SUBTRACT("-"),
    MULTIPLY("*"),
    DIVIDE("/"),
    REMAINDER("%"),
    INTEGER_DIVIDE("DIV");

    private final String symbol;

    Operator(String symbol) {
      this.symbol = symbol;
    }

    String describe(Number a, Number b) {
      return "(" + Values.toText(a) + " " + symbol + " " + Values.toText(b) + ")";
    }
  }

  private Numbers() {}

  public static Expr operator(RexCall call, List<Expr> operands) {
    Operator operator =
        switch (call.getKind()) {
          case PLUS -> Operator.ADD;
          case MINUS -> Operator.SUBTRACT;
          case TIMES -> Operator.MULTIPLY;
          case DIVIDE -> Operator.DIVIDE;
          case MOD -> Operator.REMAINDER;
          default -> Operator.INTEGER_DIVIDE;
        };
    boolean divides =
        operator == Operator.DIVIDE
            || operator == Operator.REMAINDER
            || operator == Operator.INTEGER_DIVIDE;
    ColumnType type = MySqlTypes.columnType(call.getType());
    Coercion coercion = operator == Operator.INTEGER_DIVIDE ? Coercion.DECIMAL : Coercion.NUMBER;
    Expr left = coercion.apply(call.getOperands().get(0), operands.get(0));
    Expr right = coercion.apply(call.getOperands().get(1), operands.get(1));
    return (row, context) -> {
      Number a = (Number) left.eval(row, context);
      Number b =
          (a == null && type.kind() == TypeKind.DECIMAL) ? null : (Number) right.eval(row, context);
      if (a == null || b == null) {
        return null;
      }
      return divides && !Truth.isTrue(b)
          ? context.dividedByZero()
          : compute(operator, a, b, type, context);
    };
  }

  private static Object compute(
      Operator operator, Number a, Number b, ColumnType type, EvalContext context) {
    if (NumericTypes.isApproximate(type)) {
      double result = doubles(operator, a.doubleValue(), b.doubleValue());
      if (!Double.isFinite(result)) {
        throw SqlError.DATA_OUT_OF_RANGE.with("DOUBLE", operator.describe(a, b));
      }
      return result;
    }
    boolean integers = type.kind() != TypeKind.DECIMAL;
    if (integers
        && a instanceof Long x
        && b instanceof Long y
        && x == x.intValue()
        && y == y.intValue()) {
      long result = smallIntegers(operator, x, y);
      if (result >= 0 || !type.unsigned()) {
        return result;
      }
    }
    BigDecimal result = decimals(operator, Values.decimal(a), Values.decimal(b), context);
    if (integers) {
      return integer(result.toBigInteger(), type, () -> operator.describe(a, b));
    }
    int wholeDigits = Math.max(0, result.precision() - result.scale());
    if (wholeDigits > NumericTypes.MAX_DIGITS) {
      throw SqlError.DATA_OUT_OF_RANGE.with("DECIMAL", operator.describe(a, b));
    }
    return result.setScale(
        Math.min(result.scale(), NumericTypes.MAX_DIGITS - wholeDigits), RoundingMode.DOWN);
  }

  /** Operands of 32 bits cannot overflow a long. */
  private static long smallIntegers(Operator operator, long a, long b) {
    return switch (operator) {
      case ADD -> a + b;
      case SUBTRACT -> a - b;
      case MULTIPLY -> a * b;
      case DIVIDE, INTEGER_DIVIDE -> a / b;
      case REMAINDER -> a % b;
    };
  }

  private static double doubles(Operator operator, double a, double b) {
    return switch (operator) {
      case ADD -> a + b;
      case SUBTRACT -> a - b;
      case MULTIPLY -> a * b;
      case DIVIDE, INTEGER_DIVIDE -> a / b;
      case REMAINDER -> a % b;
    };
  }

  private static BigDecimal decimals(
      Operator operator, BigDecimal a, BigDecimal b, EvalContext context) {
    return switch (operator) {
      case ADD -> a.add(b);
      case SUBTRACT -> a.subtract(b);
      case MULTIPLY -> a.multiply(b);
      case DIVIDE -> divide(a, b, context);
      case INTEGER_DIVIDE -> a.divide(b, 0, RoundingMode.DOWN);
      case REMAINDER -> a.remainder(b);
    };
  }

  public static BigDecimal divide(BigDecimal a, BigDecimal b, EvalContext context) {
    int increment = context.settings().variable(Variables.DIV_PRECISION_INCREMENT).intValue();
    return a.divide(
        b,
        NumericTypes.quotientScale(Math.max(0, a.scale()), Math.max(0, b.scale()), increment),
        RoundingMode.DOWN);
  }

  public static Expr negation(RexCall call, List<Expr> operands) {
    Coercion coercion =
        NumericTypes.isApproximate(MySqlTypes.columnType(call.getType()))
            ? Coercion.DOUBLE
            : Coercion.DECIMAL;
    return CallCompiler.of(
            List.of(coercion),
            (a, c) -> a[0] instanceof BigDecimal exact ? exact.negate() : (Object) (-(Double) a[0]))
        .compile(call, operands);
  }

  /** Returns the value of a BIGINT expression, or throws error 1690 if it does not fit. */
  static Object integer(BigInteger value, ColumnType type, Supplier<String> expression) {
    if (type.unsigned()
        ? value.signum() < 0 || value.bitLength() > Long.SIZE
        : value.bitLength() >= Long.SIZE) {
      throw SqlError.DATA_OUT_OF_RANGE.with(
          type.unsigned() ? "BIGINT UNSIGNED" : "BIGINT", expression.get());
    }
    return Values.integer(value);
  }
}
