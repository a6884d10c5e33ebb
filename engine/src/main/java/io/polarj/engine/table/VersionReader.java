package io.polarj.engine.table;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.TransactionLocks;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoRecord;
import java.util.Arrays;

/**
 * Finds the version of a row that a reader must see. A consistent read follows the undo chain, and
 * a locking read takes the latest version under a lock. {@link Transactions} describes the
 * visibility rules. Holds no latch between steps. Thread-safe.
 */
final class VersionReader {
  private final TableData table;
  private final Transactions transactions;
  private final Definitions definitions;

  VersionReader(TableData table, Transactions transactions, Definitions definitions) {
    this.table = table;
    this.transactions = transactions;
    this.definitions = definitions;
  }

  /** The version that the snapshot sees, or null if it sees no row. {@code newest} may be null. */
  byte[] visible(EngineTransaction transaction, long snapshot, byte[] key, byte[] newest) {
    byte[] version = Version.checked(newest);
    while (version != null) {
      long trx = Version.trx(version);
      if (transaction.visible(trx, snapshot)) {
        return Version.deleted(version) ? null : version;
      }
      version = before(key, version, trx, snapshot);
    }
    return null;
  }

  private byte[] before(byte[] key, byte[] version, long trx, long snapshot) {
    UndoRecord undo = transactions.undoLog().read(Version.pointer(version), trx);
    if (undo == null || undo.tableId() != table.id() || !Arrays.equals(undo.key(), key)) {
      throw missingUndo(trx, snapshot);
    }
    return Version.before(version, undo);
  }

  private EngineException missingUndo(long trx, long snapshot) {
    String what =
        "undo of transaction "
            + trx
            + " for a snapshot at LSN "
            + snapshot
            + " of table "
            + table.def().schema()
            + "."
            + table.def().name();
    return transactions.writable()
        ? new EngineException.Corruption(what + " is missing")
        : new EngineException.SnapshotTooOld(what + " was purged; start the transaction again");
  }

  /**
   * Translates an error on a replica into its likely cause. Purge may have freed the undo that was
   * being read, or DDL may have freed the pages or the file before the catalog was updated.
   */
  EngineException translate(EngineException error, IndexTree index, long snapshot) {
    if (!mayBeStale(error)) {
      return error;
    }
    try {
      transactions.requireReadable(snapshot);
    } catch (EngineException.SnapshotTooOld e) {
      return e;
    }
    return translate(error, index);
  }

  /** Translates the error of a read that uses no snapshot. */
  EngineException translate(EngineException error, IndexTree index) {
    return !mayBeStale(error) || definitions.has(table.id(), index.id())
        ? error
        : new EngineException.TableChanged(table.def().schema() + "." + table.def().name());
  }

  private boolean mayBeStale(EngineException error) {
    return !transactions.writable()
        && (error instanceof EngineException.Corruption
            || error instanceof EngineException.StorageFailure);
  }

  void requireReadable(long snapshot) {
    transactions.requireReadable(snapshot);
  }

  /** A consistent read of one clustered key. */
  byte[] read(EngineTransaction transaction, long snapshot, byte[] key) {
    return visible(transaction, snapshot, key, table.clustered().tree().get(key));
  }

  /** The last committed version of a row, or null: a semi-consistent read. */
  byte[] lastCommitted(EngineTransaction transaction, byte[] key) {
    transaction.openSnapshot(); // Keeps purge from freeing the undo records read below.
    long lsn;
    byte[] version;
    do {
      lsn = transaction.newestEnd();
      version = Version.checked(table.clustered().tree().get(key));
      while (version != null && !transaction.ownOrEndedBy(Version.trx(version), lsn)) {
        version = before(key, version, Version.trx(version), lsn);
      }
    } while (transactions.table().knownLsn(lsn) != lsn); // No snapshot keeps a view of this LSN.
    return version == null || Version.deleted(version) ? null : version;
  }

  /**
   * Locks a clustered record, or the gap where it would be, and returns its latest version. Returns
   * null if there is no row or SKIP LOCKED skips it.
   */
  byte[] locked(EngineTransaction transaction, byte[] key, ReadMode mode) {
    IndexTree index = table.clustered();
    TransactionLocks locks = transaction.locks();
    do {
      try (IndexLeaf leaf = index.tree().latchLeaf(key)) {
        int slot = leaf.find(key);
        if (slot < 0) {
          locks.lockGap(index, leaf, -slot - 1, mode.lock());
          return null;
        }
        byte[] version = leaf.value(slot);
        boolean deleted = index.deleted(version);
        LockTarget target = index.target(leaf.pageId(), slot, key, version);
        if (!needsLock(transaction, version, deleted)
            || locks.lock(target, RowLockMode.record(mode.lock()), mode.onConflict())) {
          return deleted ? null : version;
        }
      }
    } while (locks.resolveConflict(index, mode.onConflict()));
    return null;
  }

  /** A record whose deletion has committed is locked only to keep its key from being inserted. */
  static boolean needsLock(EngineTransaction transaction, byte[] value, boolean deleted) {
    return !deleted
        || transaction.isolation().locksGaps()
        || transaction.isOtherActive(Version.trx(value));
  }
}
