package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.convert.Coercion.BITS;
import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;
import static io.polarj.sql.expr.function.FunctionRegistry.text;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexNode;

/**
 * The bit operators, on 64-bit integers or on binary strings, and the conversions between bases.
 */
final class BitFunctions {
  private BitFunctions() {}

  static void register() {
    bitwise("&", (a, b) -> a & b);
    bitwise("|", (a, b) -> a | b);
    bitwise("^", (a, b) -> a ^ b);
    operator(
        "~",
        1,
        1,
        (a, c) -> Values.unsigned(~(Long) a[0]),
        (a, c) -> combine((byte[]) a[0], (byte[]) a[0], (x, _) -> ~x));
    operator(
        "<<",
        2,
        1,
        (a, c) -> isShift(a[1], Long.SIZE) ? Values.unsigned((Long) a[0] << (Long) a[1]) : 0L,
        (a, c) -> shift((byte[]) a[0], a[1], 1));
    operator(
        ">>",
        2,
        1,
        (a, c) -> isShift(a[1], Long.SIZE) ? Values.unsigned((Long) a[0] >>> (Long) a[1]) : 0L,
        (a, c) -> shift((byte[]) a[0], a[1], -1));
    CallCompiler count =
        (call, operands) ->
            CallCompiler.of(
                    List.of(
                        MySqlTypes.isBinary(
                                MySqlTypes.columnType(call.getOperands().getFirst().getType()))
                            ? Coercion.NONE
                            : BITS),
                    (a, c) ->
                        a[0] instanceof Long bits
                            ? Long.bitCount(bits)
                            : new BigInteger(1, Values.toBytes(a[0])).bitCount())
                .compile(call, operands);
    strict("BIT_COUNT", 1, 1, always(MySqlTypes.BIGINT), count);
    base("CONV", 3, (a, c) -> convert(a[0], (Long) a[1], (Long) a[2]));
    base("BIN", 1, (a, c) -> convert(a[0], 10, 2));
    base("OCT", 1, (a, c) -> convert(a[0], 10, 8));
  }

  private static void bitwise(String name, LongBinaryOperator operator) {
    operator(
        name,
        2,
        2,
        (a, c) -> Values.unsigned(operator.applyAsLong((Long) a[0], (Long) a[1])),
        (a, c) -> combine((byte[]) a[0], (byte[]) a[1], operator));
  }

  /** Bytes are used if the first {@code deciding} operands are binary, and not all are literals. */
  private static void operator(
      String name,
      int arity,
      int deciding,
      FunctionDef.Implementation onIntegers,
      FunctionDef.Implementation onBytes) {
    FunctionDef.ValueRule type =
        (types, constants) ->
            types.stream().limit(deciding).allMatch(MySqlTypes::isBinary)
                    && IntStream.range(0, deciding)
                        .anyMatch(i ->
                            types.get(i) != MySqlTypes.NULL
                                && !(constants.get(i) instanceof byte[]))
                ? MySqlTypes.binary(MySqlTypes.length(types.getFirst()))
                : MySqlTypes.UNSIGNED_BIGINT;
    CallCompiler bytes =
        CallCompiler.of(List.of(Coercion.BYTES, deciding == 2 ? Coercion.BYTES : BITS), onBytes);
    CallCompiler integers = CallCompiler.of(List.of(BITS), onIntegers);
    CallCompiler either =
        (call, operands) ->
            (MySqlTypes.isBinary(MySqlTypes.columnType(call.getType())) ? bytes : integers)
                .compile(call, operands);
    strict(name, arity, arity, type, either);
  }

  private static byte[] combine(byte[] a, byte[] b, LongBinaryOperator operator) {
    if (a.length != b.length) {
      throw SqlError.INVALID_BITWISE_OPERANDS_SIZE.with();
    }
    byte[] result = new byte[a.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = (byte) operator.applyAsLong(a[i], b[i]);
    }
    return result;
  }

  private static boolean isShift(Object distance, long width) {
    return Long.compareUnsigned((Long) distance, width) < 0;
  }

  private static byte[] shift(byte[] bytes, Object distance, int direction) {
    byte[] result = new byte[bytes.length];
    if (isShift(distance, 8L * bytes.length)) {
      byte[] shifted =
          new BigInteger(1, bytes).shiftLeft(direction * Values.toInt(distance)).toByteArray();
      int kept = Math.min(shifted.length, result.length);
      System.arraycopy(shifted, shifted.length - kept, result, result.length - kept, kept);
    }
    return result;
  }

  /** The first argument is read as digits, unless it is a BIT or a hexadecimal literal. */
  private static void base(String name, int arity, FunctionDef.Implementation body) {
    CallCompiler compiler =
        (call, operands) -> {
          RexNode first = call.getOperands().getFirst();
          boolean bits =
              Coercion.isHexLiteral(first)
                  || MySqlTypes.columnType(first.getType()).kind() == TypeKind.BIT;
          return CallCompiler.of(List.of(bits ? BITS : Coercion.TEXT, Coercion.INTEGER), body)
              .compile(call, operands);
        };
    strict(name, arity, arity, always(ColumnType.varchar(65)), compiler);
  }

  /** A negative base means a signed number. */
  private static String convert(Object value, long from, long to) {
    if (!isBase(from) || !isBase(to) || value.equals("")) {
      return null;
    }
    long bits = value instanceof String text ? parse(text.strip(), (int) from) : (Long) value;
    return (to < 0 ? Long.toString(bits, (int) -to) : Long.toUnsignedString(bits, (int) to))
        .toUpperCase(Locale.ROOT);
  }

  private static boolean isBase(long base) {
    return Math.abs(base) >= 2 && Math.abs(base) <= 36;
  }

  private static long parse(String text, int base) {
    boolean negative = text.startsWith("-");
    int radix = Math.abs(base);
    BigInteger size = BigInteger.ZERO;
    for (int i = negative || text.startsWith("+") ? 1 : 0;
        i < text.length()
            && Character.digit(text.charAt(i), radix) >= 0
            && size.bitLength() <= Long.SIZE;
        i++) {
      size =
          size.multiply(BigInteger.valueOf(radix))
              .add(BigInteger.valueOf(Character.digit(text.charAt(i), radix)));
    }
    BigInteger number = negative ? size.negate() : size;
    return base < 0
        ? Values.clamp(new BigDecimal(number))
        : size.bitLength() > Long.SIZE ? -1 : number.longValue();
  }
}
