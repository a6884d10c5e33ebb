package io.polarj.testbed.storage;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Measures I/O stalls: the longest request in an interval, whether completed or in flight. Each
 * client thread has a lane with at most one request in flight. Thread-safe.
 */
public final class IoWatch {
  private static final long IDLE = Long.MIN_VALUE;
  private final AtomicLongArray began;
  private final AtomicLong longest = new AtomicLong();
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();

  IoWatch(int lanes) {
    began = new AtomicLongArray(lanes);
    for (int lane = 0; lane < lanes; lane++) {
      began.set(lane, IDLE);
    }
  }

  void begin(int lane) {
    began.set(lane, System.nanoTime());
  }

  void end(int lane, boolean succeeded) {
    longest.accumulateAndGet(System.nanoTime() - began.get(lane), Math::max);
    began.set(lane, IDLE);
    (succeeded ? done : failed).incrementAndGet();
  }

  /** Starts a new interval. Requests in flight count towards it. */
  void startInterval() {
    longest.set(0);
  }

  /** The longest request since the interval started. */
  long longestNanos() {
    return Math.max(longest.get(), pendingNanos());
  }

  /** The age of the oldest request in flight. */
  long pendingNanos() {
    long oldest = 0;
    long now = System.nanoTime();
    for (int lane = 0; lane < began.length(); lane++) {
      long since = began.get(lane);
      if (since != IDLE) {
        oldest = Math.max(oldest, now - since);
      }
    }
    return oldest;
  }

  long done() {
    return done.get();
  }

  public long failed() {
    return failed.get();
  }
}
