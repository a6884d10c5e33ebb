package io.polarj.sql.exec.write;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.session.SessionContext;

/** A rejected row. The violation becomes an error or, with IGNORE, a warning. */
final class ConstraintViolation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final SqlError error;
  private final transient Object[] arguments;

  ConstraintViolation(SqlError error, Object... arguments) {
    super(error.name(), null, false, false);
    this.error = error;
    this.arguments = arguments;
  }

  SqlException toError() {
    return error.with(arguments);
  }

  void warn(SessionContext session) {
    session.warn(error, arguments);
  }
}
