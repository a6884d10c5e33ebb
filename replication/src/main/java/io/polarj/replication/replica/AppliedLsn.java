package io.polarj.replication.replica;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The applied LSN, published by one thread and awaited by any. */
final class AppliedLsn {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition advanced = lock.newCondition();
  private volatile long lsn;
  private volatile int waiters;

  long lsn() {
    return lsn;
  }

  void publish(long newLsn) {
    lsn = newLsn;
    if (waiters > 0) {
      lock.lock();
      try {
        advanced.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }

  /** Returns whether the LSN was reached in time. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // Updated under the lock.
  boolean await(long target, long timeoutNanos) throws InterruptedException {
    if (lsn >= target) {
      return true;
    }
    lock.lock();
    try {
      waiters++;
      long left = timeoutNanos;
      while (lsn < target && left > 0) {
        left = advanced.awaitNanos(left);
      }
      return lsn >= target;
    } finally {
      waiters--;
      lock.unlock();
    }
  }
}
