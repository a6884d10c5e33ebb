package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountCatalog;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Grant;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.account.Resource.Level;
import io.polarj.sql.session.Session;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The tables of information_schema that describe the roles of the current account. */
record RoleViews(Catalog catalog) {
  List<VirtualTable> tables() {
    return List.of(
        VirtualTable.named("APPLICABLE_ROLES").namedRows(session -> applicable(session, _ -> true)),
        VirtualTable.named("ADMINISTRABLE_ROLE_AUTHORIZATIONS")
            .namedRows(session -> applicable(session, Account.RoleGrant::admin)),
        VirtualTable.named("ENABLED_ROLES").namedRows(this::enabled),
        grants("ROLE_TABLE_GRANTS", Level.TABLE),
        grants("ROLE_COLUMN_GRANTS", Level.COLUMN),
        grants("ROLE_ROUTINE_GRANTS", Level.PROCEDURE, Level.FUNCTION));
  }

  private AccountCatalog accounts() {
    return new AccountCatalog(catalog.objects());
  }

  private static Row role(AccountName role, Set<AccountName> defaults) {
    return Row.of("ROLE_NAME", role.user())
        .and("ROLE_HOST", role.host())
        .and("IS_DEFAULT", defaults.contains(role))
        .and("IS_MANDATORY", false);
  }

  private Stream<Row> applicable(Session session, Predicate<Account.RoleGrant> wanted) {
    AccountName user = session.privileges().account();
    return accounts().closure(List.of(user)).values().stream()
        .flatMap(grantee ->
            grantee.roles().stream()
                .filter(wanted)
                .sorted(Comparator.comparing(Account.RoleGrant::role))
                .map(grant ->
                    role(
                            grant.role(),
                            grantee.name().equals(user) ? grantee.defaultRoles() : Set.of())
                        .and("USER", user.user())
                        .and("HOST", user.host())
                        .and("GRANTEE", grantee.name().user())
                        .and("GRANTEE_HOST", grantee.name().host())
                        .and("IS_GRANTABLE", grant.admin())));
  }

  private Stream<Row> enabled(Session session) {
    return Stream.ofNullable(accounts().find(session.privileges().account()))
        .flatMap(account ->
            session.privileges().activeRoles().stream()
                .map(name -> role(name, account.defaultRoles())));
  }

  private VirtualTable grants(String name, Level... levels) {
    return VirtualTable.named(name)
        .namedRows(session ->
            accounts().closure(session.privileges().activeRoles()).values().stream()
                .flatMap(
                    role -> GrantRows.resources(role, levels).map(on -> grantRow(name, role, on))));
  }

  private static Row grantRow(String table, Account role, Resource on) {
    List<String> names =
        SystemTables.members(SystemSchemas.INFORMATION_SCHEMA, table, "PRIVILEGE_TYPE");
    Row row =
        Row.of("GRANTEE", role.name().user())
            .and("GRANTEE_HOST", role.name().host())
            .and(
                "PRIVILEGE_TYPE",
                GrantRows.set(names, privilege -> role.grants().contains(new Grant(privilege, on))))
            .and(
                "IS_GRANTABLE",
                role.grants().contains(new Grant(Privilege.GRANT_OPTION, on.object())));
    for (String prefix :
        on.object().level() == Level.TABLE ? List.of("TABLE_") : List.of("SPECIFIC_", "ROUTINE_")) {
      row.and(prefix + "CATALOG", "def")
          .and(prefix + "SCHEMA", on.schema())
          .and(prefix + "NAME", on.name());
    }
    return on.level() == Level.COLUMN ? row.and("COLUMN_NAME", on.column()) : row;
  }
}
