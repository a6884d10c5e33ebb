package io.polarj.sql.error;

import java.util.Map;

/** An error that the client is told, as MySQL would tell it. */
public final class SqlException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final SqlError error;
  private final int code;
  private final String sqlState;
  private final transient Map<ConditionItem, String> items;

  public SqlException(SqlError error, String message) {
    this(error, error.sqlState(), message, null);
  }

  public SqlException(SqlError error, String message, Throwable cause) {
    this(error, error.sqlState(), message, cause);
  }

  /** With a SQLSTATE of its own, where drivers act on the state. */
  public SqlException(SqlError error, String sqlState, String message, Throwable cause) {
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

  public SqlError error() {
    return error;
  }

  public int code() {
    return code;
  }

  public String sqlState() {
    return sqlState;
  }
}
