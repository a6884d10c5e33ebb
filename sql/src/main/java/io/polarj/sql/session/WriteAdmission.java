package io.polarj.sql.session;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a session may write, and enforces read_only and super_read_only.
 *
 * <p>A statement announces that it writes before it reads the variables, and SET changes them
 * before it looks for writers. Either the statement is refused or SET waits for it, so nothing that
 * the variables forbid commits after SET has returned. Only {@link #writing} is thread-safe.
 */
public final class WriteAdmission {
  private final SessionServices services;
  private final boolean readOnlyListener;
  private final SessionSecurity security;
  private final SessionLocks locks;
  private final SessionPlacement placement;

  /** Identifies the running statement if it has been admitted, and is null otherwise. */
  private volatile Object writing;

  /** Whether the statement was admitted while all could write. It may then finish in any case. */
  private boolean unrestricted;

  private boolean replicating;

  WriteAdmission(
      SessionServices services,
      boolean readOnlyListener,
      SessionSecurity security,
      SessionLocks locks,
      SessionPlacement placement) {
    this.placement = placement;
    this.services = services;
    this.readOnlyListener = readOnlyListener;
    this.security = security;
    this.locks = locks;
  }

  /** Whether the node is a replica, or the session arrived on a read-only port. */
  public boolean readOnlyEndpoint() {
    return readOnlyListener || services.engine().readOnly();
  }

  /** Whether the session repeats a source's changes, which include those of its triggers. */
  public boolean replicating() {
    return replicating;
  }

  /** A session that replicates may write despite read_only and to the databases of a migration. */
  public void replicating(boolean value) {
    replicating = value;
  }

  /** Throws if the session's own global read lock or the variable read_only forbids a write. */
  public void requireAllowed() {
    locks.requireNoReadLock();
    admit();
  }

  /** Admits a write or a commit of the running statement, or throws error 1290. */
  void admit() {
    placement.writes();
    if (unrestricted || replicating) {
      return;
    }
    Object before = writing;
    writing = before == null ? new Object() : before;
    VariableValues values = services.globals().values();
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
