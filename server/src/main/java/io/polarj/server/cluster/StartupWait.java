package io.polarj.server.cluster;

import io.polarj.server.config.StartException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A wait without a limit during a host's start, which other hosts or an operator can end. */
final class StartupWait {
  private static final long POLL_MILLIS = 200;

  /** Ordinary waits are over before they are reported. */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(3);

  private StartupWait() {}

  /** Polls until {@code missing} returns an empty string, and reports each other answer once. */
  static void until(Supplier<String> missing, Consumer<String> progress) {
    long startNanos = System.nanoTime();
    String reported = "";
    for (String now = missing.get(); !now.isEmpty(); now = missing.get()) {
      if (System.nanoTime() - startNanos > QUIET_NANOS && !now.equals(reported)) {
        progress.accept("up, waiting for " + now);
        reported = now;
      }
      try {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new StartException("interrupted while waiting for " + now, e);
      }
    }
  }
}
