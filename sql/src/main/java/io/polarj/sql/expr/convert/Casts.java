package io.polarj.sql.expr.convert;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.JsonValues;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/** CAST, with warnings for lossy conversions. Values are never NULL. */
public final class Casts {
  private Casts() {}

  /** Converts the values of an operand to a type. */
  public static Converter converter(RexNode operand, ColumnType type) {
    ColumnType source = MySqlTypes.columnType(operand.getType());
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, BIT ->
          integer(operand, type.unsigned() || type.kind() == TypeKind.BIT);
      case YEAR ->
          (source.members().isEmpty() ? Coercion.SCALAR : Coercion.NUMBER)
              .from(operand)
              .andThen(Casts::year);
      case DECIMAL ->
          Coercion.DECIMAL
              .from(operand)
              .andThen((value, context) -> decimal((BigDecimal) value, type, context));
      case FLOAT -> Coercion.DOUBLE.from(operand).andThen(Casts::singlePrecision);
      case DOUBLE -> Coercion.DOUBLE.from(operand);
      case DATE, TIME, DATETIME, TIMESTAMP ->
          Coercion.SCALAR.from(operand).andThen((value, context) -> temporal(value, type, context));
      case JSON ->
          (value, context) ->
              JsonText.print(
                  value instanceof String && source.members().isEmpty()
                      ? new JsonArguments("cast_as_json", List.of(source), value).document(0)
                      : JsonValues.of(value, source));
      default -> StringConversion.explicit(source, type.collation());
    };
  }

  private static Converter integer(RexNode operand, boolean unsigned) {
    if (!unsigned) {
      return Coercion.BITS.from(operand);
    }
    boolean decimal = MySqlTypes.columnType(operand.getType()).kind() == TypeKind.DECIMAL;
    return (decimal ? Coercion.DECIMAL : Coercion.BITS)
        .from(operand)
        .andThen((value, context) -> Values.unsigned(Values.toBits(value)));
  }

  private static Object year(Object value, EvalContext context) {
    if (Comparison.isTemporal(value)) {
      return (long) TemporalConversion.fields(value, context).year();
    }
    String text = Values.toText(value).strip();
    long year =
        Values.numberPrefix(text, 0) == 0
            ? -1
            : TemporalConversion.year(
                value instanceof Number ? value : Long.toString(Values.toLong(text)));
    if (year < 0) {
      context.warnOrThrow(SqlError.TRUNCATED_WRONG_VALUE, "YEAR", text);
      return null;
    }
    return year;
  }

  private static Object singlePrecision(Object value, EvalContext context) {
    double number = (Double) value;
    if (Math.abs(number) > Float.MAX_VALUE) {
      throw SqlError.DATA_OUT_OF_RANGE.with(
          "DOUBLE", "cast(" + Values.toText(value) + " as float)");
    }
    return (double) (float) number;
  }

  private static Object decimal(BigDecimal value, ColumnType type, EvalContext context) {

    BigDecimal rounded = value.setScale(type.scale(), RoundingMode.HALF_UP);
    if (rounded.precision() <= type.length()) {
      return rounded;
    }
    context.warnOrThrow(
        SqlError.WARN_DATA_OUT_OF_RANGE, "cast(" + value.toPlainString() + " as decimal)", 1);
    BigDecimal max =
        new BigDecimal(BigInteger.TEN.pow(type.length()).subtract(BigInteger.ONE), type.scale());
    return rounded.signum() < 0 ? max.negate() : max;
  }

  public static Object temporal(Object value, ColumnType type, EvalContext context) {
    Object converted =
        type.kind() == TypeKind.TIME
            ? TemporalConversion.time(value, context)
            : TemporalConversion.dateTime(value, context);
    if (converted == null) {
      return null;
    }
    if (type.kind() == TypeKind.DATE) {
      return ((LocalDateTime) converted).toLocalDate();
    }
    Object rounded = TemporalConversion.rounded(converted, type.scale(), context.settings());
    return rounded instanceof LocalDateTime time && time.getYear() > 9999 ? null : rounded;
  }
}
