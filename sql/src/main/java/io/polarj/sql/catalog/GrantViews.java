package io.polarj.sql.catalog;

import io.polarj.engine.api.Catalog;
import io.polarj.sql.account.Account;
import io.polarj.sql.account.AccountCatalog;
import io.polarj.sql.account.Grant;
import io.polarj.sql.account.Privilege;
import io.polarj.sql.account.Resource;
import io.polarj.sql.account.Resource.Level;
import io.polarj.sql.session.SessionContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The read-only grant tables of the mysql schema and the privilege views of information_schema. */
final class GrantViews {
  /** The privileges of one account on one resource. */
  private record Entry(Account account, Resource on, List<Privilege> privileges) {
    String names() {
      return privileges.stream()
          .map(privilege ->
              capitalized(privilege == Privilege.GRANT_OPTION ? "GRANT" : privilege.sqlName()))
          .collect(Collectors.joining(","));
    }
  }

  private final Catalog catalog;

  GrantViews(Catalog catalog) {
    this.catalog = catalog;
  }

  List<VirtualTable> tables() {
    return List.of(
        privileges("USER_PRIVILEGES", Level.GLOBAL),
        privileges("SCHEMA_PRIVILEGES", Level.DATABASE),
        privileges("TABLE_PRIVILEGES", Level.TABLE),
        privileges("COLUMN_PRIVILEGES", Level.COLUMN),
        users(),
        databases(),
        roleEdges(),
        grantTable("tables_priv")
            .rows(session ->
                entries(session, Level.TABLE)
                    .map(entry ->
                        row(
                            entry,
                            entry.on().name(),
                            "",
                            null,
                            entry.names(),
                            columnPrivileges(entry)))
                    .toList()),
        grantTable("columns_priv")
            .rows(session ->
                entries(session, Level.COLUMN)
                    .map(entry ->
                        row(entry, entry.on().name(), entry.on().column(), null, entry.names()))
                    .toList()),
        grantTable("procs_priv")
            .rows(session ->
                entries(session, Level.PROCEDURE, Level.FUNCTION)
                    .map(entry ->
                        row(
                            entry,
                            entry.on().name(),
                            entry.on().level().name(),
                            "",
                            entry.names(),
                            null))
                    .toList()));
  }

  private Stream<Account> accounts(SessionContext session) {
    return Stream.concat(
        session.configuredAccounts().stream(),
        new AccountCatalog(catalog.objects()).all().stream());
  }

  private Stream<Entry> entries(SessionContext session, Level... levels) {
    List<Entry> entries = new ArrayList<>();
    for (Account account : accounts(session).toList()) {
      Set<Resource> resources = new TreeSet<>(Comparator.comparing(Resource::toString));
      resources.add(Resource.GLOBAL);
      account.grants().forEach(grant -> resources.addAll(List.of(grant.on(), grant.on().object())));
      resources.removeIf(on -> !List.of(levels).contains(on.level()));
      resources.forEach(on ->
          entries.add(
              new Entry(
                  account,
                  on,
                  Stream.of(Privilege.values())
                      .filter(privilege -> account.grants().contains(new Grant(privilege, on)))
                      .toList())));
    }
    return entries.stream();
  }

  private VirtualTable privileges(String name, Level level) {
    return VirtualTable.named(name)
        .rows(session -> entries(session, level).flatMap(GrantViews::privilegeRows).toList());
  }

  private static Stream<Object[]> privilegeRows(Entry entry) {
    Resource on = entry.on();
    String grantable =
        entry.account().grants().contains(new Grant(Privilege.GRANT_OPTION, on.object()))
            ? "YES"
            : "NO";
    List<String> names =
        entry.privileges().stream()
            .filter(privilege -> privilege != Privilege.GRANT_OPTION)
            .map(Privilege::sqlName)
            .toList();
    return (names.isEmpty() && on.equals(Resource.GLOBAL) ? Stream.of("USAGE") : names.stream())
        .map(name ->
            Stream.of(
                    entry.account().name().quoted(),
                    "def",
                    on.schema(),
                    on.name(),
                    on.column(),
                    name,
                    grantable)
                .filter(value -> !value.isEmpty())
                .toArray());
  }

  private VirtualTable users() {
    return VirtualTable.in("mysql", "user")
        .namedRows(session -> entries(session, Level.GLOBAL).map(entry -> userRow(entry, session)));
  }

  private static Row userRow(Entry entry, SessionContext session) {
    Account account = entry.account();
    Account.Login login = account.login();
    Row row = Row.of("Host", account.name().host()).and("User", account.name().user());
    flagged(Level.GLOBAL)
        .forEach(privilege ->
            row.and(flagName(privilege) + "_priv", entry.privileges().contains(privilege)));
    String hash =
        session.configuredAccounts().contains(account) ? null : login.credentials().nativeHash();
    return row.and("ssl_type", login.requireSsl() ? "ANY" : "")
        .and("plugin", "mysql_native_password")
        .and("authentication_string", hash)
        .and("account_locked", login.locked());
  }

  private VirtualTable databases() {
    return grantTable("db")
        .namedRows(session -> entries(session, Level.DATABASE).map(GrantViews::databaseRow));
  }

  private VirtualTable roleEdges() {
    return VirtualTable.in("mysql", "role_edges")
        .rows(session -> accounts(session).flatMap(GrantViews::roleRows).toList());
  }

  private static Stream<Object[]> roleRows(Account account) {
    return account.roles().stream()
        .map(grant ->
            new Object[] {
              grant.role().host(),
              grant.role().user(),
              account.name().host(),
              account.name().user(),
              flag(grant.admin())
            });
  }

  private static VirtualTable.Builder grantTable(String name) {
    return VirtualTable.in("mysql", name);
  }

  private static Object[] row(Entry entry, Object... rest) {
    return Stream.concat(
            Stream.of(
                entry.account().name().host(), entry.on().schema(), entry.account().name().user()),
            Stream.of(rest))
        .toArray();
  }

  private static String columnPrivileges(Entry table) {
    List<Privilege> privileges =
        table.account().grants().stream()
            .filter(grant ->
                grant.on().level() == Level.COLUMN && grant.on().object().equals(table.on()))
            .map(Grant::privilege)
            .distinct()
            .sorted()
            .toList();
    return new Entry(table.account(), table.on(), privileges).names();
  }

  private static Stream<Privilege> flagged(Level level) {
    return Stream.of(Privilege.values())
        .filter(privilege -> !privilege.dynamic() && privilege.appliesTo(level));
  }

  private static Row databaseRow(Entry entry) {
    Row row =
        Row.of("Host", entry.account().name().host())
            .and("Db", entry.on().schema())
            .and("User", entry.account().name().user());
    flagged(Level.DATABASE)
        .forEach(privilege ->
            row.and(flagName(privilege) + "_priv", entry.privileges().contains(privilege)));
    return row;
  }

  private static String flagName(Privilege privilege) {
    return switch (privilege) {
      case GRANT_OPTION -> "Grant";
      case SHOW_DATABASES -> "Show_db";
      case CREATE_TEMPORARY_TABLES -> "Create_tmp_table";
      case REPLICATION_SLAVE -> "Repl_slave";
      case REPLICATION_CLIENT -> "Repl_client";
      default -> capitalized(privilege.name());
    };
  }

  private static String flag(boolean value) {
    return value ? "Y" : "N";
  }

  private static String capitalized(String upper) {
    return upper.charAt(0) + upper.substring(1).toLowerCase(Locale.ROOT);
  }
}
