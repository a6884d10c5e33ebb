package io.polarj.engine.table;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.trx.EngineTransaction;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Adds secondary index entries and enforces unique keys.
 *
 * <p>Entries with the same unique key differ in their clustered key and can lie on different
 * leaves. A mutex chosen by the unique key therefore makes the check and the insert atomic. It is
 * taken before any latch and released before a lock wait. Unlike in InnoDB, committed delete-marked
 * entries need no lock. Thread-safe.
 */
final class UniqueCheck {
  private static final int MUTEXES = 64;

  /** Created on first use, because most tables have no unique secondary index. */
  private final AtomicReferenceArray<Object> mutexes = new AtomicReferenceArray<>(MUTEXES);

  /**
   * Throws {@code DuplicateKey}, leaving the other row's entry locked in mode {@code onDuplicate}.
   */
  void addEntry(
      EngineTransaction transaction,
      IndexTree index,
      Object[] row,
      byte[] entryKey,
      LockMode onDuplicate) {
    RecordWrite write = RecordWrite.entry(transaction, index, entryKey, 0);
    if (!index.def().unique() || index.codec().hasNull(entryKey)) {
      write.run();
      return;
    }
    KeyBounds sameKey =
        KeyBounds.prefix(Arrays.copyOf(entryKey, index.codec().ownLength(entryKey)));
    // Other keys share the mutex, and may not need the cold store.
    index.tree().prepareAccess(sameKey);
    while (true) {
      synchronized (mutexOf(sameKey.low())) {
        if (check(transaction, index, sameKey, row, onDuplicate) && write.attempt()) {
          return;
        }
      }
      transaction.locks().await();
    }
  }

  private Object mutexOf(byte[] key) {
    int slot = Math.floorMod(Arrays.hashCode(key), MUTEXES);
    if (mutexes.get(slot) == null) {
      mutexes.compareAndSet(slot, null, new Object());
    }
    return mutexes.get(slot);
  }

  /** Returns true if the key is free, and false if a lock request was queued. */
  private boolean check(
      EngineTransaction transaction,
      IndexTree index,
      KeyBounds sameKey,
      Object[] row,
      LockMode mode) {
    if (index.tree().isKnownEmpty(sameKey)) {
      return true; // The mutex keeps the key free.
    }
    byte[] position = sameKey.low();
    while (position != null && sameKey.contains(position)) {
      try (IndexLeaf leaf = index.tree().latchLeafFrom(position, null)) {
        int end = sameKey.high() == null ? leaf.count() : leaf.lowerBound(sameKey.high());
        for (int slot = leaf.lowerBound(position); slot < end; slot++) {
          byte[] entry = leaf.value(slot);
          boolean deleted = Version.entryDeleted(entry);
          if (deleted && !transaction.isOtherActive(Version.trx(entry))) {
            continue;
          }
          LockTarget target = index.target(leaf.pageId(), slot, leaf.key(slot), entry);
          if (!transaction.locks().lock(target, RowLockMode.nextKey(mode), LockWait.WAIT)) {
            return false;
          }
          if (!deleted) {
            throw index.codec().duplicate(row);
          }
        }
        position = leaf.highFence();
      }
    }
    return true;
  }
}
