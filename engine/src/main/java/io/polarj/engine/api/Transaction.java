package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import java.nio.ByteBuffer;

/** A transaction. Used by one thread at a time; {@link #interrupt} is thread-safe. */
public interface Transaction {
  /** The transaction id, which is unique and increasing. It is 0 until the first write. */
  long id();

  IsolationLevel isolation();

  boolean readOnly();

  /** Begins a statement. Under READ COMMITTED, the statement reads from a new snapshot. */
  void beginStatement();

  /** Opens the snapshot now (START TRANSACTION WITH CONSISTENT SNAPSHOT). */
  void openSnapshot();

  /** Whether the current statement reads from a snapshot that is already open. */
  default boolean hasSnapshot() {
    return false;
  }

  /**
   * Takes a savepoint, which is cheap. A failed statement rolls back to the one taken before it.
   */
  Savepoint savepoint();

  /**
   * Undoes the changes since the savepoint, which stays valid. Later savepoints become invalid. Row
   * locks are kept.
   */
  void rollbackTo(Savepoint savepoint);

  /**
   * Commits, and returns when the commit record is durable (E2) and the locks are released. The
   * transaction has ended even if this throws.
   */
  void commit();

  /** Rolls back. The transaction has ended even if this throws. */
  void rollback();

  /** The number of index records that the transaction has locked explicitly without waiting. */
  int rowLocks();

  /** The original name of {@link #releaseUnmatchedRowLocks(int)}, which callers should prefer. */
  void passOver(int rowLocks);

  /**
   * Calls {@link #releaseUnmatchedRowLocks(int, int)} for all locks acquired since {@link
   * #rowLocks} returned this count.
   */
  default void releaseUnmatchedRowLocks(int countBefore) {
    passOver(countBefore);
  }

  /**
   * Releases the locks on a row that did not match the statement's condition, given the values of
   * {@link #rowLocks} before and after the row was read. Applies only below REPEATABLE READ, and
   * only to the latest 512 locks.
   */
  default void releaseUnmatchedRowLocks(int countBefore, int countAfter) {
    if (rowLocks() == countAfter) {
      passOver(countBefore);
    }
  }

  /** Names the session that runs this transaction in lock reports. */
  default void client(Client client) {}

  /** The values for INNODB_TRX, or null if the engine keeps none. Thread-safe. */
  default TransactionStatus status() {
    return null;
  }

  /** An estimate of the heap that the locks of this transaction use. Takes constant time. */
  @Internal
  default long lockBytes() {
    return 0;
  }

  boolean active();

  /** Throws unless the transaction may continue. Rolls it back if a replica revoked its locks. */
  @Internal
  void requireActive();

  /** Whether the engine has rolled the transaction back, as it does with a deadlock victim. */
  boolean rolledBack();

  /** Seconds to wait for a lock (innodb_lock_wait_timeout). */
  void lockWaitTimeout(int seconds);

  /** Seconds to wait for a metadata lock (lock_wait_timeout). Defaults to the row lock timeout. */
  default void metadataLockWaitTimeout(int seconds) {}

  /**
   * Enters a queue and waits for admission, with the timeout of a row lock. If a statement that the
   * queue waits for needs a lock of this transaction, the place is admitted at once. Throws {@code
   * LockWaitTimeout} or {@code Interrupted}.
   */
  @Internal
  default void await(QueuePlace place) {
    throw new EngineException.NotSupported("queues of statements");
  }

  /** Ends a lock wait of this transaction with {@code EngineException.Interrupted}. */
  void interrupt();

  /**
   * Until {@link #endParallelReads}, other threads may make consistent reads with the open
   * snapshot. Calls can nest. A transaction that is pre-empted meanwhile fails all reads, but keeps
   * its locks and snapshot until the end.
   */
  default void beginParallelReads() {}

  /** Called after the other threads have stopped. Throws if the transaction was pre-empted. */
  default void endParallelReads() {}

  /**
   * Adds a row change to the binary log, to be published if the change commits. The images extend
   * the body of {@code rows}. Consecutive calls with the same {@code rows} object share one event.
   */
  default void logRow(BinlogEvent tableMap, BinlogEvent rows, ByteBuffer images) {
    throw new EngineException.NotSupported("the binary log");
  }

  /** The LSN of the commit record, or 0 unless the transaction has committed a write. */
  long commitLsn();
}
