package io.polarj.server;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Waits for a cluster of several hosts that share a busy machine. */
@NullMarked
final class LongWait {
  static final Duration LIMIT = Duration.ofMinutes(4);

  private LongWait() {}

  static void until(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(LIMIT)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(50))
        .until(condition);
  }
}
