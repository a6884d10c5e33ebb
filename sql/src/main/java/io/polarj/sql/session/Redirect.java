package io.polarj.sql.session;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;

/**
 * Abandons a statement of a proxied session so that the proxy can run it on another node. Unlike an
 * SQL error, it passes through condition handlers and is not recorded.
 */
public final class Redirect extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public enum Reason {
    /** Only the primary can run the statement. */
    NEEDS_PRIMARY,
    /** This node cannot run the statement at the moment. */
    UNAVAILABLE,
    /** The statement has not started, and the proxy must route it afresh. */
    REROUTE,
    /** The query has not started, and is expensive enough for a report replica. */
    REPORT
  }

  private final Reason reason;

  public Redirect(Reason reason, SqlException error) {
    super(reason.name(), error, false, false);
    this.reason = reason;
  }

  public Redirect(Reason reason) {
    this(reason, null);
  }

  public Reason reason() {
    return reason;
  }

  /** The error for a client that has already received a part of the result. */
  public SqlException error() {
    return getCause() instanceof SqlException error
        ? error
        : SqlError.NOT_SUPPORTED_YET.with(
            "moving a statement to the primary after a replica has sent rows");
  }
}
