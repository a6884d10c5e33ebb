package io.polarj.sql.expr.aggregate;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.JsonValues;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.Numbers;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Join;

/** Accumulators for the aggregate calls of bound queries. */
public final class Aggregates {
  private static final int ACCUMULATOR_BYTES = 96;

  /** Each group reserves the declared length of a string up to this many characters. */
  private static final int MAX_RESERVED_LENGTH = 1024;

  private static final Set<String> ROUNDING =
      Set.of("SUM", "$SUM0", "AVG", "STDDEV_POP", "STDDEV_SAMP", "VAR_POP", "VAR_SAMP");

  private Aggregates() {}

  /**
   * Returns a factory of accumulators for the call. {@code add} receives the values of the call's
   * {@code argList} in order (none for COUNT(*)), followed by the values of its sort fields.
   */
  public static Aggregation accumulator(AggregateCall call, RelNode input) {
    List<ColumnType> types = new ArrayList<>();
    for (int field : call.getArgList()) {
      types.add(MySqlTypes.columnType(input.getRowType().getFieldList().get(field).getType()));
    }
    long stateBytes = stateBytes(call);
    if (rounds(call) && !roundsByOrder(call, input)) {
      String name = call.getAggregation().getName();
      return new Aggregation(
          ExactMoments.of(name, types.getFirst()),
          call.isDistinct() ? List.copyOf(types) : List.of(),
          stateBytes + ExactMoments.maxBytes(name, types.getFirst()),
          !call.isDistinct());
    }
    return new Aggregation(
        plain(call, types, input),
        call.isDistinct() ? List.copyOf(types) : List.of(),
        stateBytes,
        !call.isDistinct() && stateBytes != Aggregation.UNBOUNDED && isAssociative(call));
  }

  /**
   * The call over the results of finer groups instead of their rows, or null if those do not
   * suffice. AVG then takes a sum and a count, GROUPING nothing, and every other call its own
   * result.
   */
  public static Aggregation ofFinerGroups(AggregateCall call, RelNode input) {
    Aggregation own = accumulator(call, input);
    ColumnType result = MySqlTypes.columnType(call.getType());
    String name = call.getAggregation().getName();
    Supplier<Accumulator> maker =
        switch (name) {
          case "MIN", "MAX", "ANY_VALUE", "GROUPING" -> own;
          case "COUNT", "SUM" -> () -> new Sum(result, result, false);
          case "AVG" -> () -> new AverageOfSums();
          default -> null;
        };
    return maker != null && !rounds(call) && (own.mergeable() || name.equals("GROUPING"))
        ? new Aggregation(maker, List.of(), own.stateBytes(), false)
        : null;
  }

  public static boolean hasBoundedState(AggregateCall call) {
    return stateBytes(call) != Aggregation.UNBOUNDED;
  }

  private static long stateBytes(AggregateCall call) {
    ColumnType result = MySqlTypes.columnType(call.getType());
    if (call.getAggregation().getName().equals("GROUP_CONCAT")) {
      return Aggregation.UNBOUNDED;
    }
    return switch (result.kind()) {
      case CHAR, VARCHAR, BINARY, VARBINARY, ENUM, SET ->
          result.length() <= MAX_RESERVED_LENGTH
              ? ACCUMULATOR_BYTES + 2L * result.length()
              : Aggregation.UNBOUNDED;
      case TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, JSON -> Aggregation.UNBOUNDED;
      case TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB, GEOMETRY, VECTOR -> Aggregation.UNBOUNDED;
      default -> ACCUMULATOR_BYTES;
    };
  }

  /**
   * Whether another order of the input's rows can change the last digits of the result. The order
   * of joined or grouped rows depends on the plan, so these are added exactly. Others are added in
   * their order, as in MySQL.
   */
  public static boolean roundsByOrder(AggregateCall call, RelNode input) {
    return rounds(call) && !joinsOrGroups(input);
  }

  private static boolean rounds(AggregateCall call) {
    return ROUNDING.contains(call.getAggregation().getName())
        && MySqlTypes.columnType(call.getType()).kind() == TypeKind.DOUBLE;
  }

  private static boolean joinsOrGroups(RelNode rel) {
    return rel instanceof Join
        || rel instanceof Aggregate
        || rel.getInputs().stream().anyMatch(Aggregates::joinsOrGroups);
  }

  /** The rounding of floating-point sums depends on the order of the additions. */
  private static boolean isAssociative(AggregateCall call) {
    return switch (call.getAggregation().getName()) {
      case "COUNT", "MIN", "MAX", "ANY_VALUE", "BIT_AND", "BIT_OR", "BIT_XOR" -> true;
      case "SUM", "$SUM0", "AVG" -> MySqlTypes.columnType(call.getType()).kind() != TypeKind.DOUBLE;
      default -> false;
    };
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
      case "ST_COLLECT" -> GeometryAggregate::new;
      case "BIT_AND" -> bits(first, result, '&');
      case "BIT_OR" -> bits(first, result, '|');
      case "BIT_XOR" -> bits(first, result, '^');
      case "STDDEV_POP" -> () -> new Variance(false, true);
      case "STDDEV_SAMP" -> () -> new Variance(true, true);
      case "VAR_POP" -> () -> new Variance(false, false);
      case "VAR_SAMP" -> () -> new Variance(true, false);
      default -> throw SqlError.NOT_SUPPORTED_YET.with(call.getAggregation().getName());
    };
  }

  private static Supplier<Accumulator> bits(ColumnType argument, ColumnType result, char operator) {
    return MySqlTypes.isBinary(result)
        ? () -> new BitStringAggregate(operator, result.length())
        : () -> new Bits(argument, operator);
  }

  /** Converts a row value to the representation used in expressions. */
  public static Object operand(Object value, ColumnType type) {
    return value instanceof Long bits && MySqlTypes.isUnsigned64(type)
        ? Values.unsigned(bits)
        : value instanceof Float number ? (Object) number.doubleValue() : value;
  }

  /** Like {@link #operand}, but a JSON document is ordered by its value instead of its text. */
  static Object compared(Object value, ColumnType type) {
    return switch (type.kind()) {
      case JSON -> JsonValues.of(value, type);
      case SET -> ValueText.of(value, type);
      default -> operand(value, type);
    };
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

    @Override
    public void merge(Accumulator later, EvalContext context) {
      count += ((Count) later).count;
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
    public void merge(Accumulator later, EvalContext context) {
      Sum other = (Sum) later;
      count += other.count;
      exact = exact.add(other.exact).add(BigDecimal.valueOf(other.whole));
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

  private static final class AverageOfSums implements Accumulator {
    private BigDecimal sum = BigDecimal.ZERO;
    private long count;

    @Override
    public void add(Object[] values, EvalContext context) {
      if (values[0] instanceof Number part) {
        sum = sum.add(Values.decimal(part));
        count += (Long) values[1];
      }
    }

    @Override
    public Object result(EvalContext context) {
      return count == 0 ? null : Numbers.divide(sum, BigDecimal.valueOf(count), context);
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
    public void merge(Accumulator later, EvalContext context) {
      add(new Object[] {((Extreme) later).best}, context);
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

  /** ANY_VALUE, and SINGLE_VALUE, which rejects a second row. */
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
    public void merge(Accumulator later, EvalContext context) {
      First other = (First) later;
      if (other.seen) {
        add(new Object[] {other.value}, context);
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
      combine((Long) Coercion.BITS.from(type).convert(operand(values[0], type), context));
    }

    @Override
    public void merge(Accumulator later, EvalContext context) {
      combine(((Bits) later).bits);
    }

    private void combine(long value) {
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

  /** Uses Welford's algorithm. */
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
}
