package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats work while a server restarts or fails over. Thread-safe. */
final class Retries {
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Duration limit;
  private final Consumer<String> output;
  private volatile boolean started;

  /** {@code limit} is the time for which failures may follow each other. */
  Retries(Duration limit, Consumer<String> output) {
    this.limit = limit;
    this.output = output;
  }

  /** Whether any work has succeeded. */
  boolean started() {
    return started;
  }

  <T> T call(Predicate<ServerError> repeats, Supplier<T> work, Runnable afterFailure) {
    Long deadline = null;
    while (true) {
      long start = System.nanoTime();
      try {
        T result = work.get();
        started = true;
        return result;
      } catch (ServerError e) {
        if (!started || !repeats.test(e) || (deadline != null && start - deadline > 0)) {
          throw e;
        }
        afterFailure.run();
        if (deadline == null) {
          deadline = System.nanoTime() + limit.toNanos();
          output.accept("retrying after an error of " + e.describe());
        }
        pause(PAUSE);
      }
    }
  }

  static void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted", e);
    }
  }
}
