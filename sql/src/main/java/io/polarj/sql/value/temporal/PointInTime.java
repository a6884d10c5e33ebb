package io.polarj.sql.value.temporal;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The time of AS OF and FLASHBACK TABLE. A value must name exactly one instant under any sql_mode,
 * because an adjusted time would select the wrong rows.
 */
@NullMarked
public final class PointInTime {
  private static final DateTimeFormatter WITH_OFFSET =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSxxx");
  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS");

  private PointInTime() {}

  /** Converts a SQL value, or throws error 1292. {@code zone} applies unless it has an offset. */
  public static Instant of(@Nullable Object value, ZoneId zone) {
    return switch (value) {
      case null -> throw invalid("NULL");
      case Instant instant -> instant;
      case LocalDate date -> of(date.atStartOfDay(), zone);
      case LocalDateTime time -> resolve(DateFields.of(time), zone, LOCAL.format(time));
      case byte[] text -> of(new String(text, StandardCharsets.UTF_8), zone);
      case String text -> parsed(TemporalParser.date(text), zone, text);
      case Number number ->
          parsed(TemporalParser.date(new BigDecimal(number.toString())), zone, number);
      case Duration time ->
          throw invalid(
              DateFormatter.format(time, time.toNanosPart() == 0 ? "%H:%i:%s" : "%H:%i:%s.%f"));
      default -> throw invalid(value);
    };
  }

  /** A text that {@link #of} converts back in any zone. */
  public static String text(Instant time, ZoneId zone) {
    return WITH_OFFSET.format(time.atZone(zone));
  }

  private static Instant parsed(
      TemporalParser.@Nullable ParsedDate date, ZoneId zone, Object given) {
    if (date == null || date.truncated()) {
      throw invalid(given);
    }
    return resolve(date.fields(), date.offset() == null ? zone : date.offset(), given);
  }

  private static Instant resolve(DateFields fields, ZoneId zone, Object given) {
    if (!fields.isCalendarDate()) {
      throw invalid(given);
    }
    LocalDateTime local = fields.toDateTime();
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
    if (offsets.size() != 1) {
      throw new SqlException(
          SqlError.WRONG_VALUE,
          "A clock change in %s skips or repeats the time '%s'. Add an offset, such as +01:00"
              .formatted(zone, given));
    }
    return local.toInstant(offsets.getFirst());
  }

  private static SqlException invalid(Object given) {
    return SqlError.WRONG_VALUE.with("TIMESTAMP", given);
  }
}
