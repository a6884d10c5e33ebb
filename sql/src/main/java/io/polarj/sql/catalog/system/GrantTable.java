package io.polarj.sql.catalog.system;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Grant;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.account.Resource.Level;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The grant tables of the mysql schema. Each shows one part of every account, and can rebuild that
 * part from rows. {@link #with} is the inverse of {@link #rows}, which is what a dump relies on.
 */
public enum GrantTable {
  USER,
  GLOBAL_GRANTS,
  DB,
  TABLES_PRIV,
  COLUMNS_PRIV,
  PROCS_PRIV,
  ROLE_EDGES,
  DEFAULT_ROLES;

  /** Returns null for any other table. */
  public static GrantTable of(TableDef table) {
    return Stream.of(values())
        .filter(grants ->
            grants.def().schema().equals(table.schema())
                && grants.def().name().equals(table.name()))
        .findFirst()
        .orElse(null);
  }

  public TableDef def() {
    return SystemTables.declared(SystemSchemas.MYSQL, name());
  }

  private String column(String name) {
    return this == ROLE_EDGES ? "TO_" + name : name;
  }

  /** The account that a row belongs to. */
  public AccountName owner(Object[] row) {
    return new AccountName(
        (String) row[def().column(column("USER"))], (String) row[def().column(column("HOST"))]);
  }

  public List<Object[]> rows(Account account) {
    return parts(account)
        .map(row ->
            row.and(column("USER"), account.name().user())
                .and(column("HOST"), account.name().host())
                .in(def()))
        .toList();
  }

  private Stream<Row> parts(Account account) {
    Map<Resource, String> grantors =
        account.grantors().stream()
            .collect(Collectors.toMap(Account.Grantor::on, Account.Grantor::user, (one, _) -> one));
    return switch (this) {
      case USER ->
          Stream.of(
              GrantRows.withFlags(LoginColumns.row(account.login()), account, Resource.GLOBAL));
      case GLOBAL_GRANTS ->
          Stream.of(Privilege.values())
              .filter(privilege ->
                  privilege.dynamic() && account.grants().contains(Grant.global(privilege)))
              .map(privilege ->
                  Row.of("PRIV", privilege.name())
                      .and(
                          "WITH_GRANT_OPTION",
                          account.grants().contains(Grant.global(Privilege.GRANT_OPTION))));
      case DB ->
          GrantRows.resources(account, Level.DATABASE)
              .map(on -> GrantRows.withFlags(Row.of("Db", on.schema()), account, on));
      case TABLES_PRIV ->
          GrantRows.resources(account, Level.TABLE)
              .map(on ->
                  object(account, on, "Table_name", "Table_priv")
                      .and("Grantor", grantors.getOrDefault(on, ""))
                      .and(
                          "Column_priv",
                          set("Column_priv", privilege -> onAnyColumn(account, privilege, on))));
      case COLUMNS_PRIV ->
          GrantRows.resources(account, Level.COLUMN)
              .map(on ->
                  object(account, on, "Table_name", "Column_priv").and("Column_name", on.column()));
      case PROCS_PRIV ->
          GrantRows.resources(account, Level.PROCEDURE, Level.FUNCTION)
              .map(on ->
                  object(account, on, "Routine_name", "Proc_priv")
                      .and("Grantor", grantors.getOrDefault(on, ""))
                      .and("Routine_type", on.level().name()));
      case ROLE_EDGES ->
          account.roleNames().stream()
              .map(role ->
                  role("FROM_", role)
                      .and(
                          "WITH_ADMIN_OPTION",
                          account.roles().contains(new Account.RoleGrant(role, true))));
      case DEFAULT_ROLES ->
          account.defaultRoles().stream().sorted().map(role -> role("DEFAULT_ROLE_", role));
    };
  }

  private Row object(Account account, Resource on, String nameColumn, String setColumn) {
    return Row.of("Db", on.schema())
        .and(nameColumn, on.name())
        .and(
            setColumn,
            set(setColumn, privilege -> account.grants().contains(new Grant(privilege, on))));
  }

  private String set(String column, Predicate<Privilege> held) {
    return GrantRows.set(SystemTables.members(SystemSchemas.MYSQL, name(), column), held);
  }

  private static boolean onAnyColumn(Account account, Privilege privilege, Resource table) {
    return account.grants().stream()
        .anyMatch(grant ->
            grant.privilege() == privilege
                && grant.on().level() == Level.COLUMN
                && grant.on().object().equals(table));
  }

  private static Row role(String prefix, AccountName role) {
    return Row.of(prefix + "USER", role.user()).and(prefix + "HOST", role.host());
  }

  private static AccountName role(String prefix, Row row) {
    return new AccountName(row.text(prefix + "USER"), row.text(prefix + "HOST"));
  }

  /**
   * Replaces this table's part of an account.
   *
   * @param values all rows that belong to the account
   * @param unsupported receives a description of each fact that PolarJ cannot store
   */
  public Account with(Account account, List<Object[]> values, Consumer<String> unsupported) {
    List<Row> rows = values.stream().map(row -> Row.read(def(), row)).toList();
    Account.Login login =
        this == USER ? LoginColumns.login(rows.getFirst(), unsupported) : account.login();
    Set<Account.RoleGrant> roles =
        this == ROLE_EDGES
            ? rows.stream()
                .map(
                    row -> new Account.RoleGrant(role("FROM_", row), row.flag("WITH_ADMIN_OPTION")))
                .collect(Collectors.toSet())
            : account.roles();
    Set<AccountName> defaultRoles =
        this == DEFAULT_ROLES
            ? rows.stream().map(row -> role("DEFAULT_ROLE_", row)).collect(Collectors.toSet())
            : account.defaultRoles();
    Set<Grant> grants =
        Stream.concat(
                account.grants().stream().filter(grant -> holder(grant) != this),
                rows.stream().flatMap(row -> grants(row, unsupported)))
            .collect(Collectors.toSet());
    return new Account(account.name(), login, grants, roles, defaultRoles, grantors(account, rows));
  }

  private Set<Account.Grantor> grantors(Account account, List<Row> rows) {
    if (this != TABLES_PRIV && this != PROCS_PRIV) {
      return account.grantors();
    }
    return Stream.concat(
            account.grantors().stream().filter(grantor -> holder(grantor.on()) != this),
            rows.stream()
                .filter(row -> !row.text("Grantor").isEmpty())
                .map(row ->
                    new Account.Grantor(
                        this == TABLES_PRIV ? table(row) : routine(row), row.text("Grantor"))))
        .collect(Collectors.toSet());
  }

  private static GrantTable holder(Grant grant) {
    return grant.privilege().dynamic() ? GLOBAL_GRANTS : holder(grant.on());
  }

  private static GrantTable holder(Resource resource) {
    return switch (resource.level()) {
      case GLOBAL -> USER;
      case DATABASE -> DB;
      case TABLE -> TABLES_PRIV;
      case COLUMN -> COLUMNS_PRIV;
      case PROCEDURE, FUNCTION -> PROCS_PRIV;
    };
  }

  private Stream<Grant> grants(Row row, Consumer<String> unsupported) {
    return switch (this) {
      case USER -> GrantRows.ofFlags(row, Resource.GLOBAL);
      case GLOBAL_GRANTS -> dynamic(row.text("PRIV").toUpperCase(Locale.ROOT), unsupported);
      case DB -> GrantRows.ofFlags(row, Resource.database(row.text("Db")));
      case TABLES_PRIV -> GrantRows.ofSet(row.text("Table_priv"), table(row));
      case COLUMNS_PRIV ->
          GrantRows.ofSet(row.text("Column_priv"), table(row).withColumn(row.text("Column_name")));
      case PROCS_PRIV -> GrantRows.ofSet(row.text("Proc_priv"), routine(row));
      case ROLE_EDGES, DEFAULT_ROLES -> Stream.empty();
    };
  }

  private static Resource routine(Row row) {
    return Resource.routine(
        row.text("Routine_type").equals("FUNCTION"), row.text("Db"), row.text("Routine_name"));
  }

  private static Resource table(Row row) {
    return Resource.table(row.text("Db"), row.text("Table_name"));
  }

  private static Stream<Grant> dynamic(String name, Consumer<String> unsupported) {
    List<Grant> known =
        Stream.of(Privilege.values())
            .filter(privilege -> privilege.dynamic() && privilege.name().equals(name))
            .map(Grant::global)
            .toList();
    if (known.isEmpty()) {
      unsupported.accept("does not get " + name + ", which PolarJ lacks");
    }
    return known.stream();
  }
}
