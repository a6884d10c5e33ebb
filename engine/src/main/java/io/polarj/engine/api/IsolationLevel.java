package io.polarj.engine.api;

/** InnoDB's isolation levels. The order of the constants does not reflect their strength. */
public enum IsolationLevel {
  /** One snapshot per statement. Locking reads lock records only. */
  READ_COMMITTED,
  /** One snapshot from the first consistent read on. Locking reads also lock gaps. */
  REPEATABLE_READ,
  /** Like READ COMMITTED, but reads on the primary also see uncommitted changes. */
  READ_UNCOMMITTED,
  /**
   * Like REPEATABLE READ. The caller reads with {@link ReadMode#FOR_SHARE}, as the SQL layer does,
   * unless the transaction is a single query.
   */
  SERIALIZABLE;

  /** Whether locking reads lock gaps and keep the locks on rows that do not match. */
  public boolean locksGaps() {
    return this == REPEATABLE_READ || this == SERIALIZABLE;
  }

  public boolean snapshotPerStatement() {
    return this == READ_COMMITTED || this == READ_UNCOMMITTED;
  }
}
