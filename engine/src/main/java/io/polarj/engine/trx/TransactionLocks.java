package io.polarj.engine.trx;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.LockedIndex;
import io.polarj.engine.lock.RowLockHolder;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.lock.RowLocks;
import java.util.ArrayList;
import java.util.List;

/**
 * A transaction's access to the row lock table. Below REPEATABLE READ it remembers the latest
 * record locks, so that a statement can release those on rows that do not match its condition. Not
 * thread-safe.
 */
public final class TransactionLocks {
  /** Older locks are held until the transaction ends, which bounds the memory of a large scan. */
  private static final int MAX_RELEASABLE = 1024;

  private record Releasable(int number, LockTarget target, RowLockMode mode) {}

  private final EngineTransaction transaction;
  private final RowLocks table;
  private final RowLockHolder holder;
  private final List<Releasable> releasable = new ArrayList<>();
  private int count;

  TransactionLocks(EngineTransaction transaction, RowLocks table, RowLockHolder holder) {
    this.transaction = transaction;
    this.table = table;
    this.holder = holder;
  }

  /**
   * Locks a record of a latched leaf. Returns false on a conflict; the caller then releases the
   * latch and calls {@link #resolveConflict}.
   */
  public boolean lock(LockTarget target, RowLockMode mode, LockWait onConflict) {
    boolean queue = onConflict == LockWait.WAIT && !transaction.deferral().pending();
    RowLocks.Outcome outcome = table.lock(holder, target, mode, queue);
    if (outcome == RowLocks.Outcome.ACQUIRED) {
      if (!transaction.isolation().locksGaps()) {
        if (releasable.size() == MAX_RELEASABLE) {
          releasable.subList(0, MAX_RELEASABLE / 2).clear();
        }
        releasable.add(new Releasable(count, target, mode));
      }
      count++;
    }
    return outcome != RowLocks.Outcome.BLOCKED;
  }

  /**
   * Locks the gap before a slot of a latched leaf, if the isolation level locks gaps. Never blocks.
   */
  public void lockGap(LockedIndex index, IndexLeaf leaf, int slot, LockMode mode) {
    if (transaction.isolation().locksGaps()) {
      table.lock(holder, LockTarget.gap(index, leaf.pageId(), slot), RowLockMode.gap(mode), false);
    }
  }

  /** See {@link RowLocks#mayWrite}. */
  public boolean mayWrite(LockTarget target, RowLockMode mode) {
    return table.mayWrite(holder, target, mode);
  }

  /** See {@link RowLocks#mayWriteNow}. */
  public boolean mayWriteNow(LockTarget target, RowLockMode mode) {
    return table.mayWriteNow(holder, target, mode);
  }

  /** Returns true if the caller should repeat its request, false if it should skip the record. */
  public boolean resolveConflict(LockedIndex index, LockWait onConflict) {
    return switch (onConflict) {
      case SKIP_LOCKED -> false;
      case NOWAIT -> throw new EngineException.LockNotAvailable("a row of " + index.table().name());
      case WAIT -> {
        if (transaction.deferral().pending()) {
          transaction.deferral().write(); // Nothing was queued. The repeated request will be.
        } else {
          await();
        }
        yield true;
      }
    };
  }

  /** Waits for the queued request. A deadlock victim is rolled back before this method throws. */
  public void await() {
    try {
      table.await(holder);
    } catch (EngineException.Deadlock e) {
      transaction.rollBackAsVictim();
      throw e;
    }
  }

  int count() {
    return count;
  }

  /** Releases the locks that raised {@link #count} from {@code from} to {@code to}. */
  void release(int from, int to) {
    for (int i = releasable.size() - 1; i >= 0 && releasable.get(i).number() - from >= 0; i--) {
      Releasable lock = releasable.get(i);
      if (lock.number() - to < 0) {
        releasable.remove(i);
        unlock(lock.target().index(), lock.target().key(), lock.mode());
        if (lock.number() == count - 1) {
          count--;
        }
      }
    }
  }

  private void unlock(LockedIndex index, byte[] key, RowLockMode mode) {
    try (IndexLeaf leaf = index.tree().latchLeaf(key)) {
      int slot = leaf.find(key);
      if (slot >= 0) {
        byte[] writerId = leaf.valuePrefix(slot, Long.BYTES);
        table.unlock(holder, index.target(leaf.pageId(), slot, key, writerId), mode);
      }
    }
  }
}
