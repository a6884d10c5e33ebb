package io.polarj.sql.value.type;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.temporal.TemporalParser;
import java.util.Locale;

/** The keywords that introduce temporal literals, and the units of INTERVAL. */
public final class TemporalKeywords {
  private TemporalKeywords() {}

  /** The type of {@code DATE 'text'} and the like. Throws error 1525 if the text is invalid. */
  public static ColumnType literal(String word, String text, boolean allowsInvalidDates) {
    TypeKind kind =
        word.equalsIgnoreCase("TIME")
            ? TypeKind.TIME
            : word.equalsIgnoreCase("DATE") ? TypeKind.DATE : TypeKind.DATETIME;
    ColumnType type = typeOf(kind, text, allowsInvalidDates);
    if (type == null) {
      throw SqlError.WRONG_TEMPORAL_VALUE.with(kind, text);
    }
    return type;
  }

  /** The type of the ODBC escape {@code {name 'text'}}, or null if the text remains a string. */
  public static ColumnType escaped(String name, String text, boolean allowsInvalidDates) {
    return switch (name) {
      case "d" -> typeOf(TypeKind.DATE, text, allowsInvalidDates);
      case "t" -> typeOf(TypeKind.TIME, text, allowsInvalidDates);
      case "ts" -> typeOf(TypeKind.DATETIME, text, allowsInvalidDates);
      default -> null;
    };
  }

  private static ColumnType typeOf(TypeKind kind, String text, boolean allowsInvalidDates) {
    if (kind == TypeKind.TIME) {
      TemporalParser.ParsedTime time = TemporalParser.time(text);
      return time == null
              || time.truncated()
              || time.date() != null
              || time.value().abs().toHours() > 838
          ? null
          : MySqlTypes.temporal(kind, time.fractionDigits());
    }
    TemporalParser.ParsedDate date = TemporalParser.date(text);
    return date == null
            || date.truncated()
            || (date.fields().isPastEndOfMonth() && !allowsInvalidDates)
            || date.hasTime() != (kind == TypeKind.DATETIME)
        ? null
        : MySqlTypes.temporal(kind, date.fractionDigits());
  }

  /** Returns a unit such as DAY or HOUR_MINUTE, or null if the word is not a unit. */
  public static String unit(String word) {
    String upper = word.toUpperCase(Locale.ROOT);
    String unit = upper.startsWith("SQL_TSI_") ? upper.substring(8) : upper;
    return switch (unit) {
      case "MICROSECOND",
          "SECOND",
          "MINUTE",
          "HOUR",
          "DAY",
          "WEEK",
          "MONTH",
          "QUARTER",
          "YEAR",
          "SECOND_MICROSECOND",
          "MINUTE_MICROSECOND",
          "MINUTE_SECOND",
          "HOUR_MICROSECOND",
          "HOUR_SECOND",
          "HOUR_MINUTE",
          "DAY_MICROSECOND",
          "DAY_SECOND",
          "DAY_MINUTE",
          "DAY_HOUR",
          "YEAR_MONTH" ->
          unit;
      default -> null;
    };
  }
}
