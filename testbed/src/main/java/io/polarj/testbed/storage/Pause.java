package io.polarj.testbed.storage;

import io.polarj.server.config.StartException;
import java.util.concurrent.locks.LockSupport;

/** Sleeps for fault durations and poll intervals. */
public final class Pause {
  private Pause() {}

  public static void millis(long millis) {
    long end = System.nanoTime() + millis * 1_000_000;
    for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
      if (Thread.currentThread().isInterrupted()) {
        throw new StartException("interrupted");
      }
      LockSupport.parkNanos(left);
    }
  }
}
