package io.polarj.sql.session;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.TableIndex;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.ObjectIndex;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.view.ViewDefinition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The privilege rules that involve the definer of a view or stored program. They keep an account
 * from running its own code with the privileges of another.
 */
public final class Definers {
  private static final ObjectIndex<ViewDefinition> VIEWS =
      ViewDefinition.TYPE.index(view -> Stream.of(view.definer().key()));
  private static final TableIndex TRIGGERS =
      table -> TableTriggers.of(table).all().stream().map(each -> each.context().definer().key());

  private final Session session;
  private final SessionSecurity security;

  public Definers(Session session) {
    this.session = session;
    this.security = session.security();
  }

  /** Checks the definer of an object that is being created. */
  public void requireAssignable(AccountName definer) {
    Privileges privileges = session.privileges();
    if (definer.equals(privileges.account())) {
      return;
    }
    privileges.requireGlobal(Privilege.SUPER, Privilege.SET_ANY_DEFINER);
    requireChangeable(definer);
    if (!exists(definer)) {
      privileges.requireGlobal(Privilege.SUPER, Privilege.ALLOW_NONEXISTENT_DEFINER);
    }
  }

  /** An object needs SYSTEM_USER if its definer has that privilege, even through a role. */
  public void requireChangeable(AccountName definer) {
    if (security.isConfigured(definer) || security.accounts().reachesSystemUser(definer)) {
      session.privileges().requireGlobal(Privilege.SYSTEM_USER);
    }
  }

  public void noteIfMissing(AccountName definer) {
    if (!exists(definer)) {
      session.warnings().note(SqlError.NO_SUCH_DEFINER, definer.quoted());
    }
  }

  private boolean exists(AccountName account) {
    return security.isConfigured(account) || security.accounts().find(account) != null;
  }

  /** Checks a statement that would orphan the account's objects, or adopt orphaned ones. */
  public void requireUnreferenced(String operation, AccountName account) {
    referenceTo(account)
        .ifPresent(kind -> {
          if (!session.privileges().allowsGlobal(Privilege.ALLOW_NONEXISTENT_DEFINER)) {
            throw SqlError.CANNOT_USER_REFERENCED_AS_DEFINER.with(
                operation, account.quoted(), kind);
          }
          session.warnings().warn(SqlError.USER_REFERENCED_AS_DEFINER, account.quoted(), kind);
        });
  }

  /** The kind of some object that has this definer. */
  private Optional<String> referenceTo(AccountName account) {
    Catalog catalog = session.services().engine().catalog();
    if (RoutineKind.anyDefinedBy(catalog.objects(), account)) {
      return Optional.of("stored routine");
    }
    if (Event.anyDefinedBy(catalog.objects(), account)) {
      return Optional.of("event");
    }
    if (!VIEWS.find(catalog.objects(), List.of(account.key())).isEmpty()) {
      return Optional.of("view");
    }
    return catalog.find(TRIGGERS, account.key()).stream().findAny().map(_ -> "trigger");
  }
}
