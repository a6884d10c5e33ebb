package io.polarj.sql.session;

import io.polarj.sql.context.ReadLocking;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.variable.VariableValues;
import java.util.Objects;

/**
 * The session's part of the plan cache key. Every statement needs it, so the string is rebuilt only
 * when one of its inputs has changed.
 */
final class SessionPlanKey {
  private String key;
  private Privileges privileges;
  private String schema;
  private ReadLocking locking;
  private int placement;
  private long temporaryVersion;
  private VariableValues values;
  private String timeChoosers;

  String current(Session session) {
    ReadLocking newLocking = session.transactions().readLocking();
    Privileges newPrivileges = session.privileges();
    String newChoosers = new TimeChoosers(session).planKey();
    if (key == null
        || !newChoosers.equals(timeChoosers)
        || !newPrivileges.equals(privileges)
        || !newLocking.equals(locking)
        || !Objects.equals(schema, session.currentSchema())
        || placement != session.placement().planKey()
        || temporaryVersion != session.temporaryTables().version()
        || values != session.variables().values()) {
      schema = session.currentSchema();
      locking = newLocking;
      placement = session.placement().planKey();
      temporaryVersion = session.temporaryTables().version();
      values = session.variables().values();
      timeChoosers = newChoosers;
      key =
          newPrivileges.planKey()
              + "\0"
              + schema
              + "\0"
              + temporaryVersion
              + locking.planKey()
              + placement
              + values.planKey()
              + timeChoosers;
    }
    privileges = newPrivileges; // keeps the comparison above an identity check
    return key;
  }
}
