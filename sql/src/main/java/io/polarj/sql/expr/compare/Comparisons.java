package io.polarj.sql.expr.compare;

import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.lenient;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Logic;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.convert.Casts;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.StringConversion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.expr.function.StatementConstant;
import io.polarj.sql.expr.function.TemporalTypes;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/** Compiles the comparison operators, IN lists, LEAST, GREATEST and INTERVAL. */
public final class Comparisons {
  private Comparisons() {}

  public static void register() {
    strict("GREATEST", 2, -1, Comparisons::extremeType, extreme(1));
    strict("LEAST", 2, -1, Comparisons::extremeType, extreme(-1));
    lenient("INTERVAL", 2, -1, always(MySqlTypes.BIGINT), (CallCompiler) Comparisons::interval);
  }

  public static Expr operator(RexCall call, List<Expr> operands) {
    ComparisonType type = ComparisonType.of(call.getOperands().get(0), call.getOperands().get(1));
    return operator(
        call.getKind(),
        type,
        comparand(call, operands, 0, type.left()),
        comparand(call, operands, 1, type.right()));
  }

  private static Expr comparand(RexCall call, List<Expr> operands, int index, Converter converter) {
    return StatementConstant.cacheIfConstant(
        call.getOperands().get(index), converter.applyTo(operands.get(index)));
  }

  /** A comparison of operands that are already converted for {@code type}. */
  public static Expr operator(SqlKind kind, ComparisonType type, Expr left, Expr right) {
    if (kind == SqlKind.IS_NOT_DISTINCT_FROM || kind == SqlKind.IS_DISTINCT_FROM) {
      return (row, context) -> {
        Object a = left.eval(row, context);
        Object b = right.eval(row, context);
        boolean same = (a == null || b == null) ? a == b : type.compare(a, b) == 0;
        return Truth.of(same == (kind == SqlKind.IS_NOT_DISTINCT_FROM));
      };
    }
    return (row, context) -> {
      Object a = left.eval(row, context);
      Object b = a == null ? null : right.eval(row, context);
      return b == null ? null : Truth.of(holds(kind, type.compare(a, b)));
    };
  }

  private static boolean holds(SqlKind kind, int order) {
    return switch (kind) {
      case EQUALS -> order == 0;
      case NOT_EQUALS -> order != 0;
      case LESS_THAN -> order < 0;
      case LESS_THAN_OR_EQUAL -> order <= 0;
      case GREATER_THAN -> order > 0;
      default -> order >= 0;
    };
  }

  /** Compares the converted rows that form the two halves of the expression's input row. */
  public static Expr ofHalves(SqlKind kind, List<ComparisonType> types) {
    int width = types.size();
    return Logic.and(
        IntStream.range(0, width)
            .mapToObj(i ->
                operator(
                    kind, types.get(i), (row, context) -> row[i], (row, context) -> row[width + i]))
            .toList());
  }

  /** The operands are the value and the items of the list. */
  public static Expr in(RexCall call, List<Expr> operands) {
    List<RexNode> nodes = call.getOperands();
    List<ComparisonType> types =
        ComparisonType.ofList(nodes.getFirst(), nodes.subList(1, nodes.size()));
    Expr[] items = new Expr[types.size()];
    Arrays.setAll(items, i -> comparand(call, operands, i + 1, types.get(i).right()));
    Expr first = operands.getFirst();
    return (row, context) -> {
      Object value = first.eval(row, context);
      if (value == null) {
        return null;
      }
      boolean unknown = false;
      for (int i = 0; i < items.length; i++) {
        Object item = items[i].eval(row, context);
        ComparisonType type = types.get(i);
        if (item == null) {
          unknown = true;
        } else if (type.compare(type.left().convert(value, context), item) == 0) {
          return Truth.TRUE;
        }
      }
      return unknown ? null : Truth.FALSE;
    };
  }

  private static ColumnType extremeType(List<ColumnType> arguments) {
    // Reports conflicting collations as error 1267.
    Derivation.combine(arguments, "least or greatest");
    ColumnType type = FunctionRegistry.widest(arguments);
    return switch (type.kind()) {
      case JSON, ENUM, SET -> MySqlTypes.string(MySqlTypes.length(type), type.collation());
      default -> type;
    };
  }

  /** The arguments are compared in the result's type. Beside a date, strings are read as dates. */
  private static CallCompiler extreme(int sign) {
    return (call, operands) -> {
      ColumnType result = MySqlTypes.columnType(call.getType());
      ColumnType date = Coercion.dateInString(call);
      Converter normalize = date == null ? Converter.IDENTITY : dateText(date);
      Expr[] arguments = new Expr[operands.size()];
      Arrays.setAll(
          arguments,
          i ->
              toExtremeType(call.getOperands().get(i), result)
                  .andThen(normalize)
                  .applyTo(operands.get(i)));
      return (row, context) -> extreme(arguments, sign, result.collation(), row, context);
    };
  }

  private static Converter toExtremeType(RexNode argument, ColumnType result) {
    ColumnType type = MySqlTypes.columnType(argument.getType());
    return MySqlTypes.isText(type.kind()) && MySqlTypes.isText(result.kind())
        ? StringConversion.implicit(type, result.collation(), "least or greatest")
        : Casts.converter(argument, result);
  }

  /** Gives a valid date the standard format, in which dates sort as strings do. */
  private static Converter dateText(ColumnType type) {
    return (value, context) -> {
      ColumnType shown =
          type.kind() == TypeKind.DATE
              ? type
              : MySqlTypes.temporal(
                  TypeKind.DATETIME, Math.max(type.scale(), TemporalTypes.digits(type, value)));
      Object date = Casts.temporal(value, shown, context);
      return date == null ? value : ValueText.of(date, shown);
    };
  }

  private static Object extreme(
      Expr[] arguments, int sign, Collation collation, Object[] row, EvalContext context) {
    Object best = null;
    for (Expr argument : arguments) {
      Object value = argument.eval(row, context);
      if (value == null) {
        return null;
      }
      if (best == null || (Comparison.compare(value, best, collation) < 0) == (sign < 0)) {
        best = value;
      }
    }
    return best;
  }

  private static Expr interval(RexCall call, List<Expr> operands) {
    Expr[] numbers = new Expr[operands.size()];
    Arrays.setAll(numbers, i -> Coercion.NUMBER.apply(call.getOperands().get(i), operands.get(i)));
    return (row, context) -> {
      Object value = numbers[0].eval(row, context);
      if (value == null) {
        return -1L;
      }
      for (int i = 1; i < numbers.length; i++) {
        Object limit = numbers[i].eval(row, context);
        if (limit != null && Comparison.compare(limit, value, Collation.BINARY) > 0) {
          return i - 1L;
        }
      }
      return numbers.length - 1L;
    };
  }
}
