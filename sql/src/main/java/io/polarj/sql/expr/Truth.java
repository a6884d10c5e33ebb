package io.polarj.sql.expr;

import java.math.BigDecimal;

/** Converts values to booleans: zero is false, and NULL is unknown. */
public final class Truth {
  public static final Long TRUE = 1L;
  public static final Long FALSE = 0L;

  private Truth() {}

  public static Long of(boolean value) {
    return value ? TRUE : FALSE;
  }

  public static boolean isTrue(Object value) {
    return switch (value) {
      case null -> false;
      case Long number -> number != 0;
      case Boolean bool -> bool;
      case BigDecimal number -> number.signum() != 0;
      default -> Values.toDouble(value) != 0;
    };
  }
}
