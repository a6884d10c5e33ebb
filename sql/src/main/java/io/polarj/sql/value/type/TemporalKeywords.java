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
    if (word.equalsIgnoreCase("TIME")) {
      TemporalParser.ParsedTime time = TemporalParser.time(text);
      if (time == null
          || time.truncated()
          || time.date() != null
          || time.value().abs().toHours() > 838) {
        throw SqlError.WRONG_TEMPORAL_VALUE.with("TIME", text);
      }
      return MySqlTypes.temporal(TypeKind.TIME, time.fractionDigits());
    }
    TypeKind kind = word.equalsIgnoreCase("DATE") ? TypeKind.DATE : TypeKind.DATETIME;
    TemporalParser.ParsedDate date = TemporalParser.date(text);
    if (date == null
        || date.truncated()
        || (date.fields().isPastEndOfMonth() && !allowsInvalidDates)
        || date.hasTime() != (kind == TypeKind.DATETIME)) {
      throw SqlError.WRONG_TEMPORAL_VALUE.with(kind, text);
    }
    return MySqlTypes.temporal(kind, date.fractionDigits());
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
