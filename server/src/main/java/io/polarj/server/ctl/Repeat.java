package io.polarj.server.ctl;

import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Polls once a second until a condition holds. */
final class Repeat {
  private static final long INTERVAL_MILLIS = 1_000;

  private Repeat() {}

  /**
   * Calls {@code step} on a separate thread, immediately and then one second after each call ends.
   * Returns the first result that satisfies {@code last}. An exception from {@code step} stops the
   * polling and is rethrown.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // Each step reports through the result.
  static <T> T until(Supplier<T> step, Predicate<T> last) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try (ScheduledExecutorService clock =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory())) {
      clock.scheduleWithFixedDelay(
          () -> once(step, last, result), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
      try {
        return result.get();
      } finally {
        clock.shutdownNow();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException known) {
        throw known;
      }
      throw new StartException("unexpected failure: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted", e);
    }
  }

  /** Adds a deadline to a condition: if it is still false after the timeout, it throws. */
  static <T> Predicate<T> within(
      Duration timeout, LongSupplier nanoTime, Predicate<T> last, String problem) {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    return value -> {
      boolean done = last.test(value);
      if (!done && nanoTime.getAsLong() - deadline >= 0) {
        throw new StartException(
            "timed out after %d s: %s".formatted(timeout.toSeconds(), problem));
      }
      return done;
    };
  }

  private static <T> void once(Supplier<T> step, Predicate<T> last, CompletableFuture<T> result) {
    if (result.isDone()) {
      return;
    }
    try {
      T value = step.get();
      if (last.test(value)) {
        result.complete(value);
      }
    } catch (Throwable e) {
      result.completeExceptionally(e);
    }
  }
}
