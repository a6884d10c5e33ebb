package io.polarj.sql.exec.write;

import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.session.Session;

/** A rejected row. The violation becomes an error or, with IGNORE, a warning. */
final class ConstraintViolation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode error;
  private final transient Object[] arguments;

  ConstraintViolation(ErrorCode error, Object... arguments) {
    super(error.toString(), null, false, false);
    this.error = error;
    this.arguments = arguments;
  }

  SqlException toError() {
    return error.with(arguments);
  }

  void warn(Session session) {
    session.warnings().warn(error, arguments);
  }
}
