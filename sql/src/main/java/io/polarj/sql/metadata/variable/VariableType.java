package io.polarj.sql.metadata.variable;

import java.util.Objects;

/** Converts a system variable's value between its SQL form and its parsed form. */
@FunctionalInterface
public interface VariableType<T> {
  /**
   * Parses a value given by SET, or throws. Runs {@code onClamp} if it moves the value into range.
   */
  T parse(String variable, Object given, Runnable onClamp);

  /**
   * Completes a value that describes a change, such as one flag of several, before it is parsed.
   * {@code defaults} is the value that the keyword DEFAULT stands for.
   */
  default Object resolve(String variable, Object given, T current, T defaults) {
    return given;
  }

  /** The value of {@code @@name}: a Long, BigDecimal, String or null. */
  default Object toSql(T value) {
    return switch (value) {
      case null -> null;
      case Boolean on -> on ? 1L : 0L;
      case Number number -> number;
      default -> value.toString();
    };
  }

  /** The value as SHOW VARIABLES prints it. */
  default String show(T value) {
    if (value instanceof Boolean on) {
      return on ? "ON" : "OFF";
    }
    return Objects.toString(toSql(value), "");
  }
}
