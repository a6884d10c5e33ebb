package io.polarj.engine.trx;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.lock.LockOwner;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots for which one transaction holds purge back: its own, and the oldest past one that
 * it reads. Used by the transaction's thread.
 */
@NullMarked
public final class TransactionSnapshots {
  private final Snapshots all;
  private final LockOwner owner;
  private int slot = -1;
  private long lsn;
  private boolean provisional;
  private @Nullable EngineTransaction source;
  private int pastSlot = -1;
  private @Nullable PastSnapshot heldPast;

  TransactionSnapshots(Snapshots all, LockOwner owner) {
    this.all = all;
    this.owner = owner;
  }

  void beginStatement(IsolationLevel isolation) {
    if ((provisional || isolation.snapshotPerStatement()) && slot >= 0) {
      // This releases the row versions that cursors of earlier statements would need.
      lsn = 0;
      all.close(slot);
    }
  }

  void open() {
    provisional = false;
    if (lsn == 0 && source != null) {
      lsn = source.snapshot();
    } else if (lsn == 0) {
      if (slot < 0) {
        slot = all.acquireSlot(owner);
      }
      lsn = all.open(slot);
    }
  }

  void markProvisional() {
    provisional = true;
  }

  /** Holds the snapshot that the transaction had on an earlier primary. */
  void restore(long earlierLsn) {
    lsn = earlierLsn;
    slot = all.acquireSlot(owner);
    all.hold(slot, lsn);
  }

  /** Relies on a transaction that outlives this one. An LSN of 0 means its current snapshot. */
  void borrow(EngineTransaction holder, long heldLsn) {
    source = holder;
    lsn = heldLsn;
  }

  @Nullable EngineTransaction source() {
    return source;
  }

  /** Returns 0 while no snapshot is open. */
  long lsn() {
    return lsn;
  }

  boolean exists() {
    return lsn != 0 || (source != null && source.hasSnapshot());
  }

  boolean inUse() {
    return lsn != 0 && !provisional;
  }

  /** The oldest past snapshot that the transaction holds. */
  public @Nullable PastSnapshot heldPast() {
    return heldPast;
  }

  /**
   * Holds back purge for a past snapshot until the transaction ends. {@code check} runs once the
   * hold is in place, and cancels it by throwing.
   */
  public void holdPast(PastSnapshot past, Runnable check) {
    PastSnapshot before = heldPast;
    if (before == null || past.view().lsn() < before.view().lsn()) {
      setHeldPast(past);
    }
    try {
      check.run();
    } catch (RuntimeException e) {
      setHeldPast(before);
      throw e;
    }
  }

  private void setHeldPast(@Nullable PastSnapshot past) {
    heldPast = past;
    if (past != null) {
      pastSlot = pastSlot < 0 ? all.acquireSlot(owner) : pastSlot;
      all.hold(pastSlot, past.view().lsn());
    } else if (pastSlot >= 0) {
      all.releaseSlot(pastSlot);
      pastSlot = -1;
    }
  }

  void close() {
    setHeldPast(null);
    if (slot >= 0) {
      all.releaseSlot(slot);
      slot = -1;
    }
  }
}
