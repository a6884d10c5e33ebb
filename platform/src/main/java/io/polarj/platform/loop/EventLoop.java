package io.polarj.platform.loop;

import io.polarj.platform.clock.Clock;

/**
 * Runs tasks sequentially, on one thread or in the simulator's scheduler. A protocol state machine
 * is confined to one loop and needs no locks.
 */
public interface EventLoop {
  Clock clock();

  /** Runs the task on this loop, after those submitted earlier. Thread-safe. */
  void execute(Runnable task);

  /** Runs the task on this loop after the delay, unless it is cancelled. Thread-safe. */
  Timer schedule(long delayNanos, Runnable task);

  /** Whether the caller is running on this loop. */
  boolean inLoop();

  /** Whether the loop has ended and drops new tasks. */
  default boolean ended() {
    return false;
  }

  /** Records a rare event, which the simulator and the metrics may count. */
  default void reached(Probe probe) {}
}
