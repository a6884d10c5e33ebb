package io.polarj.sql.error;

import java.util.Locale;

/** A MySQL error that PolarJ raises. */
public sealed interface ErrorCode permits SqlError, PartitionError, ReplicationError {
  /** The error's number, its SQLSTATE, and its message as a pattern of {@link String#format}. */
  record Definition(int code, String sqlState, String pattern) {}

  Definition definition();

  default int code() {
    return definition().code();
  }

  default String sqlState() {
    return definition().sqlState();
  }

  default String pattern() {
    return definition().pattern();
  }

  default String message(Object... arguments) {
    return String.format(Locale.ROOT, pattern(), arguments);
  }

  /** Creates the exception, formatting the message with the arguments. */
  default SqlException with(Object... arguments) {
    return new SqlException(this, message(arguments));
  }
}
