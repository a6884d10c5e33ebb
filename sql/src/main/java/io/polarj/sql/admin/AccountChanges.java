package io.polarj.sql.admin;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.account.Account;
import io.polarj.sql.account.AccountCatalog;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.account.Credentials;
import io.polarj.sql.account.Grant;
import io.polarj.sql.account.Privilege;
import io.polarj.sql.account.Resource;
import io.polarj.sql.account.Resource.Level;
import io.polarj.sql.ast.AccountCommand;
import io.polarj.sql.ast.AccountCommand.AlterUser;
import io.polarj.sql.ast.AccountCommand.ChangePrivileges;
import io.polarj.sql.ast.AccountCommand.ChangeRoles;
import io.polarj.sql.ast.AccountCommand.CreateUser;
import io.polarj.sql.ast.AccountCommand.DropUser;
import io.polarj.sql.ast.AccountCommand.LoginOptions;
import io.polarj.sql.ast.AccountCommand.RenameUser;
import io.polarj.sql.ast.AccountCommand.Renaming;
import io.polarj.sql.ast.AccountCommand.RevokeAll;
import io.polarj.sql.ast.AccountCommand.RoleSelection;
import io.polarj.sql.ast.AccountCommand.SetDefaultRole;
import io.polarj.sql.ast.AccountCommand.UserSpec;
import io.polarj.sql.ast.AccountReference;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.Session;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Applies one authorized statement to a snapshot of the accounts. After an error the snapshot is
 * discarded.
 */
final class AccountChanges {
  private final Session session;
  private final AccountCatalog accounts;
  private final AccountName current;

  AccountChanges(Session session, CatalogObjects objects) {
    this.session = session;
    this.accounts = new AccountCatalog(objects);
    this.current = session.privileges().account();
  }

  CatalogObjects apply(AccountCommand.Change change) {
    switch (change) {
      case CreateUser create -> create.users().forEach(user -> create(create, user));
      case AlterUser alter -> alter.users().forEach(user -> alter(alter, user));
      case DropUser drop -> drop.users().forEach(user -> drop(drop, user));
      case RenameUser rename -> rename.steps().forEach(this::rename);
      case ChangePrivileges revoke when revoke.revoke() ->
          revoke.users().forEach(user -> revoke(revoke, stored(user, "REVOKE")));
      case ChangePrivileges grant ->
          grant.users().forEach(user -> grant(grant, user.resolve(current)));
      case RevokeAll revoke ->
          revoke
              .users()
              .forEach(user ->
                  accounts.put(accounts.require(stored(user, "REVOKE")).editGrants(Set::clear)));
      case ChangeRoles roles ->
          roles
              .users()
              .forEach(
                  user -> changeRoles(roles, stored(user, roles.revoke() ? "REVOKE" : "GRANT")));
      case SetDefaultRole set ->
          set.users()
              .forEach(user ->
                  setDefaultRoles(set.roles(), accounts.require(stored(user, "SET DEFAULT ROLE"))));
    }
    return accounts.objects();
  }

  /** Resolves a name that must not belong to a user of the settings file. */
  private AccountName stored(AccountReference reference, String operation) {
    AccountName name = reference.resolve(current);
    if (session.security().isConfigured(name)) {
      throw SqlError.CANNOT_USER.with(
          operation, name.quoted() + ": this user is defined in polarj.conf; change it there");
    }
    return name;
  }

  private void fail(String operation, AccountName name, boolean tolerated) {
    if (!tolerated) {
      throw SqlError.CANNOT_USER.with(operation, name.quoted());
    }
    session.note(SqlError.CANNOT_USER, operation, name.quoted());
  }

  private void create(CreateUser create, UserSpec user) {
    String operation = create.role() ? "CREATE ROLE" : "CREATE USER";
    AccountName name =
        create.ifNotExists() ? user.user().resolve(current) : stored(user.user(), operation);
    if (name.user().isEmpty()) {
      throw SqlError.NOT_SUPPORTED_YET.with("anonymous accounts");
    }
    if (accounts.find(name) != null || session.security().isConfigured(name)) {
      fail(operation, name, create.ifNotExists());
      return;
    }
    Account account =
        Account.of(
            name, login(new Account.Login(Credentials.NONE, false, false), user, create.options()));
    for (AccountName role : create.defaultRoles()) {
      account = account.withRole(accounts.require(role).name(), false);
    }
    accounts.put(account.withDefaultRoles(account.roleNames()));
  }

  private void alter(AlterUser alter, UserSpec user) {
    AccountName name = stored(user.user(), "ALTER USER");
    Account account = accounts.find(name);
    if (account == null) {
      fail("ALTER USER", name, alter.ifExists());
    } else {
      accounts.put(account.withLogin(login(account.login(), user, alter.options())));
    }
  }

  private static Account.Login login(Account.Login old, UserSpec user, LoginOptions options) {
    return new Account.Login(
        Objects.requireNonNullElse(user.credentials(), old.credentials()),
        Objects.requireNonNullElse(options.requireSsl(), old.requireSsl()),
        Objects.requireNonNullElse(options.locked(), old.locked()));
  }

  private void drop(DropUser drop, AccountReference user) {
    String operation = drop.role() ? "DROP ROLE" : "DROP USER";
    AccountName name = stored(user, operation);
    Account account = accounts.find(name);
    if (account == null) {
      fail(operation, name, drop.ifExists());
      return;
    }
    if (!account.login().locked()) {
      session
          .privileges()
          .requireGlobal(Privilege.CREATE_USER); // DROP ROLE covers only locked accounts
    }
    accounts.remove(name);
  }

  /** As in MySQL, an account that is granted as a role cannot be renamed. */
  private void rename(Renaming step) {
    AccountName from = stored(step.from(), "RENAME USER");
    AccountName to = stored(new AccountReference(step.to()), "RENAME USER");
    Account account = accounts.find(from);
    if (account == null
        || to.user().isEmpty()
        || accounts.find(to) != null
        || accounts.all().stream().anyMatch(member -> member.roleNames().contains(from))) {
      throw SqlError.CANNOT_USER.with("RENAME USER", from.quoted());
    }
    accounts.remove(from);
    accounts.put(
        new Account(
            to, account.login(), account.grants(), account.roles(), account.defaultRoles()));
  }

  private void grant(ChangePrivileges command, AccountName name) {
    List<Grant> grants = command.grants(session.currentSchema());
    boolean mayCreate = grants.stream().anyMatch(grant -> grant.privilege() == Privilege.CREATE);
    grants.forEach(grant -> requireExists(grant.on(), mayCreate));
    if (session.security().isConfigured(name)) {
      return; // already has every privilege
    }
    Account account = accounts.find(name);
    if (account == null) {
      throw SqlError.CANT_CREATE_USER_WITH_GRANT.with();
    }
    accounts.put(account.editGrants(held -> held.addAll(grants)));
  }

  private void requireExists(Resource on, boolean mayCreate) {
    if (on.level() == Level.PROCEDURE || on.level() == Level.FUNCTION) {
      ObjectKey.Kind kind = ObjectKey.Kind.valueOf(on.level().name());
      if (accounts.objects().definitions().keySet().stream()
          .noneMatch(key ->
              key.kind() == kind
                  && key.schema().equals(on.schema())
                  && key.name().equalsIgnoreCase(on.name()))) {
        throw SqlError.SP_DOES_NOT_EXIST.with(kind, on.name());
      }
    } else if (on.object().level() == Level.TABLE
        && !SystemSchemas.is(on.schema())
        && !accounts.objects().hasView(on.schema(), on.name())) {
      TableDef table = session.services().table(on.schema(), on.name());
      if (table == null && !(mayCreate && on.level() == Level.TABLE)) {
        throw SqlError.NO_SUCH_TABLE.with(on.schema(), on.name());
      }
      if (on.level() == Level.COLUMN && table.column(on.column()) < 0) {
        throw SqlError.BAD_FIELD.with(on.column(), on.name());
      }
    }
  }

  /** Revoking a privilege on a table also revokes it on the table's columns. */
  private void revoke(ChangePrivileges command, AccountName name) {
    Account account = accounts.find(name);
    if (account == null) {
      throw SqlError.NONEXISTING_GRANT.with(name.user(), name.host());
    }
    Resource on = command.resource(session.currentSchema());
    List<Grant> revoked = command.grants(session.currentSchema());
    boolean exists =
        on.equals(Resource.GLOBAL)
            || (account.grants().stream().anyMatch(held -> held.on().object().equals(on))
                && revoked.stream()
                    .allMatch(grant ->
                        grant.on().level() != Level.COLUMN || account.grants().contains(grant)));
    if (!exists) {
      SqlError error =
          on.level() == Level.DATABASE
              ? SqlError.NONEXISTING_GRANT
              : SqlError.NONEXISTING_TABLE_GRANT;
      if (!command.ifExists()) {
        throw error.with(name.user(), name.host(), on.name());
      }
      session.warn(error, name.user(), name.host(), on.name());
    }
    boolean everyLevel = command.all() && on.equals(Resource.GLOBAL);
    accounts.put(
        account.editGrants(held ->
            held.removeIf(grant ->
                everyLevel
                    || revoked.contains(grant)
                    || revoked.contains(new Grant(grant.privilege(), grant.on().object())))));
  }

  private void changeRoles(ChangeRoles command, AccountName name) {
    Account account = accounts.require(name);
    for (AccountName role : command.roles()) {
      accounts.require(role);
      if (!command.revoke() && accounts.closure(List.of(role)).containsKey(name)) {
        throw SqlError.ROLE_GRANTED_TO_ITSELF.with(name.toSql(), role.toSql());
      }
      account =
          command.revoke() ? account.withoutRole(role) : account.withRole(role, command.admin());
    }
    accounts.put(account);
  }

  private void setDefaultRoles(RoleSelection roles, Account account) {
    accounts.put(account.withDefaultRoles(select(roles, account)));
  }

  /** The selected roles. Throws if one is not granted to the account. */
  static Set<AccountName> select(RoleSelection selection, Account account) {
    Set<AccountName> granted = account.roleNames();
    for (AccountName role : selection.names()) {
      if (!selection.allExcept() && !granted.contains(role)) {
        throw SqlError.ROLE_NOT_GRANTED.with(role.toSql(), account.name().toSql());
      }
    }
    granted.removeIf(role -> selection.names().contains(role) == selection.allExcept());
    return granted;
  }
}
