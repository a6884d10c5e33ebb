package io.polarj.sql.exec.admin;

import io.polarj.sql.catalog.text.NameQuoting;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.AccountText;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.AccountCommand.RoleSelection;
import io.polarj.sql.parse.ast.AccountCommand.SetRole;
import io.polarj.sql.parse.ast.AccountCommand.ShowCreateUser;
import io.polarj.sql.parse.ast.AccountCommand.ShowGrants;
import io.polarj.sql.parse.ast.AccountReference;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs authorized statements about users, roles and privileges. */
public final class AccountStatements {
  private final SqlEngine engine;
  private final Session session;

  public AccountStatements(SqlEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
  }

  public void run(AccountCommand command, ResultSink sink) {
    switch (command) {
      case AccountCommand.Change change -> {
        engine
            .ddl()
            .changeObjects(
                session, List.of(), objects -> new AccountChanges(session, objects).apply(change));
        if (change instanceof AccountCommand.AlterUser alter) {
          followOwnPassword(alter);
        }
        sink.ok(0, 0, "");
      }
      case SetRole set -> {
        Account account = require(AccountReference.CURRENT_USER);
        session
            .security()
            .activateRoles(
                set.roles() == null
                    ? account.defaultRoles()
                    : AccountChanges.select(set.roles(), account));
        sink.ok(0, 0, "");
      }
      case ShowGrants show -> grants(show).send(sink);
      case ShowCreateUser show -> createUser(require(show.user())).send(sink);
    }
  }

  /** As in MySQL, only a session's own statements end or begin its restriction. */
  private void followOwnPassword(AccountCommand.AlterUser alter) {
    boolean marks = alter.options().expiry() instanceof AccountCommand.Expiry.Now;
    AccountName own = session.security().loginAccount();
    if (alter.users().stream()
        .filter(spec -> spec.user().resolve(session.privileges().account()).equals(own))
        .anyMatch(spec -> marks || spec.credentials() != null)) {
      session.security().passwordExpired(marks);
    }
  }

  private Account require(AccountReference user) {
    AccountName name = user.resolve(session.privileges().account());
    return session.security().configuredAccounts().stream()
        .filter(account -> account.name().user().equals(name.user()))
        .findFirst()
        .or(() -> Optional.ofNullable(session.security().accounts().find(name)))
        .orElseThrow(() -> SqlError.NONEXISTING_GRANT.with(name.user(), name.host()));
  }

  private ShowTable grants(ShowGrants show) {
    Account account = require(show.user());
    boolean own = show.user().equals(AccountReference.CURRENT_USER) && show.using().isEmpty();
    Set<AccountName> roles =
        AccountChanges.select(
            new RoleSelection(false, own ? session.privileges().activeRoles() : show.using()),
            account);
    ShowTable table =
        new ShowTable()
            .longText("Grants for " + show.user().resolve(session.privileges().account()));
    AccountText.grants(account, session.security().accounts().privileges(account, roles).grants())
        .forEach(grant -> table.row(NameQuoting.of(session).requote(grant)));
    return table;
  }

  private ShowTable createUser(Account account) {
    boolean withHash =
        session.privileges().allows(Privilege.SELECT, Resource.table("mysql", "user"));
    return new ShowTable()
        .longText("CREATE USER for " + account.name())
        .row(NameQuoting.of(session).requote(AccountText.createUser(account, withHash)));
  }
}
