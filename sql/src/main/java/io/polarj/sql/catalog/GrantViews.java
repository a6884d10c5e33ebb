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
import java.util.Collections;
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
        privileges("SCHEMA_PRIVILEGES", Level.DATABASE, "TABLE_SCHEMA"),
        privileges("TABLE_PRIVILEGES", Level.TABLE, "TABLE_SCHEMA", "TABLE_NAME"),
        privileges("COLUMN_PRIVILEGES", Level.COLUMN, "TABLE_SCHEMA", "TABLE_NAME", "COLUMN_NAME"),
        users(),
        databases(),
        roleEdges(),
        grantTable("tables_priv")
            .text("Table_name", "Grantor", "Table_priv", "Column_priv")
            .rows(session ->
                entries(session, Level.TABLE)
                    .map(entry ->
                        row(entry, entry.on().name(), "", entry.names(), columnPrivileges(entry)))
                    .toList()),
        grantTable("columns_priv")
            .text("Table_name", "Column_name", "Column_priv")
            .rows(session ->
                entries(session, Level.COLUMN)
                    .map(entry -> row(entry, entry.on().name(), entry.on().column(), entry.names()))
                    .toList()),
        grantTable("procs_priv")
            .text("Routine_name", "Routine_type", "Grantor", "Proc_priv")
            .rows(session ->
                entries(session, Level.PROCEDURE, Level.FUNCTION)
                    .map(entry ->
                        row(entry, entry.on().name(), entry.on().level().name(), "", entry.names()))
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

  private VirtualTable privileges(String name, Level level, String... objectColumns) {
    return VirtualTable.named(name)
        .text("GRANTEE", "TABLE_CATALOG")
        .text(objectColumns)
        .text("PRIVILEGE_TYPE", "IS_GRANTABLE")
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
    return VirtualTable.named("user")
        .in("mysql")
        .text("Host", "User")
        .text(flagColumns(Level.GLOBAL))
        .text("ssl_type", "plugin", "authentication_string", "password_expired", "account_locked")
        .rows(session ->
            entries(session, Level.GLOBAL).map(entry -> userRow(entry, session)).toList());
  }

  private static Object[] userRow(Entry entry, SessionContext session) {
    Account account = entry.account();
    Account.Login login = account.login();
    List<Object> row = new ArrayList<>(List.of(account.name().host(), account.name().user()));
    Collections.addAll(row, flags(entry));
    String hash =
        session.configuredAccounts().contains(account) ? null : login.credentials().nativeHash();
    Collections.addAll(
        row,
        login.requireSsl() ? "ANY" : "",
        "mysql_native_password",
        hash,
        "N",
        flag(login.locked()));
    return row.toArray();
  }

  private VirtualTable databases() {
    return grantTable("db")
        .text(flagColumns(Level.DATABASE))
        .rows(session ->
            entries(session, Level.DATABASE).map(entry -> row(entry, flags(entry))).toList());
  }

  private VirtualTable roleEdges() {
    return VirtualTable.named("role_edges")
        .in("mysql")
        .text("FROM_HOST", "FROM_USER", "TO_HOST", "TO_USER", "WITH_ADMIN_OPTION")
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
    return VirtualTable.named(name).in("mysql").text("Host", "Db", "User");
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

  private static Object[] flags(Entry entry) {
    return flagged(entry.on().level())
        .map(privilege -> flag(entry.privileges().contains(privilege)))
        .toArray();
  }

  private static String[] flagColumns(Level level) {
    return flagged(level).map(privilege -> flagName(privilege) + "_priv").toArray(String[]::new);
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
