package io.polarj.sql.session;

/** Which reads without a locking clause take shared locks. Plans depend on it. */
public enum ReadLocking {
  /** Below REPEATABLE READ: the reads of DML, except INSERT ... SELECT and single-table UPDATE. */
  SOME_DML,
  /** The reads of all DML statements. */
  ALL_DML,
  /** All reads: in a SERIALIZABLE multi-statement transaction, and in SET and DO. */
  ALL
}
