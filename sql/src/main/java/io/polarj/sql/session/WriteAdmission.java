package io.polarj.sql.session;

import io.polarj.sql.account.Privilege;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.variable.GlobalVariables;
import io.polarj.sql.variable.VariableValues;
import io.polarj.sql.variable.Variables;
import java.util.function.BooleanSupplier;

/**
 * Enforces read_only and super_read_only for one session.
 *
 * <p>A statement announces that it writes before it reads the variables, and SET changes them
 * before it looks for writers. Either the statement is refused or SET waits for it, so nothing that
 * the variables forbid commits after SET has returned. Only {@link #writing} is thread-safe.
 */
public final class WriteAdmission {
  private final GlobalVariables globals;
  private final SessionSecurity security;

  /** Identifies the running statement if it has been admitted, and is null otherwise. */
  private volatile Object writing;

  /** Whether the statement was admitted while all could write. It may then finish in any case. */
  private boolean unrestricted;

  private boolean exempt;

  WriteAdmission(GlobalVariables globals, SessionSecurity security) {
    this.globals = globals;
    this.security = security;
  }

  /** Lets this session write whatever the variables say, as a replication applier must. */
  void exempt(boolean value) {
    exempt = value;
  }

  /** Admits a write or a commit of the running statement, or throws error 1290. */
  void admit() {
    if (unrestricted || exempt) {
      return;
    }
    Object before = writing;
    writing = before == null ? new Object() : before;
    VariableValues values = globals.values();
    unrestricted = !values.get(Variables.READ_ONLY);
    if (unrestricted) {
      return;
    }
    boolean all = values.get(Variables.SUPER_READ_ONLY);
    if (all || !security.privileges().allowsGlobal(Privilege.SUPER, Privilege.CONNECTION_ADMIN)) {
      writing = before;
      throw SqlError.OPTION_PREVENTS_STATEMENT.with(all ? "--super-read-only" : "--read-only");
    }
  }

  void statementEnded() {
    unrestricted = false;
    if (writing != null) {
      writing = null;
    }
  }

  /** A condition that holds until the statement that is writing now, if any, has ended. */
  @SuppressWarnings("ReferenceEquality")
  BooleanSupplier writing() {
    Object statement = writing;
    return () -> statement != null && writing == statement;
  }
}
