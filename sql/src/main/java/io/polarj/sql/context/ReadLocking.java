package io.polarj.sql.context;

import io.polarj.engine.api.LockMode;

/**
 * Decides which reads without a locking clause take locks. Plans depend on it.
 *
 * @param caller how the statement that has called the running function or trigger reads
 * @param writable whether the transaction may lock rows exclusively
 */
public record ReadLocking(Statements statements, Caller caller, boolean writable) {
  public static final ReadLocking NEVER = new ReadLocking(Statements.NONE, Caller.NONE, false);

  /** The statements whose reads lock. */
  public enum Statements {
    /** A replica has no row locks, so even DML on its temporary tables reads from a snapshot. */
    NONE,
    /** Below REPEATABLE READ: DML, except INSERT ... SELECT and single-table UPDATE. */
    SOME_DML,
    ALL_DML,
    /** Under SERIALIZABLE, and for SET, DO and the expressions of stored programs. */
    ALL
  }

  public enum Caller {
    /** No function or trigger is running. */
    NONE,
    SNAPSHOT,
    LOCKING
  }

  /**
   * The lock of a read that locks by the rule of its own statement. In a function or trigger it is
   * the lock that the program needs on the table, or else the lock of the caller's reads.
   */
  public LockMode lock(LockMode programLock) {
    if (caller == Caller.NONE) {
      return LockMode.SHARED;
    }
    return switch (programLock) {
      case EXCLUSIVE -> writable ? LockMode.EXCLUSIVE : lock(LockMode.NONE);
      case SHARED -> LockMode.SHARED;
      case NONE -> caller == Caller.LOCKING ? LockMode.SHARED : LockMode.NONE;
    };
  }

  public String planKey() {
    return statements + "/" + caller + "/" + writable;
  }
}
