package io.polarj.sql.expr;

import io.polarj.engine.schema.PartialDates;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.temporal.TemporalParser;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.function.LongFunction;

/**
 * Finds dates and times by their numeric form, such as YYYYMMDD for a DATE. The results are a
 * Duration for TIME, and a LocalDateTime for the other kinds.
 */
public final class NumericForms {
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  private NumericForms() {}

  /** The value whose numeric form is the number, or null. */
  public static Object equal(BigDecimal number, TypeKind kind) {
    Object value;
    if (kind == TypeKind.TIME) {
      TemporalParser.ParsedTime time = TemporalParser.time(number);
      value = time == null ? null : time.value();
    } else {
      TemporalParser.ParsedDate date = TemporalParser.date(number);
      value =
          date != null && date.fields().isCalendarDate()
              ? date.fields().toDateTime()
              : nearest(number, kind, true);
    }
    return value != null && form(value, kind).compareTo(number) == 0 ? value : null;
  }

  /** The first value whose numeric form is at least the number, or the last at most; or null. */
  public static Object nearest(BigDecimal number, TypeKind kind, boolean above) {
    long last;
    LongFunction<Object> values;
    if (kind == TypeKind.TIME) {
      long maxMicros = Temporals.MAX_TIME.plusSeconds(1).toNanos() / 1000;
      last = 2 * maxMicros;
      values = i -> Duration.of(i - maxMicros, ChronoUnit.MICROS);
    } else {
      long perDay = kind == TypeKind.DATE ? 1 : MICROS_PER_DAY;
      last = PartialDates.END * perDay - 1;
      values =
          i ->
              PartialDates.ofOrdinal(i / perDay).atStartOfDay().plus(i % perDay, ChronoUnit.MICROS);
    }
    long low = 0;
    for (long high = last + 1; low < high; ) {
      long middle = (low + high) >>> 1;
      if (form(values.apply(middle), kind).compareTo(number) < (above ? 0 : 1)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    long found = above ? low : low - 1;
    return found < 0 || found > last ? null : values.apply(found);
  }

  private static BigDecimal form(Object value, TypeKind kind) {
    return Values.toDecimal(kind == TypeKind.DATE ? ((LocalDateTime) value).toLocalDate() : value);
  }
}
