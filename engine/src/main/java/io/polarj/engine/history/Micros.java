package io.polarj.engine.history;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Times as microseconds since the epoch. Conversions saturate. */
@NullMarked
final class Micros {
  private static final DateTimeFormatter LITERAL =
      DateTimeFormatter.ofPattern("''uuuu-MM-dd HH:mm:ss.SSSSSSxxx''").withZone(ZoneOffset.UTC);

  private Micros() {}

  /** A quoted SQL literal that AS OF accepts in any time zone. */
  static String literal(long micros) {
    return LITERAL.format(toInstant(micros));
  }

  static long of(Instant time) {
    return of(Duration.ofSeconds(time.getEpochSecond(), time.getNano()));
  }

  static long of(Duration duration) {
    return TimeUnit.MICROSECONDS.convert(duration);
  }

  static Instant toInstant(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }
}
