package io.polarj.engine.api;

/** A transaction. One thread at a time, but {@link #interrupt} may come from any. */
public interface Transaction {
  /** Unique and rising; 0 until the first write. */
  long id();

  IsolationLevel isolation();

  boolean readOnly();

  /** A new statement begins: under READ COMMITTED it reads from a new snapshot. */
  void beginStatement();

  /** Opens the snapshot now (START TRANSACTION WITH CONSISTENT SNAPSHOT). */
  void openSnapshot();

  /** Whether the current statement reads from a snapshot that is already open. */
  default boolean hasSnapshot() {
    return false;
  }

  /** A point to go back to; a failed statement goes back to the one taken before it. Cheap. */
  Savepoint savepoint();

  /** Undoes what was done since. Row locks stay. Later savepoints are gone, this one stays. */
  void rollbackTo(Savepoint savepoint);

  /**
   * Returns when the commit record is durable (E2) and locks are free. The transaction has ended,
   * however this ends.
   */
  void commit();

  /** The transaction has ended, however this ends. */
  void rollback();

  /** The number of index records that the transaction has locked explicitly without waiting. */
  int rowLocks();

  /**
   * Calls {@link #releaseUnmatchedRowLocks} for all locks since {@link #rowLocks} had that value.
   */
  void passOver(int rowLocks);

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

  /** The figures for INNODB_TRX, or null if the engine keeps none. Thread-safe. */
  default TransactionStatus status() {
    return null;
  }

  boolean active();

  /** True after a deadlock has rolled it back. */
  boolean rolledBack();

  /** Seconds to wait for a lock (innodb_lock_wait_timeout). */
  void lockWaitTimeout(int seconds);

  /** Seconds to wait for a metadata lock (lock_wait_timeout). Defaults to the row lock timeout. */
  default void metadataLockWaitTimeout(int seconds) {}

  /** Ends a lock wait of this transaction with {@code EngineException.Interrupted}. */
  void interrupt();

  /**
   * Until {@link #endParallelReads}, other threads may make plain reads with the open snapshot.
   * Calls can nest. A transaction that is pre-empted meanwhile fails all reads, but keeps its locks
   * and snapshot until the end.
   */
  default void beginParallelReads() {}

  /** Called after the other threads have stopped. Throws if the transaction was pre-empted. */
  default void endParallelReads() {}

  /** LSN of the commit record after a commit that wrote something, else 0. */
  long commitLsn();
}
