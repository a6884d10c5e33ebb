package io.polarj.sql.value.geometry.analysis;

import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/** Lets KILL reach one computation, and counts the memory that it needs. Not thread-safe. */
@NullMarked
public final class Budget {
  /** A step takes between nanoseconds and the few microseconds of a geodesic. */
  private static final int STEPS_PER_CHECK = 1024;

  private static final int BYTES_PER_STEP = 256;

  private final Runnable checkInterrupted;
  private final LongConsumer reserve;
  private long steps;

  public Budget(Runnable checkInterrupted, LongConsumer reserve) {
    this.checkInterrupted = checkInterrupted;
    this.reserve = reserve;
  }

  public void step() {
    steps(1);
  }

  /** Called before the work. Constant folding counts the checks, and gives up after a few. */
  public void steps(long count) {
    for (steps += count; steps >= STEPS_PER_CHECK; steps -= STEPS_PER_CHECK) {
      checkInterrupted.run();
    }
  }

  /** Counts memory until the function returns. Fails with error 4081 if there is not enough. */
  public void reserve(long bytes) {
    reserve.accept(bytes);
    steps(bytes / BYTES_PER_STEP);
  }
}
