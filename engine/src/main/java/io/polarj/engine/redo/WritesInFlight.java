package io.polarj.engine.redo;

import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Derives the durable LSN from consecutive writes that complete in any order. It never passes a
 * write that is in flight or has failed. Thread-safe.
 */
final class WritesInFlight {
  private static final class Write {
    final long endLsn;
    final long startNanos = System.nanoTime();
    boolean durable;

    Write(long endLsn) {
      this.endLsn = endLsn;
    }
  }

  private final Queue<Write> writes = new ArrayDeque<>();
  private final Queue<IOException> failures = new ArrayDeque<>();
  private volatile int count;
  private volatile long durableLsn;
  private volatile long latencyNanos;

  WritesInFlight(long durableLsn) {
    this.durableLsn = durableLsn;
  }

  long durableLsn() {
    return durableLsn;
  }

  /** A moving average over the recent writes. */
  long latencyNanos() {
    return latencyNanos;
  }

  boolean any() {
    return count > 0;
  }

  /** Whether a write may join those in flight: there are some, but fewer than {@code max}. */
  synchronized boolean admits(int max) {
    return count > 0 && count < max && failures.isEmpty();
  }

  /** Returns the callback of the next write, which records its outcome and runs the listener. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // The count changes under the lock.
  synchronized IoCallback add(long endLsn, Runnable listener) {
    Write write = new Write(endLsn);
    writes.add(write);
    count++;
    return error -> {
      completed(write, error);
      listener.run();
    };
  }

  @SuppressWarnings("NonAtomicVolatileUpdate")
  private synchronized void completed(Write write, IOException error) {
    if (error == null) {
      write.durable = true;
      latencyNanos += (System.nanoTime() - write.startNanos - latencyNanos) / 8;
    } else {
      failures.add(error);
    }
    while (!writes.isEmpty() && writes.peek().durable) {
      durableLsn = writes.remove().endLsn;
    }
    if (--count == 0) {
      notifyAll();
    }
  }

  /** Records a blocking write, which covers any failed ones. None may be in flight. */
  synchronized void durableUpTo(long lsn) {
    writes.clear();
    durableLsn = lsn;
  }

  /** Throws the next error that has not been thrown yet, if there is one. */
  synchronized void throwFailure() throws IOException {
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
  }

  /** The wait is uninterruptible, because the writes use their caller's memory. */
  synchronized void awaitAll() {
    boolean interrupted = false;
    while (count > 0) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
