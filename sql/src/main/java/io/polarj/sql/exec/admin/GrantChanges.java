package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountCatalog;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Grant;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.account.Resource.Level;
import io.polarj.sql.parse.ast.AccountCommand.ChangePrivileges;
import io.polarj.sql.session.Session;
import java.util.List;

/** Applies a GRANT or REVOKE of privileges to a snapshot of the accounts. */
final class GrantChanges {
  private final Session session;
  private final AccountCatalog accounts;
  private final ChangePrivileges command;
  private final Resource on;
  private final List<Grant> listed;

  GrantChanges(Session session, AccountCatalog accounts, ChangePrivileges command) {
    this.session = session;
    this.accounts = accounts;
    this.command = command;
    this.on = command.resource(session.currentSchema());
    this.listed = command.grants(session.currentSchema());
  }

  void grant(AccountName name) {
    boolean mayCreate = listed.stream().anyMatch(grant -> grant.privilege() == Privilege.CREATE);
    listed.forEach(grant -> requireExists(grant.on(), mayCreate));
    if (session.security().isConfigured(name)) {
      return; // already has every privilege
    }
    Account account = accounts.find(name);
    if (account == null) {
      throw SqlError.CANT_CREATE_USER_WITH_GRANT.with();
    }
    store(account.editGrants(held -> held.addAll(listed)));
  }

  private void requireExists(Resource resource, boolean mayCreate) {
    if (resource.level() == Level.PROCEDURE || resource.level() == Level.FUNCTION) {
      ObjectKey.Kind kind = ObjectKey.Kind.valueOf(resource.level().name());
      ObjectKey routine = new ObjectKey(kind, resource.schema(), resource.name());
      if (accounts.objects().definition(routine) == null) {
        throw SqlError.SP_DOES_NOT_EXIST.with(kind, resource.name());
      }
    } else if (resource.object().level() == Level.TABLE
        && !SystemSchemas.is(resource.schema())
        && !accounts.objects().hasView(resource.schema(), resource.name())) {
      TableDef table = session.services().table(resource.schema(), resource.name());
      if (table == null && !(mayCreate && resource.level() == Level.TABLE)) {
        throw SqlError.NO_SUCH_TABLE.with(resource.schema(), resource.name());
      }
      if (resource.level() == Level.COLUMN && table.column(resource.column()) < 0) {
        throw SqlError.BAD_FIELD.with(resource.column(), resource.name());
      }
    }
  }

  void revoke(AccountName name) {
    Account account = accounts.find(name);
    if (account == null) {
      throw noSuchGrant().with(name.user(), name.host(), on.name());
    }
    if (!holdsListed(account)) {
      if (!command.ifExists()) {
        throw noSuchGrant().with(name.user(), name.host(), on.name());
      }
      session.warnings().warn(noSuchGrant(), name.user(), name.host(), on.name());
    }
    store(
        account.editGrants(grants ->
            grants.removeIf(held -> listed.stream().anyMatch(grant -> removes(grant, held)))));
  }

  /** Revoking a privilege on a table also revokes it on the table's columns. */
  private static boolean removes(Grant revoked, Grant held) {
    return revoked.equals(held) || revoked.equals(new Grant(held.privilege(), held.on().object()));
  }

  /** Below the global level, REVOKE must find each privilege that it names. */
  private boolean holdsListed(Account account) {
    if (on.equals(Resource.GLOBAL) || (listed.isEmpty() && on.level() == Level.DATABASE)) {
      return true;
    }
    if (command.all() || listed.isEmpty()) {
      return account.grants().stream().anyMatch(held -> held.on().object().equals(on));
    }
    return listed.stream()
        .allMatch(grant -> account.grants().stream().anyMatch(held -> removes(grant, held)));
  }

  private SqlError noSuchGrant() {
    return switch (on.level()) {
      case GLOBAL, DATABASE -> SqlError.NONEXISTING_GRANT;
      case TABLE, COLUMN -> SqlError.NONEXISTING_TABLE_GRANT;
      case PROCEDURE, FUNCTION -> SqlError.NONEXISTING_PROC_GRANT;
    };
  }

  /**
   * Below format level 0.3, two privileges follow from the others. A statement fails only if it
   * names one of them and cannot have its effect.
   */
  private void store(Account wanted) {
    Engine engine = session.services().engine();
    Account stored =
        engine.formatLevel().atLeast(FormatLevel.V0_3)
            ? wanted
            : AccountCatalog.inFormerFormat(wanted);
    for (Grant grant : listed) {
      if (stored.grants().contains(grant) != wanted.grants().contains(grant)) {
        engine.requireFormat(
            FormatLevel.V0_3, "a separate GRANT or REVOKE of " + grant.privilege().sqlName());
      }
    }
    boolean hasGrantor = on.level() != Level.GLOBAL && on.level() != Level.DATABASE;
    accounts.put(
        hasGrantor && engine.formatLevel().atLeast(FormatLevel.V0_6)
            ? stored.withGrantor(on, session.security().user())
            : stored);
  }
}
