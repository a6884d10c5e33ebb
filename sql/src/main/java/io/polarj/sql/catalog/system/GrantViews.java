package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountCatalog;
import io.polarj.sql.metadata.account.Grant;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.account.Resource.Level;
import io.polarj.sql.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the grant tables, and the tables of information_schema that list privileges. */
record GrantViews(Catalog catalog) {
  List<VirtualTable> tables() {
    List<VirtualTable> tables = new ArrayList<>();
    tables.add(privileges("USER_PRIVILEGES", Level.GLOBAL));
    tables.add(privileges("SCHEMA_PRIVILEGES", Level.DATABASE));
    tables.add(privileges("TABLE_PRIVILEGES", Level.TABLE));
    tables.add(privileges("COLUMN_PRIVILEGES", Level.COLUMN));
    tables.add(
        VirtualTable.named("USER_ATTRIBUTES")
            .namedRows(session ->
                accounts(session)
                    .filter(account -> seesAttribute(session.privileges(), account))
                    .map(account ->
                        Row.of("USER", account.name().user())
                            .and("HOST", account.name().host())
                            .and("ATTRIBUTE", account.login().attribute()))));
    for (GrantTable table : GrantTable.values()) {
      tables.add(
          VirtualTable.in(SystemSchemas.MYSQL, table.name())
              .rows(session -> accounts(session).flatMap(account -> table.rows(account).stream())));
    }
    return tables;
  }

  private Stream<Account> accounts(Session session) {
    return Stream.concat(
        session.security().configuredAccounts().stream(),
        new AccountCatalog(catalog.objects()).all().stream());
  }

  private Stream<Account> visible(Session session) {
    boolean all =
        session.privileges().allows(Privilege.SELECT, Resource.database(SystemSchemas.MYSQL));
    return accounts(session)
        .filter(account -> all || account.name().equals(session.privileges().account()));
  }

  private static boolean seesAttribute(Privileges reader, Account account) {
    return account.name().equals(reader.account())
        || reader.allows(Privilege.SELECT, Resource.table(SystemSchemas.MYSQL, "user"))
        || (reader.allowsGlobal(Privilege.CREATE_USER)
            && (!account.isSystemUser() || reader.allowsGlobal(Privilege.SYSTEM_USER)));
  }

  private VirtualTable privileges(String name, Level level) {
    return VirtualTable.named(name)
        .rows(session ->
            visible(session)
                .flatMap(account ->
                    (level == Level.GLOBAL
                            ? Stream.of(Resource.GLOBAL)
                            : GrantRows.resources(account, level))
                        .flatMap(on -> privilegeRows(account, on))));
  }

  private static Stream<Object[]> privilegeRows(Account account, Resource on) {
    String grantable =
        account.grants().contains(new Grant(Privilege.GRANT_OPTION, on.object())) ? "YES" : "NO";
    List<String> names =
        Privilege.all(on.level()).stream()
            .filter(privilege -> account.grants().contains(new Grant(privilege, on)))
            .map(Privilege::sqlName)
            .toList();
    return (names.isEmpty() && on.equals(Resource.GLOBAL) ? Stream.of("USAGE") : names.stream())
        .map(name ->
            Stream.of(
                    account.name().quoted(),
                    "def",
                    on.schema(),
                    on.name(),
                    on.column(),
                    name,
                    grantable)
                .filter(value -> !value.isEmpty())
                .toArray());
  }
}
