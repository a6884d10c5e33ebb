package io.polarj.engine.table;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.btree.Modifier;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.TransactionLocks;
import java.util.function.Predicate;

/**
 * One conditional write of an index record. The lock check and the write happen under the same leaf
 * latch: a new key needs an insert-intention lock on its gap, and an existing record needs an
 * exclusive lock. Not thread-safe.
 */
final class RecordWrite implements Modifier {
  private final EngineTransaction transaction;
  private final TransactionLocks locks;
  private final IndexTree index;
  private final byte[] key;
  private final byte[] value;
  private final Predicate<byte[]> expected;
  private final LockMode onMismatch;
  private long pageId;
  private int slot;
  private byte[] found;
  private boolean matched;
  private boolean blocked;

  /**
   * {@code expected} tests the stored value, which is null for an absent key. A record that fails
   * the test is left unchanged and locked in mode {@code onMismatch}.
   */
  RecordWrite(
      EngineTransaction transaction,
      IndexTree index,
      byte[] key,
      byte[] value,
      Predicate<byte[]> expected,
      LockMode onMismatch) {
    this.transaction = transaction;
    this.locks = transaction.locks();
    this.index = index;
    this.key = key;
    this.value = value;
    this.expected = expected;
    this.onMismatch = onMismatch;
  }

  /** An unconditional write of a secondary index entry. */
  static RecordWrite entry(EngineTransaction transaction, IndexTree index, byte[] key, int flags) {
    return new RecordWrite(
        transaction,
        index,
        key,
        Version.entry(transaction.id(), flags),
        stored -> true,
        LockMode.EXCLUSIVE);
  }

  /** Waits for conflicting locks. Returns whether the value was written. */
  boolean run() {
    while (!attempt()) {
      locks.await();
    }
    return matched;
  }

  /** Returns false if a lock request was queued, which the caller must await. */
  boolean attempt() {
    index.tree().modify(key, this);
    return !blocked;
  }

  /** The value that was stored before the last attempt, or null. */
  byte[] found() {
    return found;
  }

  @Override
  public void positioned(long leafPageId, int leafSlot) {
    pageId = leafPageId;
    slot = leafSlot;
  }

  @Override
  public byte[] apply(byte[] current) {
    found = current;
    matched = expected.test(current);
    blocked = !lock(current);
    return matched && !blocked ? value : current;
  }

  private boolean lock(byte[] current) {
    if (current == null) {
      return !matched
          || locks.mayWrite(
              new LockTarget(index, pageId, slot, key, 0), RowLockMode.INSERT_INTENTION);
    }
    LockTarget target = index.target(pageId, slot, key, current);
    if (matched) {
      return locks.mayWrite(target, RowLockMode.EXCLUSIVE_RECORD);
    }
    // An insert reuses a delete-marked record next. Two inserters with shared locks would deadlock.
    boolean reusable = index.deleted(current) && !transaction.isOtherActive(target.writer());
    return locks.lock(
        target, RowLockMode.record(reusable ? LockMode.EXCLUSIVE : onMismatch), LockWait.WAIT);
  }
}
