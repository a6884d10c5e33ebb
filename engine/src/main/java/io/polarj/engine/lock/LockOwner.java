package io.polarj.engine.lock;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.LockReport;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * What holds and waits for locks: one per transaction. The list of held locks belongs to the
 * transaction's thread; {@link #interrupt} may come from any thread. An owner waits for at most one
 * lock at a time.
 */
public final class LockOwner {
  /** As in InnoDB, owners without a transaction id are reported with ids above 2^48. */
  private static final AtomicLong NEXT_REPORTED_ID = new AtomicLong(1L << 48);

  private final MetadataTickets metadata = new MetadataTickets();
  volatile Wait currentWait;
  private volatile Client client;
  private long reportedId;
  private volatile int weight;
  private volatile boolean interrupted;
  private volatile Thread waiter;
  private long timeoutNanos = 50_000_000_000L;

  /** This transaction's session has locked tables (LOCK TABLES); the holder outlives it. */
  public void under(LockOwner holderOfTableLocks) {
    metadata.parent = holderOfTableLocks;
    holderOfTableLocks.metadata.child = this;
  }

  public MetadataTickets metadata() {
    return metadata;
  }

  /** How much work a rollback of this owner would throw away: the rows it has modified. */
  public void weight(int modifiedRows) {
    weight = modifiedRows;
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

  /** Ends the current wait, or the next one when there is none now, with {@code Interrupted}. */
  public void interrupt() {
    interrupted = true;
    Thread thread = waiter;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }

  /** Forgets an interrupt that met no wait. */
  public void clearInterrupt() {
    interrupted = false;
  }

  /** This thread waits for the owner from now on: {@link #interrupt} unparks it. */
  public void beginWait() {
    waiter = Thread.currentThread();
  }

  public void endWait() {
    waiter = null;
  }

  /**
   * Whether somebody asked for the wait to end; a thread that is interrupted can not park either.
   */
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

  void waitedForRowLock(long nanos) {
    Client session = client;
    if (session != null) {
      session.waitedForRowLock(nanos);
    }
  }

  /** See {@link Client#killed}. */
  public boolean killed() {
    Client session = client;
    return session != null && session.killed();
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
