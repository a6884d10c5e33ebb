package io.polarj.replication.failover;

import io.polarj.engine.error.EngineException;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.MessageHandler;
import java.util.concurrent.TimeUnit;

/**
 * Proof that no successor has started to serve. A primary serves clients and replicas only while it
 * holds this lease. One instance covers one term. Thread-safe.
 */
public final class PrimaryLease {
  private final Clock clock;
  private volatile long endNanos;
  private volatile boolean revoked;

  PrimaryLease(Clock clock) {
    this.clock = clock;
    endNanos = clock.nanoTime();
  }

  public boolean held() {
    return remainingNanos() > 0;
  }

  /**
   * Waits until the lease is held.
   *
   * @throws EngineException.NotServing if the term has ended or the timeout expires
   */
  public void await(long timeoutNanos) {
    if (!held() && !awaitRenewal(timeoutNanos)) {
      throw new EngineException.NotServing(
          revoked
              ? "it is no longer the primary"
              : "it reaches neither PolarCtrl nor storage and may no longer be the primary");
    }
  }

  private synchronized boolean awaitRenewal(long timeoutNanos) {
    long deadline = clock.nanoTime() + timeoutNanos;
    try {
      while (!held()) {
        long left = deadline - clock.nanoTime();
        if (revoked || left <= 0) {
          return false;
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Wraps a handler so that messages arriving without the lease are dropped. */
  public MessageHandler guard(MessageHandler handler) {
    return (from, message) -> {
      if (held()) {
        handler.onMessage(from, message);
      }
    };
  }

  long remainingNanos() {
    return revoked ? 0 : endNanos - clock.nanoTime();
  }

  boolean revoked() {
    return revoked;
  }

  synchronized void extendTo(long nanos) {
    if (nanos - endNanos > 0) {
      endNanos = nanos;
      notifyAll();
    }
  }

  synchronized void revoke() {
    revoked = true;
    notifyAll();
  }
}
