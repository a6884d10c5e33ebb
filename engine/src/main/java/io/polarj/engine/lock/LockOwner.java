package io.polarj.engine.lock;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.LockReport;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The identity under which a transaction holds and waits for locks. An owner waits for at most one
 * lock at a time. Its list of held locks is confined to the transaction's thread. {@link
 * #interrupt} is thread-safe.
 */
public final class LockOwner {
  /** As in InnoDB, owners without a transaction id are reported with ids above 2^48. */
  private static final AtomicLong NEXT_REPORTED_ID = new AtomicLong(1L << 48);

  private final MetadataTickets metadata = new MetadataTickets();
  volatile Wait currentWait;
  private volatile Client client;
  private long reportedId;
  private volatile int weight;
  private volatile boolean yields;
  private volatile boolean interrupted;
  private volatile Thread waiter;
  private long timeoutNanos = 50_000_000_000L;

  /**
   * Makes the session's LOCK TABLES count as this owner's locks. Their holder outlives this owner.
   */
  public void inheritLocksOf(LockOwner holderOfTableLocks) {
    metadata.parent = holderOfTableLocks;
    holderOfTableLocks.metadata.child = this;
  }

  public MetadataTickets metadata() {
    return metadata;
  }

  /** Sets the cost of choosing this owner as a deadlock victim: the rows that it has modified. */
  public void weight(int modifiedRows) {
    weight = modifiedRows;
  }

  /** Makes this owner the victim of any deadlock over metadata locks. */
  public void yieldInDeadlocks() {
    yields = true;
  }

  boolean yields() {
    return yields;
  }

  int weight() {
    return weight;
  }

  public void timeoutMillis(long millis) {
    timeoutNanos = millis * 1_000_000L;
  }

  public long timeoutNanos() {
    return timeoutNanos;
  }

  /** Ends the current wait, or else the next one, with {@code Interrupted}. */
  public void interrupt() {
    interrupted = true;
    Thread thread = waiter;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }

  /** Discards an interrupt that no wait has consumed. */
  public void clearInterrupt() {
    interrupted = false;
  }

  /** Registers the current thread as the one that {@link #interrupt} unparks. */
  public void beginWait() {
    waiter = Thread.currentThread();
  }

  public void endWait() {
    waiter = null;
  }

  /** Consumes a pending interrupt. Also true if the thread is interrupted, since it cannot park. */
  public boolean takeInterrupt() {
    boolean was = interrupted;
    if (was) {
      interrupted = false;
    }
    return was || Thread.currentThread().isInterrupted();
  }

  public void client(Client session) {
    client = session;
  }

  void waitsForLock(boolean waits) {
    Client session = client;
    if (session != null) {
      session.waitsForLock(waits);
    }
  }

  void waitedForRowLock(long nanos) {
    Client session = client;
    if (session != null) {
      session.waitedForRowLock(nanos);
    }
  }

  /** See {@link Client#waitedForMetadataLock}. */
  public void waitedForMetadataLock(long nanos) {
    Client session = client;
    if (session != null) {
      session.waitedForMetadataLock(nanos);
    }
  }

  /** The session that runs the transaction, or null. */
  public Client client() {
    return client;
  }

  /** See {@link Client#killed}. */
  public boolean killed() {
    Client session = client;
    return session != null && session.killed();
  }

  /** See {@link Client#remainingNanos}. */
  long remainingNanos() {
    Client session = client;
    return session == null ? Long.MAX_VALUE : session.remainingNanos();
  }

  /** See {@link Client#waitState}. */
  public void waitState(String state) {
    Client session = client;
    if (session != null) {
      session.waitState(state);
    }
  }

  /** The session's connection id, or 0 without a session. Thread-safe. */
  public long connectionId() {
    Client session = client;
    return session == null ? 0 : session.connectionId();
  }

  synchronized void transactionId(long id) {
    reportedId = id;
  }

  private synchronized long reportedId() {
    if (reportedId == 0) {
      reportedId = NEXT_REPORTED_ID.incrementAndGet();
    }
    return reportedId;
  }

  /** Thread-safe. */
  public LockReport.Owner describe() {
    Client session = client;
    return session == null
        ? new LockReport.Owner(reportedId(), 0, null)
        : new LockReport.Owner(reportedId(), session.connectionId(), session.currentStatement());
  }
}
