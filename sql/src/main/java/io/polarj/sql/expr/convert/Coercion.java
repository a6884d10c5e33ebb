package io.polarj.sql.expr.convert;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.SetValues;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.JsonValues;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/**
 * The implicit conversions of an operand to the form that an operator or function needs. They
 * depend on the operand's type as well as its value: an ENUM is its position in numeric context,
 * and a FLOAT has six digits as a string. Lost information is reported through {@link
 * EvalContext#warnOrThrow}.
 */
public enum Coercion {
  /** The value as it is. */
  NONE,
  /** The value as it is, except that a JSON scalar is unwrapped. */
  SCALAR,
  /** A Long, BigDecimal or Double, whichever the type calls for. */
  NUMBER,
  /** A Long, limited to the range of BIGINT. */
  INTEGER,
  /** The 64 bits of a signed or unsigned integer, as a Long. */
  BITS,
  DECIMAL,
  DOUBLE,
  /** A String, or the byte[] of a binary string. */
  STRING,
  /** Always a byte[]. */
  BYTES,
  /** Always a String. */
  TEXT,
  /** {@link DateFields}, whose month or day can be zero. */
  DATE_FIELDS,
  /** A LocalDateTime with a calendar date. */
  DATETIME,
  TIME,
  /** A JsonNode. A string becomes a JSON string; it is not parsed. */
  JSON;

  private static final Pattern INTEGER_PREFIX = Pattern.compile("\\s*+[+-]?\\d++");

  public Expr apply(RexNode node, Expr expr) {
    return from(node).applyTo(expr);
  }

  public Converter from(RexNode node) {
    OperandForm.Text text = isNumeric() ? OperandForm.text(node) : OperandForm.Text.PLAIN;
    if (text.isHex()) {
      Converter number = (value, context) -> Values.unsigned(Values.bigEndian((byte[]) value));
      return number.andThen(from(MySqlTypes.UNSIGNED_BIGINT));
    }
    if (text == OperandForm.Text.DATE) {
      Converter number = Coercion::dateNumber;
      return number.andThen((this == NUMBER ? DOUBLE : this).from(MySqlTypes.decimal(20, 6)));
    }
    return from(MySqlTypes.columnType(node.getType()));
  }

  public Converter from(ColumnType type) {
    return switch (this) {
      case NONE -> Converter.IDENTITY;
      case SCALAR -> scalar(type);
      case NUMBER ->
          MySqlTypes.isNumeric(type)
              ? Converter.IDENTITY
              : MySqlTypes.isTemporal(type) ? numeric(type) : DOUBLE.from(type);
      case INTEGER -> integral(type).andThen((value, context) -> Values.toLong(value));
      case BITS ->
          integral(type)
              .andThen(
                  type.kind() == TypeKind.DECIMAL || NumericTypes.isApproximate(type)
                      ? (value, context) -> Values.toLong(value)
                      : (value, context) -> Values.toBits(value));
      case DECIMAL ->
          numeric(type)
              .andThen((value, context) -> Values.toDecimal(checked(value, "DECIMAL", context)));
      case DOUBLE ->
          numeric(type)
              .andThen((value, context) -> Values.toDouble(checked(value, "DOUBLE", context)));
      case STRING ->
          MySqlTypes.isString(type) && !SetValues.hasEmptyMember(type)
              ? Converter.IDENTITY
              : (value, context) -> ValueText.string(value, type);
      case BYTES -> StringConversion.toBytes(type);
      case TEXT -> STRING.from(type).andThen((value, context) -> Values.toText(value));
      case DATE_FIELDS -> scalar(type).andThen(TemporalConversion::fields);
      case DATETIME -> scalar(type).andThen(TemporalConversion::calendarDateTime);
      case TIME -> scalar(type).andThen(TemporalConversion::time);
      case JSON -> (value, context) -> JsonValues.of(value, type);
    };
  }

  private static Object dateNumber(Object value, EvalContext context) {
    TemporalParser.ParsedDate date = TemporalConversion.parseDate(value, context.settings());
    if (date == null) {
      return value;
    }
    return date.hasTime()
        ? Temporals.number(date.fields().toValue())
        : (Object) date.fields().dateNumber();
  }

  private boolean isNumeric() {
    return this == NUMBER || this == INTEGER || this == BITS || this == DECIMAL || this == DOUBLE;
  }

  /** Whether the node is a hexadecimal or bit literal, which is a number in numeric context. */
  public static boolean isHexLiteral(RexNode node) {
    return OperandForm.text(node) == OperandForm.Text.HEX_LITERAL;
  }

  /** Unwraps a JSON scalar. */
  static Converter scalar(ColumnType type) {
    return type.kind() == TypeKind.JSON
        ? (value, context) -> JsonValues.scalar(value)
        : Converter.IDENTITY;
  }

  /** Converts everything but a string to a number. */
  private static Converter numeric(ColumnType type) {
    return switch (type.kind()) {
      case ENUM, SET ->
          (value, context) -> Values.unsigned(MySqlTypes.memberNumber(Values.toText(value), type));
      case DATE, TIME, DATETIME, TIMESTAMP ->
          (value, context) ->
              type.scale() == 0
                  ? Values.toNumber(value)
                  : Values.toDecimal(value).setScale(type.scale(), RoundingMode.DOWN);
      default -> scalar(type);
    };
  }

  /** A time is rounded to seconds, and a string ends before its fraction or exponent. */
  private static Converter integral(ColumnType type) {
    if (MySqlTypes.isTemporal(type)) {
      return (value, context) ->
          Values.toNumber(TemporalConversion.rounded(value, 0, context.settings()));
    }
    return numeric(type)
        .andThen((value, context) ->
            value instanceof Number ? value : integerPrefix(Values.toText(value), context));
  }

  private static BigDecimal integerPrefix(String text, EvalContext context) {
    Matcher prefix = INTEGER_PREFIX.matcher(text);
    boolean found = prefix.lookingAt();
    BigDecimal number = found ? Values.parseDecimal(prefix.group()) : BigDecimal.ZERO;
    if (!found
        || !text.substring(prefix.end()).isBlank()
        || number.toBigInteger().bitLength() > Long.SIZE) {
      context.warnOrThrow(SqlError.TRUNCATED_WRONG_VALUE, "INTEGER", text);
    }
    return number;
  }

  private static Object checked(Object value, String target, EvalContext context) {
    if (Values.isString(value)) {
      String text = Values.toText(value);
      if (!Values.isNumber(text) && !(text.isBlank() && target.equals("DOUBLE"))) {
        context.warnOrThrow(SqlError.TRUNCATED_WRONG_VALUE, target, text);
      }
    }
    return value;
  }

  /** The type of the date that a LEAST or GREATEST returns as a string; null for other nodes. */
  public static ColumnType dateInString(RexNode node) {
    if (!(node instanceof RexCall call)
        || !Set.of("LEAST", "GREATEST").contains(call.getOperator().getName())
        || !MySqlTypes.isText(MySqlTypes.columnType(call.getType()).kind())) {
      return null;
    }
    return call.getOperands().stream()
        .map(operand -> MySqlTypes.columnType(operand.getType()))
        .filter(MySqlTypes::hasDate)
        .reduce(MySqlTypes::union)
        .orElse(null);
  }
}
