package io.polarj.server.cluster;

import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The waits of a host's start. Without a limit, it also repeats the steps that fail. */
record StartupWait(Optional<Duration> limit, Consumer<String> progress) {
  private static final Logger LOG = LoggerFactory.getLogger(StartupWait.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

  /** Ordinary waits are over before they are reported. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(3);

  /** Polls until {@code missing} returns an empty string, and reports each other answer once. */
  void until(Supplier<String> missing) {
    long startNanos = System.nanoTime();
    String reported = "";
    for (String now = missing.get(); !now.isEmpty(); now = missing.get()) {
      long waitedNanos = System.nanoTime() - startNanos;
      if (limit.isPresent() && waitedNanos > limit.get().toNanos()) {
        throw new StartException("waited %d s for %s".formatted(limit.get().toSeconds(), now));
      }
      if (waitedNanos > QUIET_TIME.toNanos() && !now.equals(reported)) {
        progress.accept("up, waiting for " + now);
        reported = now;
      }
      pause(POLL_INTERVAL, now);
    }
  }

  /** Runs a step; without a limit, until it succeeds. */
  void retry(String subject, Runnable step) {
    until(() -> {
      try {
        step.run();
        return "";
      } catch (StartException e) {
        if (limit.isPresent()
            || e instanceof ConfigurationException
            || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        LOG.error("{}; retrying", e.getMessage());
        pause(RETRY_PAUSE, subject);
        return subject + " (" + e.getMessage() + ")";
      }
    });
  }

  private static void pause(Duration time, String subject) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while waiting for " + subject, e);
    }
  }
}
