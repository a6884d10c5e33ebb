package io.polarj.storage.chunkserver;

import io.polarj.platform.clock.Clock;

/**
 * Finds the gaps in a signal that is normally frequent: the turns of this node's event loop, or the
 * messages of a peer. A stall is remembered for ten seconds. Confined to one event loop.
 */
final class Stalls {
  private static final long MEMORY_NANOS = 10_000_000_000L;

  private final Clock clock;
  private final long thresholdNanos;
  private long signalNanos;
  private long endedNanos;
  private long previousEndedNanos;

  Stalls(Clock clock, long thresholdNanos) {
    this.clock = clock;
    this.thresholdNanos = thresholdNanos;
    this.signalNanos = clock.nanoTime();
    this.endedNanos = signalNanos - MEMORY_NANOS;
    this.previousEndedNanos = endedNanos;
  }

  void signal() {
    signalExcusedUntil(signalNanos);
  }

  /** As {@link #signal()}, but the time in which the observer itself was stalled does not count. */
  void signal(Stalls observer) {
    observer.signal();
    signalExcusedUntil(observer.endedNanos - signalNanos > 0 ? observer.endedNanos : signalNanos);
  }

  boolean recent() {
    return clock.nanoTime() - endedNanos < MEMORY_NANOS;
  }

  /** Whether there were at least two recent stalls. A restart or a single pause is only one. */
  boolean repeated() {
    return clock.nanoTime() - previousEndedNanos < MEMORY_NANOS;
  }

  private void signalExcusedUntil(long nanos) {
    signalNanos = clock.nanoTime();
    if (signalNanos - nanos > thresholdNanos) {
      previousEndedNanos = endedNanos;
      endedNanos = signalNanos;
    }
  }
}
