package io.polarj.sql.session;

import io.polarj.engine.api.Catalog;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.AccountName;

/**
 * Keeps a session out of the internal schema, and from changing the databases that a migration
 * still fills. Unlike read_only, it affects only those databases and exempts no account. Used by
 * the connection's thread only.
 */
public final class SchemaGuard {
  private final SessionRegistry sessions;
  private final SessionSecurity security;
  private final WriteAdmission admission;

  SchemaGuard(SessionRegistry sessions, SessionSecurity security, WriteAdmission admission) {
    this.sessions = sessions;
    this.security = security;
    this.admission = admission;
  }

  public void requireWritable(String schema) {
    require(schema, true);
  }

  void require(String schema, boolean writes) {
    if (schema.equals(Catalog.INTERNAL_SCHEMA)) {
      AccountName account = security.privileges().account();
      throw SqlError.DBACCESS_DENIED.with(account.user(), account.host(), schema);
    }
    if (writes && !admission.replicating() && sessions.migratingSchemas().contains(schema)) {
      throw new SqlException(
          SqlError.OPTION_PREVENTS_STATEMENT,
          "Database '"
              + schema
              + "' is read-only until `polarj migrate finish` completes its migration");
    }
  }
}
