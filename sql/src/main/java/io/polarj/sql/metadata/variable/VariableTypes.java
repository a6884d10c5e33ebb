package io.polarj.sql.metadata.variable;

import io.polarj.engine.schema.IndexStructure;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.value.temporal.TimeNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** The common types of system variables. */
final class VariableTypes {
  static final VariableType<Boolean> BOOLEAN =
      (variable, given, onClamp) -> toBoolean(variable, given);
  static final VariableType<String> TEXT = (variable, given, onClamp) -> toText(variable, given);
  static final VariableType<String> TEXT_OR_NULL =
      (variable, given, onClamp) -> given == null ? null : toText(variable, given);
  static final VariableType<String> LOCALE =
      (variable, given, onClamp) ->
          TimeNames.of(given instanceof Long ? given : toText(variable, given)).locale();
  static final VariableType<Long> UNSIGNED = atLeast(0);

  /** A timeout of up to a year. */
  static final VariableType<Long> SECONDS = integer(1, 31_536_000);

  /** The name of a storage engine, which is case-insensitive. */
  static final VariableType<String> ENGINE =
      (variable, given, onClamp) -> {
        String name = toText(variable, given);
        String known = IndexStructure.ofEngine(name).engineName();
        return known.equalsIgnoreCase(name) ? known : name;
      };

  private VariableTypes() {}

  static VariableType<Long> atLeast(long min) {
    return integer(min, Long.MAX_VALUE);
  }

  static VariableType<Long> integer(long min, long max) {
    return integer(min, max, 1);
  }

  /** An integer that is rounded down to a multiple of {@code block}. */
  static VariableType<Long> integer(long min, long max, long block) {
    return (variable, given, onClamp) -> {
      long value = toLong(variable, given);
      long clamped = Math.clamp(value, min, max);
      long rounded = Math.max(min, clamped - clamped % block);
      if (rounded != value) {
        onClamp.run();
      }
      return rounded;
    };
  }

  /** A number from zero to {@code max}, with six decimals. */
  static VariableType<BigDecimal> decimal(BigDecimal max) {
    return (variable, given, onClamp) -> {
      if (!(given instanceof Number)) {
        throw SqlError.WRONG_TYPE_FOR_VAR.with(variable);
      }
      BigDecimal value = new BigDecimal(given.toString());
      BigDecimal clamped = value.max(BigDecimal.ZERO).min(max);
      if (clamped.compareTo(value) != 0) {
        onClamp.run();
      }
      return clamped.setScale(6, RoundingMode.HALF_UP);
    };
  }

  /** One of the choices, given by its name in any case or by its position. */
  static <T> VariableType<T> oneOf(List<T> choices) {
    return (variable, given, onClamp) -> {
      if (given instanceof Long position) {
        if (position < 0 || position >= choices.size()) {
          throw wrongValue(variable, given);
        }
        return choices.get(position.intValue());
      }
      String name = toText(variable, given);
      return choices.stream()
          .filter(choice -> choice.toString().equalsIgnoreCase(name))
          .findFirst()
          .orElseThrow(() -> wrongValue(variable, name));
    };
  }

  static String toText(String variable, Object given) {
    return switch (given) {
      case null -> throw wrongValue(variable, "NULL");
      case Number _ -> throw SqlError.WRONG_TYPE_FOR_VAR.with(variable);
      case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
      default -> given.toString();
    };
  }

  static SqlException wrongValue(String variable, Object given) {
    return SqlError.WRONG_VALUE_FOR_VAR.with(variable, given);
  }

  private static boolean toBoolean(String variable, Object given) {
    String word = given instanceof Long ? given.toString() : toText(variable, given);
    return switch (word.toUpperCase(Locale.ROOT)) {
      case "ON", "TRUE", "1" -> true;
      case "OFF", "FALSE", "0" -> false;
      default -> throw wrongValue(variable, word);
    };
  }

  /** Saturates, because clients send 18446744073709551615 to mean "no limit". */
  private static long toLong(String variable, Object given) {
    return switch (given) {
      case Long number -> number;
      case BigDecimal number when number.scale() <= 0 ->
          number
              .min(BigDecimal.valueOf(Long.MAX_VALUE))
              .max(BigDecimal.valueOf(Long.MIN_VALUE))
              .longValue();
      case null, default -> throw SqlError.WRONG_TYPE_FOR_VAR.with(variable);
    };
  }
}
