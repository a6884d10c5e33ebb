package io.polarj.pfs.device;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a thread runnable during the first part of its wait for a small read. A read passes several
 * threads, and waking an idle core for each of them takes longer than the disk.
 *
 * <p>One thread polls at a time, and yields to any other. On a busy core it would then lose a whole
 * time slice, so polling pauses after such a yield. Thread-safe.
 */
@NullMarked
public final class ReplyPolling {
  static final long LIMIT_NANOS = 400_000;
  static final long PAUSE_NANOS = 20_000_000;

  private final Clock clock;
  private final Runnable yieldCore;
  private final AtomicBoolean taken = new AtomicBoolean();
  private volatile long resumeNanos;

  public ReplyPolling() {
    this(SystemClock.INSTANCE, Thread::yield);
  }

  ReplyPolling(Clock clock, Runnable yieldCore) {
    this.clock = clock;
    this.yieldCore = yieldCore;
    resumeNanos = clock.nanoTime();
  }

  /** May return before the condition holds. */
  void pollUntil(BooleanSupplier over) {
    long start = clock.nanoTime();
    if (start - resumeNanos < 0 || !taken.compareAndSet(false, true)) {
      return;
    }
    for (long now = start; !over.getAsBoolean() && now - start < LIMIT_NANOS; ) {
      long before = now;
      yieldCore.run();
      now = clock.nanoTime();
      if (now - before > LIMIT_NANOS) {
        resumeNanos = now + PAUSE_NANOS;
      }
    }
    taken.set(false);
  }
}
