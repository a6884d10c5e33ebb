package io.polarj.sql.error;

import java.util.Locale;

/** A MySQL error that PolarJ raises. */
public sealed interface ErrorCode
    permits SqlError, Deprecation, PartitionError, ReplicationError, SpatialError, VectorError {
  /** The error's number, its SQLSTATE, and its message as a pattern of {@link String#format}. */
  record Definition(int code, String sqlState, String pattern) {}

  int MAX_MESSAGE_LENGTH = 4096;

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

  /** The message is cut, because sessions keep it and an argument can be as large as a packet. */
  default String message(Object... arguments) {
    String message = String.format(Locale.ROOT, pattern(), arguments);
    return message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH));
  }

  /** Creates the exception, formatting the message with the arguments. */
  default SqlException with(Object... arguments) {
    return new SqlException(this, message(arguments));
  }
}
