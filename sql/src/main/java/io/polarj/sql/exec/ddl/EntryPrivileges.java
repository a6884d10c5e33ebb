package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.schema.Recycled;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.LateGrants;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.session.Session;
import org.jspecify.annotations.NullMarked;

/**
 * A session's privileges on an entry of the recycle bin: those on the original table or database,
 * apart from {@link LateGrants}.
 */
@NullMarked
record EntryPrivileges(Session session, BinEntry entry) {
  boolean sees() {
    return applicable().sees(original());
  }

  void require(Privilege... all) {
    Privileges applicable = applicable();
    for (Privilege privilege : all) {
      session.privileges().require(privilege, original());
      if (!applicable.allows(privilege, original())) {
        SqlException denied = applicable.denied(privilege, original());
        throw new SqlException(
            denied.error(),
            "%s: %s was granted after '%s' entered the recycle bin. Use an account that had it before, or has it globally"
                .formatted(denied.getMessage(), privilege.sqlName(), entry.name()));
      }
    }
  }

  private Privileges applicable() {
    return LateGrants.applicableTo(
        entry, session.privileges(), session.services().engine().catalog().objects());
  }

  private Resource original() {
    Recycled origin = entry.origin();
    return entry.table() == null
        ? Resource.database(origin.schema())
        : Resource.table(origin.schema(), origin.table());
  }
}
