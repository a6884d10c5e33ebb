package io.polarj.sql.expr.compare;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.OperandForm;
import io.polarj.sql.expr.convert.StringConversion;
import io.polarj.sql.expr.convert.TemporalConversion;
import io.polarj.sql.expr.function.OperandForms;
import io.polarj.sql.value.temporal.DateFields;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;

/**
 * How two operands are compared. This is the only place that decides it: filters, index ranges and
 * hash keys all convert their operands with {@link #left} and {@link #right}, so the choice of a
 * plan cannot change a result.
 *
 * @param collation the collation of a {@link Domain#STRING} comparison
 * @param tolerance the distance below which two numbers with fixed decimals, such as FLOAT(M,D),
 *     are equal
 */
public record ComparisonType(
    Domain domain, Collation collation, double tolerance, Converter left, Converter right) {
  /** The values that both operands are converted to. */
  public enum Domain {
    /** Long or BigDecimal. */
    EXACT,
    DOUBLE,
    /** String, or byte[] under the binary collation. */
    STRING,
    /** LocalDateTime in the session's time zone. */
    DATETIME,
    TIME,
    JSON
  }

  /** The comparison of two operands by an operator such as {@code =} or {@code <}. */
  public static ComparisonType of(RexNode a, RexNode b) {
    return of(a, b, false);
  }

  /** The comparisons with the items of an IN list, where an invalid date is only a warning. */
  public static List<ComparisonType> ofList(RexNode value, List<RexNode> items) {
    return items.stream().map(item -> of(value, item, true)).toList();
  }

  private static ComparisonType of(RexNode first, RexNode second, boolean listItem) {
    RexNode a = isNull(first) ? second : first;
    RexNode b = isNull(second) ? first : second;
    // MySQL does not expand the two-digit years of an IN list.
    Converter constant =
        listItem && type(a).kind() == TypeKind.YEAR ? null : ComparedConstants.toColumn(a, b);
    if (constant != null) {
      return ofColumn(a, b, constant);
    }
    constant = ComparedConstants.toColumn(b, a);
    if (constant != null) {
      return ofColumn(b, a, constant).reversed();
    }
    Domain domain = domain(a, b);
    Collation collation =
        domain == Domain.STRING ? MySqlTypes.collation(type(a), type(b)) : Collation.BINARY;
    int scale = Math.max(NumericTypes.scale(type(a)), NumericTypes.scale(type(b)));
    boolean fixed = domain == Domain.DOUBLE && scale < NumericTypes.FLOATING_SCALE && !listItem;
    return new ComparisonType(
        domain,
        collation,
        fixed ? 5 / Math.pow(10, scale + 1) : 0,
        converter(a, domain, collation, listItem),
        converter(b, domain, collation, listItem));
  }

  /**
   * Whether an operand of the same type but another {@link OperandForm.Source} is compared with
   * {@code other} by the same rules.
   */
  public static boolean hasSameRules(RexNode operand, RexNode replacement, RexNode other) {
    return convertsConstant(operand, other) == convertsConstant(replacement, other)
        && convertsConstant(other, operand) == convertsConstant(other, replacement)
        && (!MySqlTypes.hasDate(type(other))
            || MySqlTypes.hasDate(type(operand))
            || requiresValidDate(operand) == requiresValidDate(replacement));
  }

  private static boolean convertsConstant(RexNode operand, RexNode other) {
    return ComparedConstants.toColumn(operand, other) != null;
  }

  private static ComparisonType ofColumn(RexNode column, RexNode constant, Converter converter) {
    return new ComparisonType(
        Domain.EXACT, Collation.BINARY, 0, Coercion.NUMBER.from(column), once(constant, converter));
  }

  private static Domain domain(RexNode left, RexNode right) {
    ColumnType a = type(left);
    ColumnType b = type(right);
    if (a.kind() == TypeKind.JSON || b.kind() == TypeKind.JSON) {
      return Domain.JSON;
    }
    if (MySqlTypes.isNumeric(a) || MySqlTypes.isNumeric(b)) {
      return isExact(left) && isExact(right) ? Domain.EXACT : Domain.DOUBLE;
    }
    if (MySqlTypes.hasDate(a) || MySqlTypes.hasDate(b)) {
      return Domain.DATETIME;
    }
    return a.kind() == TypeKind.TIME && b.kind() == TypeKind.TIME ? Domain.TIME : Domain.STRING;
  }

  private static boolean isExact(RexNode node) {
    return Coercion.isHexLiteral(node)
        || !NumericTypes.isApproximate(NumericTypes.operand(type(node)));
  }

  private static Converter converter(
      RexNode node, Domain domain, Collation collation, boolean lenient) {
    return once(
        node,
        switch (domain) {
          case EXACT -> Coercion.NUMBER.from(node);
          case DOUBLE -> Coercion.DOUBLE.from(node);
          case STRING -> StringConversion.implicit(type(node), collation, "=");
          case DATETIME -> dateTime(!lenient && requiresValidDate(node));
          case TIME -> Converter.IDENTITY;
          case JSON -> Coercion.JSON.from(node);
        });
  }

  private static boolean requiresValidDate(RexNode node) {
    return OperandForms.source(node) == OperandForm.Source.CONSTANT;
  }

  /** An invalid date is error 1525 if {@code required}, and otherwise counts as the zero date. */
  static Converter dateTime(boolean required) {
    return (value, context) -> {
      if (value instanceof LocalDateTime) {
        return value;
      }
      if (value instanceof LocalDate date) {
        return date.atStartOfDay();
      }
      DateFields fields = TemporalConversion.fields(value, context);
      if (fields != null && TemporalConversion.isAllowed(fields, context.settings())) {
        return fields.toValue();
      }
      if (fields != null) {
        TemporalConversion.warnInvalid(value, context);
      }
      if (required) {
        throw SqlError.WRONG_TEMPORAL_VALUE.with("DATETIME", Values.toText(value));
      }
      return Temporals.ZERO;
    };
  }

  /** Converts a literal or parameter once per statement, so that it also warns only once. */
  private static Converter once(RexNode node, Converter converter) {
    if (converter == Converter.IDENTITY
        || !(node instanceof RexLiteral || node instanceof RexDynamicParam)) {
      return converter;
    }
    Object key = new Object();
    return (value, context) -> context.constant(key, node, () -> converter.convert(value, context));
  }

  /**
   * The type to which a bound of BETWEEN must be converted so that all three operands share one
   * domain, or null if its comparison with the value is already in that domain.
   */
  public static ColumnType ofBound(RexNode value, RexNode bound, RexNode otherBound) {
    Domain own = of(value, bound).domain;
    Domain other = of(value, otherBound).domain;
    if (own == Domain.DOUBLE
        || own == Domain.JSON
        || ComparedConstants.toColumn(value, bound) != null) {
      return null;
    }
    if (other == Domain.DOUBLE) {
      return MySqlTypes.DOUBLE;
    }
    if (!MySqlTypes.isString(type(bound)) || isNull(bound)) {
      return null;
    }
    return own == Domain.DATETIME || other == Domain.DATETIME
        ? MySqlTypes.temporal(TypeKind.DATETIME, 6)
        : null;
  }

  /** Converts a bound of BETWEEN to the type that {@link #ofBound} chose. */
  public static Converter toBound(RexNode bound, ColumnType type) {
    return once(
        bound, type.kind() == TypeKind.DOUBLE ? Coercion.DOUBLE.from(bound) : dateTime(false));
  }

  private static boolean isNull(RexNode node) {
    return type(node) == MySqlTypes.NULL || MySqlTypes.isNull(node.getType());
  }

  private static ColumnType type(RexNode node) {
    return MySqlTypes.columnType(node.getType());
  }

  private ComparisonType reversed() {
    return new ComparisonType(domain, collation, tolerance, right, left);
  }

  /** Compares two converted values that are not NULL. */
  int compare(Object a, Object b) {
    return tolerance > 0 && Math.abs((Double) a - (Double) b) < tolerance
        ? 0
        : Comparison.compare(a, b, collation);
  }

  /** Whether equal values have equal hash keys. */
  public boolean hashable() {
    return tolerance == 0;
  }
}
