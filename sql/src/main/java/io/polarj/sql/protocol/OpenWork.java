package io.polarj.sql.protocol;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Tracks whether a connection is inside a command, or a transaction that cannot move. The
 * connection's thread reports the boundaries, and any thread may watch them.
 */
public final class OpenWork {
  /** Counts the boundaries, so it is odd during work. */
  private final AtomicLong boundaries = new AtomicLong();

  public void open(boolean open) {
    long count = boundaries.getPlain();
    if (isOpen(count) != open) {
      boundaries.setRelease(count + 1);
    }
  }

  /** Returns a condition that holds once the current work has ended, even if more has begun. */
  BooleanSupplier ended() {
    long count = boundaries.get();
    return () -> !isOpen(count) || boundaries.get() != count;
  }

  private static boolean isOpen(long count) {
    return count % 2 == 1;
  }
}
