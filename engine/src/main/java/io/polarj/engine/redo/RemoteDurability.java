package io.polarj.engine.redo;

import io.polarj.engine.error.EngineException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Extends durability to synchronous standbys. Once {@link #require} has been called, redo counts as
 * durable only when they have confirmed it. Commits, snapshots, announcements and page flushes all
 * use that LSN, so a commit is neither acknowledged nor visible earlier.
 *
 * <p>Any thread may read and wait. One thread requires and confirms.
 */
public final class RemoteDurability {
  private static final long NOT_REQUIRED = Long.MAX_VALUE;
  private static final long STARTING = -1;
  private static final long CANCEL_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final LongSupplier localLsn;
  private final List<LongConsumer> listeners = new CopyOnWriteArrayList<>();
  private volatile long confirmedLsn = NOT_REQUIRED;

  /** What the standbys have reported. After {@link #require}, it can be below the confirmed LSN. */
  private volatile long storedLsn = NOT_REQUIRED;

  private volatile boolean aborted;

  public RemoteDurability(LongSupplier localLsn) {
    this.localLsn = localLsn;
  }

  /** The end of the redo that is durable both locally and remotely. Never decreases. */
  public long durableLsn() {
    // Read first: if require() has not begun by the second read, it starts at or above this value.
    long local = localLsn.getAsLong();
    return Math.min(local, confirmedLsn());
  }

  /** The confirmed LSN, or {@code Long.MAX_VALUE} without a synchronous standby. */
  public long confirmedLsn() {
    long confirmed;
    while ((confirmed = confirmedLsn) == STARTING) {
      Thread.onSpinWait();
    }
    return confirmed;
  }

  /** Requires confirmations from now on. Returns an LSN that covers all acknowledged commits. */
  public synchronized long require() {
    if (confirmedLsn == NOT_REQUIRED) {
      storedLsn = 0;
      confirmedLsn = STARTING;
      confirmedLsn = localLsn.getAsLong();
    }
    return confirmedLsn;
  }

  /**
   * Records that every synchronous standby has stored the redo below the LSN. {@code
   * Long.MAX_VALUE} returns to local durability.
   */
  public void confirm(long lsn) {
    synchronized (this) {
      if (lsn <= storedLsn) {
        return;
      }
      storedLsn = lsn;
      notifyAll();
      if (lsn <= confirmedLsn) {
        return;
      }
      confirmedLsn = lsn;
    }
    long durable = durableLsn();
    listeners.forEach(listener -> listener.accept(durable));
  }

  /** The listener receives the durable LSN after each confirmation and must not block. */
  public void addListener(LongConsumer listener) {
    listeners.add(listener);
  }

  /** Fails all current and future waits for unconfirmed redo: the primary is stopping. */
  public synchronized void abort() {
    aborted = true;
    notifyAll();
  }

  /** Waits for the confirmation of locally durable redo. Throws {@code StorageFailure}. */
  public void await(long lsn, BooleanSupplier cancelled) {
    if (confirmedLsn() < lsn) {
      awaitStored(lsn, cancelled);
    }
  }

  /**
   * Like {@link #await(long, BooleanSupplier)}, but also waits for the redo from before {@link
   * #require}, which an earlier primary may not have shipped.
   */
  public void awaitStored(long lsn, BooleanSupplier cancelled) {
    while (!block(lsn, CANCEL_CHECK_NANOS)) {
      if (aborted || cancelled.getAsBoolean()) {
        throw new EngineException.StorageFailure(
            (aborted ? "the primary stopped" : "the connection was killed")
                + " before the synchronous standby confirmed the commit; the outcome of the transaction is unknown",
            null);
      }
    }
  }

  /** Returns false after a timeout or {@link #abort}. Not interruptible. */
  public boolean await(long lsn, long timeoutNanos) {
    return confirmedLsn() >= lsn || block(lsn, timeoutNanos);
  }

  private synchronized boolean block(long lsn, long timeoutNanos) {
    boolean interrupted = false;
    long start = System.nanoTime();
    long left = timeoutNanos;
    while (storedLsn < lsn && !aborted && left > 0) {
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        interrupted = true;
      }
      left = timeoutNanos - (System.nanoTime() - start);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return storedLsn >= lsn;
  }
}
