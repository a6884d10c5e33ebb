package io.polarj.sql.bind.describe;

import static io.polarj.sql.value.type.NumericTypes.FLOATING_SCALE;
import static io.polarj.sql.value.type.ReportedType.MAX_PRECISION;

import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import io.polarj.sql.value.type.ReportedType;
import io.polarj.sql.value.type.ReportedType.Code;
import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The reported types of calls that return numbers. The width of an integer decides whether it is an
 * INT or a BIGINT once it has been {@linkplain ReportedType#buffered buffered}.
 */
@NullMarked
final class NumberSizes {
  /** A sign and the digits of the largest BIGINT UNSIGNED. */
  static final int INTEGER_WIDTH = 21;

  /** MySQL expects a sum to have at most this many more digits than its terms. */
  private static final int SUM_DIGITS = 22;

  private NumberSizes() {}

  static ReportedType of(Call call) {
    return switch (call.name()) {
      case "+", "-", "*", "/", "%", "MOD" ->
          call.count() == 1 ? negation(call) : arithmetic(call, operand(call, 0), operand(call, 1));
      case "DIV" -> integerQuotient(operand(call, 0), operand(call, 1));
      case "ABS" -> absolute(call);
      case "CEIL", "CEILING", "FLOOR" -> rounded(call, 1);
      case "ROUND" -> rounded(call, mayCarry(call) ? 1 : 0);
      case "TRUNCATE" -> rounded(call, 0);
      case "SUM" -> sized(call, operand(call, 0).digits() + SUM_DIGITS, false);
      case "AVG" -> average(call, operand(call, 0));
      case "YEAR" -> ReportedType.number(Code.YEAR, 4, 0, true);
      case "PI" -> ReportedType.number(Code.DOUBLE, 8, 6, false);
      case "UNIX_TIMESTAMP" ->
          isInteger(call) ? integer(call) : sized(call, 11 + call.values().scale(), false);
      case "IS_USED_LOCK", "RELEASE_ALL_LOCKS" -> bigint(INTEGER_WIDTH, true);
      default ->
          isInteger(call) ? integer(call) : isDecimal(call) ? call.unrefined() : floating(call);
    };
  }

  private static boolean isInteger(Call call) {
    return MySqlTypes.isInteger(call.values());
  }

  private static boolean isDecimal(Call call) {
    return call.values().kind() == TypeKind.DECIMAL;
  }

  private static ReportedType bigint(long width, boolean unsigned) {
    return ReportedType.number(Code.BIGINT, width, 0, unsigned);
  }

  private static ReportedType floating(Call call) {
    return ReportedType.approximate(call.unrefined().code(), NumericTypes.scale(call.values()));
  }

  private static ReportedType integer(Call call) {
    return call.unrefined().code() == Code.BIGINT
        ? bigint(width(call), call.values().unsigned())
        : call.unrefined();
  }

  private static int width(Call call) {
    return switch (call.name()) {
      case "BENCHMARK", "GET_LOCK", "IS_FREE_LOCK", "RELEASE_LOCK", "ST_ISCLOSED", "ST_ISEMPTY" ->
          1;
      case "DAYOFWEEK", "INTERVAL", "QUARTER", "STRCMP", "WEEKDAY" -> 2;
      case "ASCII", "DAY", "DAYOFMONTH", "FIELD", "FIND_IN_SET" -> 3;
      case "MINUTE", "MONTH", "SECOND", "WEEK", "WEEKOFYEAR" -> 3;
      case "DAYOFYEAR", "HOUR" -> 4;
      case "YEARWEEK" -> 7;
      case "TO_DAYS" -> 8;
      case "DATEDIFF" -> 9;
      case "BIT_LENGTH", "CHARACTER_LENGTH", "CHAR_LENGTH", "LENGTH", "OCTET_LENGTH" -> 10;
      case "COERCIBILITY", "CRC32", "ST_DIMENSION", "TIME_TO_SEC", "UNCOMPRESSED_LENGTH" -> 10;
      case "ST_NUMGEOMETRIES", "ST_NUMINTERIORRING", "ST_NUMINTERIORRINGS" -> 10;
      case "ST_NUMPOINTS", "ST_SRID" -> 10;
      case "INSTR", "LOCATE" -> 11;
      case "EXTRACT" -> unitWidth(String.valueOf(call.constants().getFirst()));
      case "GTID_SUBSET", "JSON_CONTAINS", "JSON_CONTAINS_PATH", "JSON_VALID" -> INTEGER_WIDTH;
      default -> call.values() == MySqlTypes.TRUTH ? 1 : INTEGER_WIDTH;
    };
  }

  private static int unitWidth(String unit) {
    return switch (unit) {
      case "QUARTER" -> 2;
      case "MONTH", "WEEK", "DAY", "MINUTE", "SECOND" -> 3;
      case "HOUR" -> 4;
      case "YEAR", "MINUTE_SECOND" -> 5;
      case "HOUR_MINUTE" -> 6;
      case "YEAR_MONTH", "MICROSECOND" -> 7;
      case "HOUR_SECOND" -> 8;
      case "DAY_HOUR", "SECOND_MICROSECOND" -> 9;
      case "DAY_MINUTE", "MINUTE_MICROSECOND" -> 11;
      case "DAY_SECOND" -> 13;
      case "HOUR_MICROSECOND" -> 14;
      default -> 20;
    };
  }

  /** An argument in numeric context, where 0x41 is an integer. */
  private static ReportedType operand(Call call, int index) {
    if (!(call.constants().get(index) instanceof byte[] bytes)) {
      return call.arguments().get(index);
    }
    int bits = Byte.SIZE * Math.min(bytes.length, Long.BYTES);
    return bigint(BigInteger.ONE.shiftLeft(bits).toString().length(), true);
  }

  /** The call's own type with this number of digits. {@code unsigned} applies to a DECIMAL. */
  private static ReportedType sized(Call call, int digits, boolean unsigned) {
    if (isInteger(call)) {
      return bigint(digits + (call.values().unsigned() ? 0 : 1), call.values().unsigned());
    }
    return isDecimal(call)
        ? ReportedType.decimal(digits, call.values().scale(), unsigned)
        : floating(call);
  }

  private static ReportedType arithmetic(Call call, ReportedType a, ReportedType b) {
    boolean remainder = call.name().equals("%") || call.name().equals("MOD");
    if (NumericTypes.isApproximate(call.values())) {
      ReportedType type =
          call.name().equals("/")
              ? floatingQuotient(call, a)
              : new CommonType(List.of(a, b)).approximate(Code.DOUBLE);
      return type.withSign(remainder && a.unsigned());
    }
    if (remainder) {
      int digits = Math.max(a.digits(), b.digits());
      ReportedType type = sized(call, digits, a.unsigned());
      return type.withLength(digits + (type.decimals() > 0 ? 2 : 1));
    }
    int scale = call.values().scale();
    int digits =
        switch (call.name()) {
          case "*" -> Math.min(MAX_PRECISION, a.digits() + b.digits());
          case "/" -> Math.min(MAX_PRECISION, a.wholeDigits() + b.decimals() + scale);
          default -> Math.max(a.wholeDigits(), b.wholeDigits()) + 1 + scale;
        };
    return sized(call, digits, a.unsigned() && b.unsigned());
  }

  private static ReportedType floatingQuotient(Call call, ReportedType dividend) {
    ReportedType type = floating(call);
    return type.decimals() == FLOATING_SCALE
        ? type
        : type.withLength(
            Math.min(type.length(), dividend.length() - dividend.decimals() + type.decimals()));
  }

  private static ReportedType integerQuotient(ReportedType a, ReportedType b) {
    boolean unsigned = a.unsigned() || b.unsigned();
    int digits = a.wholeDigits() + (b.decimals() == FLOATING_SCALE ? b.digits() : b.decimals());
    return bigint(Math.max(1, Math.min(INTEGER_WIDTH, digits) + (unsigned ? 0 : 1)), unsigned);
  }

  private static ReportedType negation(Call call) {
    ReportedType operand = operand(call, 0);
    Long literal = call.integer(0);
    return literal != null && literal < 0
        ? ReportedType.decimal(operand.digits(), 0, false)
        : sized(call, operand.digits(), false);
  }

  private static ReportedType absolute(Call call) {
    ReportedType operand = call.first();
    return sized(call, operand.digits(), operand.unsigned()).withSign(operand.unsigned());
  }

  private static boolean mayCarry(Call round) {
    Long decimals = round.integer(1);
    long kept = decimals == null ? round.values().scale() : decimals;
    return kept <= 0 || kept < round.first().decimals();
  }

  /** {@code carry} is 1 if rounding can add a digit before the point. */
  private static ReportedType rounded(Call call, int carry) {
    return isInteger(call)
        ? integer(call)
        : sized(call, call.first().wholeDigits() + carry + call.values().scale(), false);
  }

  private static ReportedType average(Call call, ReportedType term) {
    return sized(call, term.wholeDigits() + call.values().scale(), false);
  }
}
