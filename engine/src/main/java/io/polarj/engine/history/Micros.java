package io.polarj.engine.history;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Times as microseconds since the epoch. Conversions saturate. */
@NullMarked
final class Micros {
  private Micros() {}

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
