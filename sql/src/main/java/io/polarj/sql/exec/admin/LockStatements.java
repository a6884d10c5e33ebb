package io.polarj.sql.exec.admin;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.system.StoredViews;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionLocks.TableId;
import io.polarj.sql.session.SessionRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** LOCK TABLES and FLUSH. */
final class LockStatements {
  private LockStatements() {}

  static void lock(List<SessionCommand.TableLock> locks, Session session, StoredViews views) {
    Map<TableId, Boolean> wanted = new LinkedHashMap<>();
    for (SessionCommand.TableLock lock : locks) {
      ViewDefinition view = views.find(lock.table(), session);
      if (view != null) {
        views.requireReadable(view, session);
        Privileges owner =
            view.security() == ViewDefinition.Security.INVOKER
                ? session.privileges()
                : session.security().privilegesOf(view.definer());
        for (TableDef table : views.query(view, session).tables()) {
          if (!session
              .privileges()
              .allows(Privilege.LOCK_TABLES, Resource.database(table.schema()))) {
            owner.require(Privilege.LOCK_TABLES, Resource.database(table.schema()));
          }
          wanted.merge(new TableId(table.schema(), table.name()), lock.write(), Boolean::logicalOr);
        }
      } else if (!SystemSchemas.is(lock.table().qualified(session.currentSchema()).schema())) {
        TableDef table = NamedTables.require(lock.table(), session);
        if (Store.of(table).has(Capability.LOCKS)) {
          wanted.merge(new TableId(table.schema(), table.name()), lock.write(), Boolean::logicalOr);
        }
      }
    }
    if (wanted.containsValue(true) && session.writes().readOnlyEndpoint()) {
      throw EngineErrors.readOnly(null, "");
    }
    if (wanted.containsValue(true)) {
      session.writes().requireAllowed();
    }
    session.locks().lockTables(wanted);
  }

  /** Tables and accounts are always current, so flushing them only commits and takes locks. */
  static void flush(SessionCommand.Flush flush, Session session, StoredViews views) {
    session.transactions().commit();
    flush.options().forEach(option -> flush(option, session));
    if (flush.withReadLock() && flush.tables().isEmpty()) {
      session.locks().lockAllTables();
    } else if (flush.withReadLock()) {
      lock(
          flush.tables().stream().map(table -> new SessionCommand.TableLock(table, false)).toList(),
          session,
          views);
    }
  }

  private static void flush(SessionCommand.FlushOption option, Session session) {
    SessionRegistry sessions = session.services().sessions();
    switch (option) {
      case TABLES -> session.statistics().increment(StatusCounter.FLUSH_COMMANDS);
      case STATUS -> {
        session.statistics().reset();
        sessions.statistics().flush(session.services().clock().wallMillis());
      }
      case LOGS, BINARY_LOGS -> session.binlog().rotate();
      case PRIVILEGES, USER_RESOURCES -> sessions.accountUsage().reset();
      // There is no such cache, and no log file stays open.
      case HOSTS,
          OPTIMIZER_COSTS,
          ENGINE_LOGS,
          ERROR_LOGS,
          GENERAL_LOGS,
          RELAY_LOGS,
          SLOW_LOGS -> {}
    }
  }
}
