package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polling with a deadline. */
final class Waits {
  static final Duration LIMIT = Duration.ofMinutes(3);

  private static final long POLL_NANOS = 10_000_000L;

  private Waits() {}

  static void until(Supplier<String> failure, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
        throw new StartException(failure.get());
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  static void pause(Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    until(() -> "interrupted", () -> System.nanoTime() - end >= 0);
  }
}
