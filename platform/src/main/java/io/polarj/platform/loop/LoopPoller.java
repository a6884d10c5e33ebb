package io.polarj.platform.loop;

/**
 * An event source, such as a completion ring, that a {@link ThreadLoop} polls and sleeps on besides
 * its inbox. All methods except {@link #wakeup} are called on the loop's thread.
 */
public interface LoopPoller {
  /** Submits and reaps without blocking. Returns the amount of work found. */
  int poll();

  /**
   * Sleeps until there is work, {@link #wakeup} is called, or the timeout expires. It may return
   * early. It returns at once if a wake-up came just before the call.
   */
  void await(long timeoutNanos);

  /** Whether a request is in flight whose completion will wake the loop. */
  boolean hasRequestsInFlight();

  /** Wakes the loop. Thread-safe. */
  void wakeup();

  /** Called last, when the loop ends. */
  void close();
}
