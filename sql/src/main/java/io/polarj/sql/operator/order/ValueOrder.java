package io.polarj.sql.operator.order;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.value.json.JsonOrder;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Ordering and equality for the values of a type, according to its collation. Provides the
 * comparator for ORDER BY and the key for GROUP BY, DISTINCT and hash joins. NULL sorts first.
 * Stateless.
 */
public final class ValueOrder implements Comparator<Object> {
  private final ColumnType type;
  private final boolean unsigned;
  private final boolean member;

  private ValueOrder(ColumnType type) {
    this.type = type;
    this.unsigned =
        type.kind() == TypeKind.BIT || (type.kind() == TypeKind.BIGINT && type.unsigned());
    this.member = !type.members().isEmpty();
  }

  public static ValueOrder of(ColumnType type) {
    return new ValueOrder(type);
  }

  /** The order and hash keys of operands that are converted for a comparison. */
  public static ValueOrder of(ComparisonType comparison) {
    return new ValueOrder(MySqlTypes.string(0, comparison.collation()));
  }

  boolean unsigned() {
    return unsigned;
  }

  /** The collation that orders strings, or null if they are members of a list or JSON. */
  Collation textCollation() {
    return member || type.kind() == TypeKind.JSON ? null : type.collation();
  }

  @Override
  public int compare(Object a, Object b) {
    if (a == b || a == null || b == null) {
      return a == b ? 0 : a == null ? -1 : 1;
    }
    if (a instanceof Long x && b instanceof Long y) {
      return unsigned ? Long.compareUnsigned(x, y) : Long.compare(x, y);
    }
    if (a instanceof String s && b instanceof String t) {
      return member
          ? Long.compareUnsigned(MySqlTypes.memberNumber(s, type), MySqlTypes.memberNumber(t, type))
          : type.kind() == TypeKind.JSON
              ? JsonOrder.key(s).compareTo(JsonOrder.key(t))
              : CollationOrder.compare(type.collation(), s, t);
    }
    if (a instanceof byte[] x && b instanceof byte[] y) {
      return Arrays.compareUnsigned(x, y);
    }
    if (a instanceof Number x && b instanceof Number y) {
      return x instanceof Double || y instanceof Double || x instanceof Float || y instanceof Float
          ? Double.compare(x.doubleValue() + 0.0, y.doubleValue() + 0.0)
          : decimal(x).compareTo(decimal(y));
    }
    if (a instanceof JsonNode x && b instanceof JsonNode y) {
      return JsonOrder.INSTANCE.compare(x, y);
    }
    return Comparison.compare(a, b, type.collation());
  }

  /** Sorting and grouping ignore the digits of a quotient that its type does not show. */
  BigDecimal shown(BigDecimal number) {
    return type.kind() == TypeKind.DECIMAL
        ? number.setScale(type.scale(), RoundingMode.HALF_UP)
        : number;
  }

  private BigDecimal decimal(Number number) {
    return number instanceof BigDecimal d
        ? shown(d)
        : unsigned
            ? new BigDecimal(Long.toUnsignedString(number.longValue()))
            : BigDecimal.valueOf(number.longValue());
  }

  /** The key of a row's fields in a {@link KeyTable}. NULLs are equal. */
  public static Object key(Object[] row, int[] fields, ValueOrder[] orders) {
    if (fields.length == 1) {
      return orders[0].key(row[fields[0]]);
    }
    Object[] parts = new Object[fields.length];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = orders[i].key(row[fields[i]]);
    }
    return new HashKey(parts);
  }

  /** Returns null if any key part is NULL, because such a row matches no other. */
  public static Object joinKey(
      Object[] row, Expr[] expressions, ValueOrder[] orders, EvalContext context) {
    if (expressions.length == 1) {
      return orders[0].key(expressions[0].eval(row, context));
    }
    Object[] parts = new Object[expressions.length];
    for (int i = 0; i < parts.length; i++) {
      Object value = expressions[i].eval(row, context);
      if (value == null) {
        return null;
      }
      parts[i] = orders[i].key(value);
    }
    return new HashKey(parts);
  }

  /** A key for a {@link KeyTable}: two keys are equal exactly when the type equates the values. */
  public Object key(Object value) {
    return switch (value) {
      case null -> null;
      case String s when type.kind() == TypeKind.JSON -> JsonOrder.key(s);
      case String s when type.collation() == Collation.BINARY -> s;
      case String s -> CollationOrder.sortKey(type.collation(), s);
      case JsonNode node -> new JsonOrder.Key(node);
      case BigDecimal d when type.kind() == TypeKind.DECIMAL -> shown(d);
      case BigDecimal d ->
          d.compareTo(BigDecimal.valueOf(d.longValue())) == 0
              ? (Object) d.longValue()
              : d.stripTrailingZeros();
      case Double d when d == 0 -> 0.0;
      case Float f -> f == 0 ? 0.0 : (double) f;
      default -> value;
    };
  }
}
