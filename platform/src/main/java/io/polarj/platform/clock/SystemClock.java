package io.polarj.platform.clock;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The system clock. Thread-safe. */
public final class SystemClock implements Clock {
  public static final SystemClock INSTANCE = new SystemClock();

  private SystemClock() {}

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public Instant wallTime() {
    return Instant.now().truncatedTo(ChronoUnit.MICROS);
  }
}
