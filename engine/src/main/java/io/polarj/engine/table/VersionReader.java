package io.polarj.engine.table;

import io.polarj.engine.api.LongReads;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.btree.IndexLeaf;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.TransactionLocks;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoLog;
import io.polarj.engine.trx.UndoRecord;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * Finds the version of a row that a reader must see. A consistent read follows the undo chain, and
 * a locking read takes the latest version under a lock. {@link Transactions} describes the
 * visibility rules. Holds no latch between steps. Thread-safe.
 */
final class VersionReader {
  private static final long NO_SNAPSHOT = 0;

  private final TableData table;
  private final Transactions transactions;
  private final Definitions definitions;

  VersionReader(TableData table, Transactions transactions, Definitions definitions) {
    this.table = table;
    this.transactions = transactions;
    this.definitions = definitions;
  }

  /**
   * The row that the snapshot sees, or null. {@code newest} may be null, and may be cut as the mode
   * allows.
   */
  ClusteredRow visible(
      EngineTransaction transaction, long snapshot, byte[] key, byte[] newest, ReadMode mode) {
    byte[] version =
        firstVersion(
            key,
            newest,
            table.prefixBytes(mode),
            snapshot,
            each -> transaction.visible(Version.trx(each), snapshot));
    if (version == null || Version.deleted(version)) {
      return null;
    }
    if (transaction.readsUncommitted()
        && isCut(version, mode)
        && !transaction.ownOrEndedBy(Version.trx(version), snapshot)) {
      // A rollback could remove this version before its long values are used.
      return read(transaction, snapshot, key, ReadMode.SNAPSHOT);
    }
    return row(key, version, snapshot, mode);
  }

  /**
   * Follows the undo chain to the newest version that passes the test, or returns null. The result
   * is whole or has at least {@code bytes}.
   */
  private byte[] firstVersion(
      byte[] key, byte[] newest, int bytes, long snapshot, Predicate<byte[]> test) {
    byte[] version = Version.checked(newest);
    while (version != null && !test.test(version)) {
      long trx = Version.trx(version);
      UndoLog.Prefix prefix =
          transactions.undoLog().readPrefix(Version.pointer(version), trx, bytes);
      UndoRecord undo = prefix == null ? null : prefix.record();
      if (undo == null || undo.tableId() != table.id() || !Arrays.equals(undo.key(), key)) {
        throw missingUndo(trx, snapshot);
      }
      int length = bytes == IndexStore.WHOLE ? version.length : table.length(version);
      if (undo.kind() == UndoRecord.Kind.INSERT || (version.length == length && !prefix.cut())) {
        version = Version.before(version, undo);
      } else if ((version = Version.prefixBefore(version, length, prefix, bytes)) == null) {
        int more = Math.clamp(4L * bytes, 0, IndexStore.WHOLE);
        return firstVersion(key, newest(key, more), more, snapshot, test);
      }
    }
    return version;
  }

  private byte[] newest(byte[] key, int bytes) {
    return table.clustered().tree().getPrefix(key, bytes);
  }

  private boolean isCut(byte[] version, ReadMode mode) {
    return mode.defersLongValues() && version.length < table.length(version);
  }

  /** The row of a version that the transaction has locked. */
  ClusteredRow lockedRow(byte[] key, byte[] version, ReadMode mode) {
    return row(key, version, NO_SNAPSHOT, mode);
  }

  private ClusteredRow row(byte[] key, byte[] version, long snapshot, ReadMode mode) {
    if (!isCut(version, mode)) {
      LongReads.hold(mode, version.length);
      return new VersionedRow(table, key, version);
    }
    return new PartialRow(
        table,
        key,
        version,
        bytes -> {
          LongReads.hold(mode, Math.min(bytes, table.length(version)));
          return readAgain(key, version, bytes, snapshot);
        });
  }

  /**
   * Reads more of a cut version. If it has been replaced since, its undo is still there: either the
   * snapshot holds back purge, or the reader has locked the row and made the change itself.
   *
   * <p>A compaction may have cleared its header meanwhile. Every snapshot sees a cleared version,
   * so that cannot be a newer one.
   */
  private byte[] readAgain(byte[] key, byte[] cut, int bytes, long snapshot) {
    try {
      byte[] version =
          firstVersion(
              key,
              newest(key, bytes),
              bytes,
              snapshot,
              each -> Version.same(each, cut) || Version.isCleared(each));
      if (version == null) {
        throw missingUndo(Version.trx(cut), snapshot);
      }
      table.requireUsable();
      if (snapshot != NO_SNAPSHOT) {
        requireReadable(snapshot);
      }
      return version;
    } catch (EngineException e) {
      throw translate(e, table.clustered(), snapshot);
    }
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
  ClusteredRow read(EngineTransaction transaction, long snapshot, byte[] key, ReadMode mode) {
    return visible(transaction, snapshot, key, newest(key, table.prefixBytes(mode)), mode);
  }

  /** The last committed version of a row, or null: a semi-consistent read. */
  ClusteredRow lastCommitted(EngineTransaction transaction, byte[] key, ReadMode mode) {
    transaction.openSnapshot(); // Keeps purge from freeing the undo records read below.
    int bytes = table.prefixBytes(mode);
    long lsn;
    byte[] version;
    do {
      long end = transaction.newestEnd();
      version =
          firstVersion(
              key,
              newest(key, bytes),
              bytes,
              end,
              each -> transaction.ownOrEndedBy(Version.trx(each), end));
      lsn = end;
    } while (transactions.table().knownLsn(lsn) != lsn); // No snapshot keeps a view of this LSN.
    return version == null || Version.deleted(version)
        ? null
        : row(key, version, NO_SNAPSHOT, mode);
  }

  /**
   * Locks a clustered record, or the gap where it would be, and returns its latest version. Returns
   * null if there is no row or SKIP LOCKED skips it.
   */
  ClusteredRow locked(EngineTransaction transaction, byte[] key, ReadMode mode) {
    IndexTree index = table.clustered();
    TransactionLocks locks = transaction.locks();
    do {
      try (IndexLeaf leaf = index.tree().latchLeaf(key)) {
        int slot = leaf.find(key);
        if (slot < 0) {
          locks.lockGap(index, leaf, -slot - 1, mode.lock());
          return null;
        }
        byte[] version = leaf.valuePrefix(slot, table.prefixBytes(mode));
        boolean deleted = index.deleted(version);
        LockTarget target = index.target(leaf.pageId(), slot, key, version);
        if (!needsLock(transaction, version, deleted)
            || locks.lock(target, RowLockMode.record(mode.lock()), mode.onConflict())) {
          return deleted ? null : lockedRow(key, version, mode);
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
