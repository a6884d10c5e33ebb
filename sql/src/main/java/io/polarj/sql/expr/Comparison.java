package io.polarj.sql.expr;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.PartialDates;
import io.polarj.sql.value.json.JsonOrder;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;

/**
 * Orders values that are not NULL and that a {@code ComparisonType} or a common type has aligned.
 */
public final class Comparison {
  private Comparison() {}

  public static int compare(Object a, Object b, Collation collation) {
    if (a instanceof Long x && b instanceof Long y) {
      return Long.compare(x, y);
    }
    if (a instanceof String x && b instanceof String y) {
      return CollationOrder.compare(collation, x, y);
    }
    return switch (a) {
      case Number x -> numbers(x, (Number) b);
      case LocalDateTime x -> PartialDates.compare(x, (LocalDateTime) b);
      case LocalDate x -> PartialDates.compare(x, (LocalDate) b);
      case Duration x -> x.compareTo((Duration) b);
      case JsonNode x -> JsonOrder.INSTANCE.compare(x, (JsonNode) b);
      default -> Arrays.compareUnsigned(Values.toBytes(a), Values.toBytes(b));
    };
  }

  public static boolean isTemporal(Object value) {
    return value instanceof LocalDate
        || value instanceof LocalDateTime
        || value instanceof Duration;
  }

  private static int numbers(Number a, Number b) {
    if (a instanceof Double || b instanceof Double) {
      return Double.compare(a.doubleValue() + 0.0, b.doubleValue() + 0.0); // -0.0 + 0.0 is 0.0
    }
    return Values.decimal(a).compareTo(Values.decimal(b));
  }
}
