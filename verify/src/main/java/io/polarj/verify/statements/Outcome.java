package io.polarj.verify.statements;

import java.util.List;

/** A server's answer to one step. */
sealed interface Outcome {
  /** Whether the two answers count as the same. */
  default boolean matches(Outcome other) {
    return equals(other);
  }

  /** The error code, or 0. */
  default int error() {
    return 0;
  }

  default boolean failed() {
    return error() != 0;
  }

  /** Success without a result. Only DML has a count of affected rows. */
  record Done(long affectedRows) implements Outcome {
    @Override
    public String toString() {
      return "OK, " + affectedRows + " affected";
    }
  }

  /** A result, with {@code |} between the values of a row. */
  record Rows(List<String> rows) implements Outcome {
    @Override
    public String toString() {
      return rows.toString();
    }
  }

  /** An error. Only its code is compared. */
  record Failure(int error, String message) implements Outcome {
    static final int LOCK_WAIT_TIMEOUT = 1205;
    static final int INTERNAL_ERROR = 1815;
    static final int CONNECTION_LOST = 2013;

    @Override
    public boolean matches(Outcome other) {
      return error == other.error() && error != INTERNAL_ERROR;
    }

    @Override
    public String toString() {
      return "error " + error + ": " + message;
    }
  }
}
