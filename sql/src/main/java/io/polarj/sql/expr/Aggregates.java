package io.polarj.sql.expr;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.json.JsonOrder;
import io.polarj.sql.type.MySqlTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;

/** Accumulators for the aggregate calls of bound queries; DISTINCT is handled inside. */
public final class Aggregates {
  private Aggregates() {}

  /**
   * A maker of accumulators for the call. {@code add} is given the values of the call's {@code
   * argList} in order (none for COUNT(*)), and after them those of its collation's fields.
   */
  public static Supplier<Accumulator> accumulator(AggregateCall call, RelNode input) {
    List<ColumnType> types = new ArrayList<>();
    for (int field : call.getArgList()) {
      types.add(MySqlTypes.columnType(input.getRowType().getFieldList().get(field).getType()));
    }
    Supplier<Accumulator> plain = plain(call, types, input);
    int arguments = types.size();
    return call.isDistinct() ? () -> new Distinct(plain.get(), types, arguments) : plain;
  }

  private static Supplier<Accumulator> plain(
      AggregateCall call, List<ColumnType> types, RelNode input) {
    ColumnType first = types.isEmpty() ? MySqlTypes.NULL : types.get(0);
    ColumnType result = MySqlTypes.columnType(call.getType());
    return switch (call.getAggregation().getName()) {
      case "COUNT" -> () -> new Count(types.size());
      case "SUM", "$SUM0" -> () -> new Sum(first, result, false);
      case "AVG" -> () -> new Sum(first, result, true);
      case "MIN" -> () -> new Extreme(first, -1);
      case "MAX" -> () -> new Extreme(first, 1);
      case "ANY_VALUE", "SINGLE_VALUE" ->
          () -> new First(call.getAggregation().getName().equals("SINGLE_VALUE"));
      case "GROUP_CONCAT" -> () -> new GroupConcat(call, types, input);
      case "GROUPING" -> () -> new GroupingMask(call.getArgList());
      case "JSON_ARRAYAGG", "JSON_OBJECTAGG" -> JsonAggregate::new;
      case "BIT_AND" -> () -> new Bits(first, '&');
      case "BIT_OR" -> () -> new Bits(first, '|');
      case "BIT_XOR" -> () -> new Bits(first, '^');
      case "STDDEV_POP" -> () -> new Variance(false, true);
      case "STDDEV_SAMP" -> () -> new Variance(true, true);
      case "VAR_POP" -> () -> new Variance(false, false);
      case "VAR_SAMP" -> () -> new Variance(true, false);
      default -> throw SqlError.NOT_SUPPORTED_YET.with(call.getAggregation().getName());
    };
  }

  /** A value of a row as expressions take it. */
  static Object operand(Object value, ColumnType type) {
    return value instanceof Long bits && MySqlTypes.isUnsigned64(type)
        ? Values.unsigned(bits)
        : value instanceof Float number ? (Object) number.doubleValue() : value;
  }

  /** The same where order matters: a JSON document is what it holds, not its text. */
  static Object compared(Object value, ColumnType type) {
    return type.kind() == TypeKind.JSON ? JsonValues.of(value, type) : operand(value, type);
  }

  private static final class Count implements Accumulator {
    private final int arguments;
    private long count;

    Count(int arguments) {
      this.arguments = arguments;
    }

    @Override
    public void add(Object[] values, EvalContext context) {
      for (int i = 0; i < arguments; i++) {
        if (values[i] == null) {
          return;
        }
      }
      count++;
    }

    @Override
    public Object result(EvalContext context) {
      return count;
    }

    @Override
    public boolean remove(Object[] values, EvalContext context) {
      count -= values[0] == null ? 0 : 1;
      return true;
    }
  }

  /** SUM and AVG. Integers are added in a long until it overflows. */
  private static final class Sum implements Accumulator {
    private final ColumnType argument;
    private final Converter toNumber;
    private final ColumnType result;
    private final boolean average;
    private long count;
    private long whole;
    private BigDecimal exact = BigDecimal.ZERO;
    private double real;

    Sum(ColumnType argument, ColumnType result, boolean average) {
      this.argument = argument;
      this.toNumber = Coercion.NUMBER.from(argument);
      this.result = result;
      this.average = average;
    }

    @Override
    public void add(Object[] values, EvalContext context) {
      if (values[0] == null) {
        return;
      }
      count++;
      Number number = (Number) toNumber.convert(operand(values[0], argument), context);
      if (result.kind() == TypeKind.DOUBLE) {
        real += number.doubleValue();
      } else if (number instanceof Long value) {
        long sum = whole + value;
        if (((whole ^ sum) & (value ^ sum)) < 0) {
          exact = exact.add(BigDecimal.valueOf(whole));
          whole = value;
        } else {
          whole = sum;
        }
      } else {
        exact = exact.add(Values.decimal(number));
      }
    }

    @Override
    public boolean remove(Object[] values, EvalContext context) {
      if (values[0] == null) {
        return true;
      }
      if (result.kind() == TypeKind.DOUBLE) {
        return false; // Subtraction would not undo the rounding.
      }
      count--;
      exact =
          exact.subtract(
              Values.decimal((Number) toNumber.convert(operand(values[0], argument), context)));
      return true;
    }

    @Override
    public Object result(EvalContext context) {
      if (count == 0) {
        return null;
      }
      if (result.kind() == TypeKind.DOUBLE) {
        if (Double.isInfinite(real)) {
          throw SqlError.DATA_OUT_OF_RANGE.with("DOUBLE", average ? "avg" : "sum");
        }
        return average ? real / count : real;
      }
      BigDecimal sum = exact.add(BigDecimal.valueOf(whole));
      if (average) {
        return Numbers.divide(sum, BigDecimal.valueOf(count), context);
      }
      if (MySqlTypes.isInteger(result)) {
        return sum.longValue();
      }
      return sum;
    }
  }

  private static final class Extreme implements Accumulator {
    private final ColumnType type;
    private final Collation collation;
    private final int sign;
    private Object best;

    Extreme(ColumnType type, int sign) {
      this.type = type;
      this.collation = type.collation();
      this.sign = sign;
    }

    @Override
    public void add(Object[] values, EvalContext context) {
      Object value = values[0];
      if (value != null
          && (best == null
              || Comparison.compare(compared(value, type), compared(best, type), collation) * sign
                  > 0)) {
        best = value;
      }
    }

    @Override
    public Object result(EvalContext context) {
      return best;
    }

    @Override
    public boolean remove(Object[] values, EvalContext context) {
      return values[0] == null
          || Comparison.compare(compared(values[0], type), compared(best, type), collation) != 0;
    }
  }

  /** ANY_VALUE; or SINGLE_VALUE, which refuses a second row. */
  private static final class First implements Accumulator {
    private final boolean single;
    private boolean seen;
    private Object value;

    First(boolean single) {
      this.single = single;
    }

    @Override
    public void add(Object[] values, EvalContext context) {
      if (seen && single) {
        throw SqlError.SUBQUERY_NO_1_ROW.with();
      }
      if (!seen) {
        seen = true;
        value = values[0];
      }
    }

    @Override
    public Object result(EvalContext context) {
      return value;
    }
  }

  private static final class Bits implements Accumulator {
    private final ColumnType type;
    private final char operator;
    private long bits;

    Bits(ColumnType type, char operator) {
      this.type = type;
      this.operator = operator;
      this.bits = operator == '&' ? -1 : 0;
    }

    @Override
    public void add(Object[] values, EvalContext context) {
      if (values[0] == null) {
        return;
      }
      long value = (Long) Coercion.BITS.from(type).convert(operand(values[0], type), context);
      switch (operator) {
        case '&' -> bits &= value;
        case '|' -> bits |= value;
        default -> bits ^= value;
      }
    }

    @Override
    public Object result(EvalContext context) {
      return bits;
    }
  }

  /** By Welford's recurrence. */
  private static final class Variance implements Accumulator {
    private final boolean sample;
    private final boolean root;
    private long count;
    private double mean;
    private double squares;

    Variance(boolean sample, boolean root) {
      this.sample = sample;
      this.root = root;
    }

    @Override
    public void add(Object[] values, EvalContext context) {
      if (values[0] == null) {
        return;
      }
      double value = Values.toDouble(values[0]);
      count++;
      double delta = value - mean;
      mean += delta / count;
      squares += delta * (value - mean);
    }

    @Override
    public Object result(EvalContext context) {
      if (count == 0 || (sample && count == 1)) {
        return null;
      }
      double variance = squares / (sample ? count - 1 : count);
      if (!Double.isFinite(variance)) {
        throw SqlError.DATA_OUT_OF_RANGE.with("DOUBLE", root ? "std" : "variance");
      }
      return root ? Math.sqrt(variance) : variance;
    }
  }

  /** Lets each combination of values through once. */
  private static final class Distinct implements Accumulator {
    private final Accumulator target;
    private final List<ColumnType> types;
    private final int arguments;
    private final Set<List<Object>> seen = new HashSet<>();

    Distinct(Accumulator target, List<ColumnType> types, int arguments) {
      this.target = target;
      this.types = types;
      this.arguments = arguments;
    }

    @Override
    public void add(Object[] values, EvalContext context) {
      List<Object> key = new ArrayList<>(arguments);
      for (int i = 0; i < arguments; i++) {
        key.add(values[i] == null ? null : key(values[i], types.get(i)));
      }
      if (!key.contains(null) && seen.add(key)) {
        context.keep(values);
        target.add(values, context);
      }
    }

    @Override
    public Object result(EvalContext context) {
      return target.result(context);
    }
  }

  /** An object that equals those of equal values. */
  public static Object key(Object value, ColumnType type) {
    return switch (value) {
      case String text when type.kind() == TypeKind.JSON -> JsonOrder.key(text);
      case String text -> ByteBuffer.wrap(CollationOrder.sortKey(type.collation(), text));
      case byte[] bytes -> ByteBuffer.wrap(Arrays.copyOf(bytes, bytes.length));
      case BigDecimal number -> number.setScale(type.scale(), RoundingMode.HALF_UP);
      case Double number -> number == 0 ? (Object) 0.0 : number;
      default -> value;
    };
  }
}
