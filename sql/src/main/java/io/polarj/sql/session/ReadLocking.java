package io.polarj.sql.session;

/** Which reads without a locking clause take shared locks. Plans depend on it. */
public enum ReadLocking {
  /** None: a replica has no row locks, so DML on its temporary tables reads from a snapshot. */
  NONE,
  /** Below REPEATABLE READ: the reads of DML, except INSERT ... SELECT and single-table UPDATE. */
  SOME_DML,
  /** The reads of all DML statements. */
  ALL_DML,
  /** All reads: in a SERIALIZABLE multi-statement transaction, and in SET and DO. */
  ALL
}
