package io.polarj.backup;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Limits the rate at which a backup reads the database. Thread-safe. */
final class ReadPace {
  private static final long MIN_AUTOMATIC_BYTES_PER_SECOND = 64 << 20;
  private static final long AUTOMATIC_SECONDS = 3600;

  private final boolean automatic;
  private final AtomicLong nextReadNanos = new AtomicLong(System.nanoTime());
  private volatile long bytesPerSecond;

  /** See {@link BackupWriter.Options} for the limit. */
  ReadPace(long limit) {
    automatic = limit == BackupWriter.Options.AUTOMATIC_RATE;
    bytesPerSecond = automatic ? MIN_AUTOMATIC_BYTES_PER_SECOND : limit;
  }

  /** Raises an automatic limit, so that it allows reading this much in an hour. */
  void expect(long bytes) {
    if (automatic) {
      bytesPerSecond = Math.max(MIN_AUTOMATIC_BYTES_PER_SECOND, bytes / AUTOMATIC_SECONDS);
    }
  }

  void await(long bytes) {
    if (bytesPerSecond > 0) {
      long nanos = bytes * 1_000_000_000L / bytesPerSecond;
      long due = nextReadNanos.getAndUpdate(next -> Math.max(next, System.nanoTime()) + nanos);
      for (long wait; (wait = due - System.nanoTime()) > 0; ) {
        LockSupport.parkNanos(wait);
      }
    }
  }
}
