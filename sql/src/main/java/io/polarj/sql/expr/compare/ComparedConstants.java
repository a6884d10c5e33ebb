package io.polarj.sql.expr.compare;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.convert.TemporalConversion;
import io.polarj.sql.expr.function.OperandForms;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.math.BigDecimal;
import org.apache.calcite.rex.RexNode;

/**
 * Converts a constant to the type of the column it is compared with, where the general rules would
 * lose digits or misread it: a quoted BIGINT, the date 20240131, the year 24.
 */
final class ComparedConstants {
  private ComparedConstants() {}

  /** Returns a converter to the column's exact numeric form, or null if the general rules apply. */
  static Converter toColumn(RexNode column, RexNode constant) {
    ColumnType target = MySqlTypes.columnType(column.getType());
    ColumnType source = MySqlTypes.columnType(constant.getType());
    if (source.kind() == TypeKind.JSON || !OperandForms.source(constant).isConstant()) {
      return null;
    }
    boolean string = MySqlTypes.isString(source) && !Coercion.isHexLiteral(constant);
    Converter decimal = Coercion.DECIMAL.from(constant);
    if (target.kind() == TypeKind.DECIMAL && string && !OperandForms.source(column).isConstant()) {
      return decimal;
    }
    if (OperandForms.source(column) != OperandForm.Source.COLUMN) {
      return null;
    }
    return switch (target.kind()) {
      case BIGINT ->
          string || NumericTypes.isApproximate(source) ? ComparedConstants::integer : null;
      case YEAR ->
          Coercion.isHexLiteral(constant)
              ? decimal.andThen(ComparedConstants::year)
              : ComparedConstants::year;
      case DATE, DATETIME, TIMESTAMP ->
          MySqlTypes.isNumeric(source)
              ? decimal.andThen((value, context) -> date((BigDecimal) value, target, context))
              : null;
      case TIME ->
          MySqlTypes.isTemporal(source) ? null : (value, context) -> time(value, target, context);
      default -> null;
    };
  }

  private static Object integer(Object value, EvalContext context) {
    if (value instanceof Double number && Double.isFinite(number)) {
      return new BigDecimal(number);
    }
    String text = Values.toText(value);
    if (!text.isBlank() && !Values.isNumber(text)) {
      context.warnOrThrow(SqlError.TRUNCATED_WRONG_VALUE, "DOUBLE", text);
    }
    return Values.parseDecimal(text);
  }

  private static Object year(Object value, EvalContext context) {
    if (Comparison.isTemporal(value)) {
      return (long) TemporalConversion.fields(value, context).year();
    }
    long year =
        Values.isString(value) && !Values.isNumber(Values.toText(value))
            ? -1
            : TemporalConversion.year(value);
    return year < 0 ? integer(value, context) : (Object) year;
  }

  /** A number that is no date is compared as it is. */
  private static Object date(BigDecimal number, ColumnType column, EvalContext context) {
    TemporalParser.ParsedDate parsed = TemporalParser.date(number);
    if (parsed == null
        || !TemporalConversion.isAllowed(parsed.fields(), context.settings())
        || (column.kind() == TypeKind.TIMESTAMP && !parsed.fields().isCalendarDate())) {
      return number;
    }
    DateFields fields = parsed.fields();
    if (column.kind() == TypeKind.DATE) {
      return fields.dateNumber();
    }
    return Values.toNumber(
        TemporalConversion.rounded(fields.toValue(), column.scale(), context.settings()));
  }

  private static Object time(Object value, ColumnType column, EvalContext context) {
    TemporalParser.ParsedTime parsed = TemporalConversion.parseTime(value, context.settings());
    if (value instanceof Number number && (parsed == null || !Temporals.inRange(parsed.value()))) {
      return Values.decimal(number);
    }
    if (parsed == null || parsed.truncated()) {
      context.warnOrThrow(SqlError.WRONG_VALUE, "time", Values.toText(value));
    }
    if (parsed == null) {
      // Equal to no time. MySQL compares the strings here, and letters sort after digits.
      return Values.toText(value).compareTo("0") < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return Values.toNumber(
        TemporalConversion.rounded(parsed.value(), column.scale(), context.settings()));
  }
}
