package io.polarj.sql.error;

import java.util.Map;

/** An error that is reported to the client in MySQL's format. */
public final class SqlException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final ErrorCode error;
  private final int code;
  private final String sqlState;
  private final transient Map<ConditionItem, String> items;

  public SqlException(ErrorCode error, String message) {
    this(error, error.sqlState(), message, null);
  }

  public SqlException(ErrorCode error, String message, Throwable cause) {
    this(error, error.sqlState(), message, cause);
  }

  /** Overrides the SQLSTATE, for errors whose state drivers act on. */
  public SqlException(ErrorCode error, String sqlState, String message, Throwable cause) {
    super(message, cause);
    this.error = error;
    this.code = error.code();
    this.sqlState = sqlState;
    this.items = Map.of();
  }

  /** An error that SIGNAL raises. */
  public SqlException(int code, String sqlState, String message, Map<ConditionItem, String> items) {
    super(message);
    this.error = SqlError.SIGNAL_EXCEPTION;
    this.code = code;
    this.sqlState = sqlState;
    this.items = items;
  }

  public Map<ConditionItem, String> items() {
    return items;
  }

  public ErrorCode error() {
    return error;
  }

  public int code() {
    return code;
  }

  public String sqlState() {
    return sqlState;
  }
}
