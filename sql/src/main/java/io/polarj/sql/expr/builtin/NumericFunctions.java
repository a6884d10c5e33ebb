package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.convert.Coercion.DOUBLE;
import static io.polarj.sql.expr.convert.Coercion.INTEGER;
import static io.polarj.sql.expr.convert.Coercion.NUMBER;
import static io.polarj.sql.expr.convert.Coercion.TEXT;
import static io.polarj.sql.expr.function.CallCompiler.define;
import static io.polarj.sql.expr.function.CallCompiler.defineOptional;
import static io.polarj.sql.expr.function.FunctionRegistry.alias;
import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.dynamic;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;
import static io.polarj.sql.expr.function.FunctionRegistry.text;
import static io.polarj.sql.expr.function.Volatility.VOLATILE;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.compare.Comparisons;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.Numbers;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;

/** Mathematical functions. */
public final class NumericFunctions {
  private static final FunctionDef.TypeRule REAL = always(MySqlTypes.DOUBLE);
  private static final Pattern IPV4 = Pattern.compile("(\\d{1,9}\\.){0,3}\\d{1,9}");

  private NumericFunctions() {}

  public static void register() {
    strict("DIV", 2, 2, always(MySqlTypes.BIGINT), (CallCompiler) Numbers::operator);
    define(
        "XOR",
        always(MySqlTypes.TRUTH),
        List.of(NUMBER, NUMBER),
        (a, c) -> Truth.of(Truth.isTrue(a[0]) != Truth.isTrue(a[1])));
    dynamic("RAND", VOLATILE, 0, 1, REAL, (CallCompiler) NumericFunctions::random);
    define(
        "INET_ATON",
        always(MySqlTypes.UNSIGNED_BIGINT),
        List.of(TEXT),
        (a, c) -> addressNumber((String) a[0]));
    define(
        "INET_NTOA",
        always(ColumnType.varchar(31)),
        List.of(INTEGER),
        (a, c) -> addressText((Long) a[0]));
    rounding();
    transcendental();
    BitFunctions.register();
    Comparisons.register();
  }

  private static void rounding() {
    FunctionDef.TypeRule same = NumericFunctions::argumentType;
    FunctionDef.TypeRule whole = types -> wholeType(argumentType(types));
    FunctionDef.ValueRule rounded = NumericFunctions::roundedType;
    preserving(
        "ABS",
        1,
        1,
        same,
        (a, c) ->
            a[0] instanceof BigDecimal exact ? exact.abs() : (Object) Math.abs((Double) a[0]));
    define(
        "SIGN", always(MySqlTypes.BIGINT), List.of(DOUBLE), (a, c) -> Math.signum((Double) a[0]));
    preserving("CEIL", 1, 1, whole, (a, c) -> round(a[0], 0, RoundingMode.CEILING));
    alias("CEILING", "CEIL");
    preserving("FLOOR", 1, 1, whole, (a, c) -> round(a[0], 0, RoundingMode.FLOOR));
    preserving(
        "ROUND",
        1,
        2,
        rounded,
        (a, c) -> round(a[0], a.length > 1 ? (Long) a[1] : 0, RoundingMode.HALF_UP));
    preserving("TRUNCATE", 2, 2, rounded, (a, c) -> round(a[0], (Long) a[1], RoundingMode.DOWN));
  }

  /** A function that is exact for an exact argument: it receives a BigDecimal or a Double. */
  private static void preserving(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Implementation body) {
    CallCompiler compiler =
        (call, operands) ->
            CallCompiler.of(
                    List.of(
                        NumericTypes.isApproximate(MySqlTypes.columnType(call.getType()))
                            ? DOUBLE
                            : Coercion.DECIMAL,
                        INTEGER),
                    body)
                .compile(call, operands);
    strict(name, min, max, type, compiler);
  }

  private static ColumnType argumentType(List<ColumnType> types) {
    ColumnType type = NumericTypes.unaryOperand(types.getFirst());
    return MySqlTypes.isInteger(type) ? NumericTypes.bigint(type.unsigned()) : type;
  }

  private static ColumnType wholeType(ColumnType type) {
    if (type.kind() != TypeKind.DECIMAL) {
      return NumericTypes.isApproximate(type) ? MySqlTypes.DOUBLE : type;
    }
    int digits = NumericTypes.wholeDigits(type) + 1;
    return digits <= 18 ? MySqlTypes.BIGINT : MySqlTypes.decimal(digits, 0);
  }

  /** Unless the number of decimals is a literal, the result keeps the argument's scale. */
  private static ColumnType roundedType(List<ColumnType> types, List<Object> constants) {
    ColumnType type = argumentType(types);
    if (type.kind() != TypeKind.DECIMAL) {
      return wholeType(type);
    }
    Object decimals = types.size() == 1 ? 0L : constants.get(1);
    int scale =
        decimals instanceof Number || decimals instanceof String
            ? Math.clamp(Values.toLong(decimals), 0, type.scale())
            : type.scale();
    return MySqlTypes.decimal(NumericTypes.wholeDigits(type) + 1 + scale, scale);
  }

  private static Object round(Object value, long decimals, RoundingMode mode) {
    int scale = Math.clamp(decimals, -400, 400);
    if (value instanceof BigDecimal exact) {
      scale = Math.min(scale, MySqlTypes.MAX_SCALE);
      return scale >= exact.scale()
          ? exact
          : exact.setScale(scale, mode).setScale(Math.max(0, scale));
    }
    double number = (Double) value;
    double unit = Double.parseDouble("1e" + Math.abs(scale));
    double scaled = scale < 0 ? number / unit : number * unit;
    if (!Double.isFinite(scaled) || Double.isInfinite(unit)) {
      return scale < 0 ? 0.0 : number;
    }
    double whole =
        switch (mode) {
          case CEILING -> Math.ceil(scaled);
          case FLOOR -> Math.floor(scaled);
          case DOWN -> scaled < 0 ? Math.ceil(scaled) : Math.floor(scaled);
          default -> Math.rint(scaled);
        };
    return finite(scale < 0 ? whole * unit : whole / unit, "round", value);
  }

  private static void transcendental() {
    real("SQRT", Math::sqrt);
    real("EXP", Math::exp);
    real("SIN", Math::sin);
    real("COS", Math::cos);
    real("TAN", Math::tan);
    real("COT", x -> 1 / Math.tan(x));
    real("ASIN", Math::asin);
    real("ACOS", Math::acos);
    real("DEGREES", Math::toDegrees);
    real("RADIANS", Math::toRadians);
    define("LN", REAL, List.of(DOUBLE), (a, c) -> logarithm(Math.log((Double) a[0]), c));
    define("LOG2", REAL, List.of(DOUBLE), (a, c) -> logarithm(log2((Double) a[0]), c));
    define("LOG10", REAL, List.of(DOUBLE), (a, c) -> logarithm(Math.log10((Double) a[0]), c));
    defineOptional(
        "LOG",
        REAL,
        List.of(DOUBLE, DOUBLE),
        (a, c) -> {
          double first = Math.log((Double) a[0]);
          return logarithm(
              a.length == 1 || !Double.isFinite(first) ? first : Math.log((Double) a[1]) / first,
              c);
        });
    defineOptional(
        "ATAN",
        REAL,
        List.of(DOUBLE, DOUBLE),
        (a, c) ->
            a.length == 1 ? Math.atan((Double) a[0]) : Math.atan2((Double) a[0], (Double) a[1]));
    alias("ATAN2", "ATAN");
    define(
        "POW",
        REAL,
        List.of(DOUBLE, DOUBLE),
        (a, c) -> finite(Math.pow((Double) a[0], (Double) a[1]), "pow", a));
    alias("POWER", "POW");
    define(
        "PI", always(NumericTypes.approximate(TypeKind.DOUBLE, 6)), List.of(), (a, c) -> Math.PI);
  }

  /** An argument outside the function's domain gives NULL. */
  private static void real(String name, DoubleUnaryOperator operator) {
    String lowerName = name.toLowerCase(Locale.ROOT);
    define(
        name,
        REAL,
        List.of(DOUBLE),
        (a, c) -> {
          double result = operator.applyAsDouble((Double) a[0]);
          return Double.isNaN(result) ? null : finite(result, lowerName, a);
        });
  }

  private static Double finite(double result, String function, Object... arguments) {
    if (!Double.isFinite(result)) {
      throw SqlError.DATA_OUT_OF_RANGE.with(
          "DOUBLE",
          Arrays.stream(arguments)
              .map(Values::toText)
              .collect(Collectors.joining(",", function + "(", ")")));
    }
    return result;
  }

  /** Splitting off the exponent makes the result exact for powers of two. */
  private static double log2(double x) {
    int exponent = Math.getExponent(x) + (x < 1 ? 1 : 0);
    return exponent + Math.log(Math.scalb(x, -exponent)) / Math.log(2);
  }

  private static Double logarithm(double result, EvalContext context) {
    if (Double.isFinite(result)) {
      return result;
    }
    context.warnOrThrow(SqlError.INVALID_ARGUMENT_FOR_LOGARITHM);
    return null;
  }

  /** A constant seed starts one sequence for the statement; any other seed restarts it per row. */
  private static Expr random(RexCall call, List<Expr> operands) {
    if (operands.isEmpty()) {
      return (row, context) -> ThreadLocalRandom.current().nextDouble();
    }
    boolean constant = Volatility.isConstant(call.getOperands().getFirst());
    Expr seed = Coercion.BITS.apply(call.getOperands().getFirst(), operands.getFirst());
    return (row, context) -> {
      context.requireSessionThread();
      Supplier<SeededRandom> start =
          () -> new SeededRandom(seed.eval(row, context) instanceof Long given ? given : 0);
      return (constant ? context.state(seed, SeededRandom.class, start) : start.get()).next();
    };
  }

  /** Produces the sequence of MySQL's RAND(seed). */
  private static final class SeededRandom {
    private static final long MODULUS = (1 << 30) - 1;
    private long first;
    private long second;

    SeededRandom(long seed) {
      first = ((seed * 0x10001 + 55_555_555) & 0xffffffffL) % MODULUS;
      second = ((seed * 0x10000001) & 0xffffffffL) % MODULUS;
    }

    double next() {
      first = (first * 3 + second) % MODULUS;
      second = (first + second + 33) % MODULUS;
      return (double) first / MODULUS;
    }
  }

  /** In a short address such as 127.1, the last number is the last byte. */
  private static Long addressNumber(String text) {
    if (!IPV4.matcher(text).matches()) {
      return null;
    }
    String[] parts = text.split("\\.", -1);
    long address = 0;
    for (int i = 0; i < parts.length; i++) {
      long part = Long.parseLong(parts[i]);
      if (part > 255) {
        return null;
      }
      address |= part << (i == parts.length - 1 ? 0 : 24 - 8 * i);
    }
    return address;
  }

  private static String addressText(long address) {
    return address >>> 32 != 0
        ? null
        : IntStream.of(24, 16, 8, 0)
            .mapToObj(shift -> Long.toString((address >> shift) & 255))
            .collect(Collectors.joining("."));
  }
}
