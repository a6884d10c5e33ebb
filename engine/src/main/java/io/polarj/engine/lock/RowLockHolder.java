package io.polarj.engine.lock;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.TransactionStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The row locks of one transaction. Other threads add to them when they split a page, grant a
 * request or make an implicit lock explicit. This object's monitor guards the list of locks and is
 * taken after a page's monitor.
 */
public final class RowLockHolder {
  final LockOwner owner;

  /** Held to keep the transaction from ending, and thereby its tables from being dropped. */
  final Object lifetime = new Object();

  /** The transaction id, or 0 before the first write. Used by the transaction's thread. */
  long transactionId;

  /** A request that was queued under a latch and has not been awaited yet. */
  RowWait queued;

  private final IsolationLevel isolation;
  private final boolean readOnly;
  private final long startedMillis = System.currentTimeMillis();
  private final List<LockBits> pages = new ArrayList<>();

  /** Restored locks that their index grants only when the range is used. Usually null. */
  private Set<KeyRangeLock> postponed;

  private boolean ended;

  public RowLockHolder(LockOwner owner, IsolationLevel isolation, boolean readOnly) {
    this.owner = owner;
    this.isolation = isolation;
    this.readOnly = readOnly;
  }

  boolean locksGaps() {
    return isolation.locksGaps();
  }

  /** Returns false if the transaction has ended and would never release the locks. */
  synchronized boolean adopt(LockBits locks) {
    return !ended && pages.add(locks);
  }

  synchronized void postpone(KeyRangeLock lock) {
    if (postponed == null) {
      postponed = new HashSet<>();
    }
    postponed.add(lock);
  }

  synchronized void granted(KeyRangeLock lock) {
    postponed.remove(lock);
  }

  synchronized List<KeyRangeLock> postponed() {
    return postponed == null ? List.of() : List.copyOf(postponed);
  }

  synchronized boolean ended() {
    return ended;
  }

  /** Refuses further locks and hands over the ones to release. */
  List<LockBits> end() {
    synchronized (lifetime) {
      synchronized (this) {
        ended = true;
        List<LockBits> held = pages.isEmpty() ? List.of() : new ArrayList<>(pages);
        pages.clear();
        return held;
      }
    }
  }

  public synchronized int lockedPages() {
    return pages.size();
  }

  /** The list only grows until the transaction ends. */
  synchronized LockBits lockedPage(int position) {
    return pages.get(position);
  }

  /** Thread-safe. */
  public TransactionStatus status() {
    List<LockBits> held;
    synchronized (this) {
      held = new ArrayList<>(pages);
    }
    long rows = 0;
    long bytes = 0;
    Set<Long> tables = new HashSet<>();
    for (LockBits locks : held) {
      synchronized (locks.page) {
        rows += locks.lockedSlots();
        bytes += locks.memoryBytes();
      }
      tables.add(locks.page.index.table().id());
    }
    return new TransactionStatus(
        owner.describe(),
        Instant.ofEpochMilli(startedMillis),
        isolation,
        readOnly,
        owner.weight(),
        rows,
        tables.size(),
        held.size(),
        bytes);
  }
}
