package io.polarj.testbed.support;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The end of a wait for a cluster. A slow machine is not a stuck cluster, so the limit is tripled
 * if other programs have used most of the processors during its second half.
 */
@NullMarked
final class Deadline {
  private static final int BUSY_PERCENT = 50;
  private static final int BUSY_FACTOR = 3;

  private final long startNanos = System.nanoTime();
  private final long limitNanos;
  private @Nullable ProcessorUse halfway;
  private @Nullable Boolean busy;

  Deadline(Duration limit) {
    limitNanos = limit.toNanos();
  }

  boolean hasPassed() {
    long waited = System.nanoTime() - startNanos;
    if (Thread.currentThread().isInterrupted()) {
      return true;
    }
    if (waited < limitNanos / 2) {
      return false;
    }
    if (halfway == null) {
      halfway = ProcessorUse.now();
    }
    if (waited < limitNanos) {
      return false;
    }
    if (busy == null) {
      busy = ProcessorUse.now().since(halfway).other() > BUSY_PERCENT;
    }
    return !busy || waited > BUSY_FACTOR * limitNanos;
  }
}
