package io.polarj.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.polarj.platform.clock.Clock;
import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Limits the stack traces that one log statement writes, so that no loop that fails on an exhausted
 * resource floods the log, not even one in a library. Thread-safe.
 */
@NullMarked
final class RepeatedFailures extends TurboFilter {
  private static final int TRACES_PER_INTERVAL = 3;
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int REMEMBERED = 256;

  private record Source(String logger, String format, Class<?> failure) {}

  private record Interval(long startNanos, int count) {}

  private final Clock clock;
  private final LinkedHashMap<Source, Interval> intervals = new LinkedHashMap<>();

  RepeatedFailures(Clock clock) {
    this.clock = clock;
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    if (format == null || !level.isGreaterOrEqual(Level.WARN)) {
      return FilterReply.NEUTRAL;
    }
    Throwable failure = thrown != null ? thrown : MessageFormatter.getThrowableCandidate(arguments);
    if (failure == null) {
      return FilterReply.NEUTRAL;
    }
    int count = count(new Source(logger.getName(), format, failure.getClass()));
    if (count == TRACES_PER_INTERVAL + 1) {
      logger
          .atLevel(org.slf4j.event.Level.valueOf(level.toString()))
          .log("this failure repeats, and is omitted for up to 10 s: {}", failure.toString());
    }
    return count > TRACES_PER_INTERVAL ? FilterReply.DENY : FilterReply.NEUTRAL;
  }

  private synchronized int count(Source source) {
    long now = clock.nanoTime();
    Interval last = intervals.remove(source);
    Interval next =
        last == null || now - last.startNanos >= INTERVAL_NANOS
            ? new Interval(now, 1)
            : new Interval(last.startNanos, last.count + 1);
    intervals.put(source, next);
    if (intervals.size() > REMEMBERED) {
      intervals.pollFirstEntry();
    }
    return next.count;
  }
}
