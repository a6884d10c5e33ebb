package io.polarj.sql.metadata.account;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Resource.Level;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effective privileges of an account and its active roles at one version of the catalog.
 *
 * @param unrestricted true for the users in the settings file and for the server's own work
 * @param administeredRoles the roles held WITH ADMIN OPTION
 */
public record Privileges(
    AccountName account,
    boolean unrestricted,
    List<AccountName> activeRoles,
    Set<Grant> grants,
    Set<AccountName> administeredRoles) {
  public static final Privileges SYSTEM = all(new AccountName("root", "localhost"));

  /** The tables of performance_schema that every account can read. */
  private static final Set<String> PUBLIC_TABLES =
      Set.of(
          "global_status",
          "global_variables",
          "session_account_connect_attrs",
          "session_status",
          "session_variables");

  public static Privileges all(AccountName account) {
    return new Privileges(account, true, List.of(), Set.of(), Set.of());
  }

  public static Privileges none(AccountName account) {
    return new Privileges(account, false, List.of(), Set.of(), Set.of());
  }

  /** While the accounts are unchanged, equal keys mean equal privileges. */
  public String planKey() {
    return unrestricted
        ? ""
        : account.toSql() + activeRoles.stream().map(AccountName::toSql).toList();
  }

  public boolean allows(Privilege privilege, Resource resource) {
    return unrestricted
        || resource.equals(Resource.TEMPORARY_TABLE)
        || (privilege == Privilege.SELECT && isPublic(resource))
        || grants.stream()
            .anyMatch(grant -> grant.privilege() == privilege && grant.covers(resource));
  }

  /** Every account can read these tables, whose rows are filtered instead. */
  private static boolean isPublic(Resource resource) {
    return resource.schema().equalsIgnoreCase("information_schema")
        || (resource.schema().equals("performance_schema")
            && PUBLIC_TABLES.contains(resource.name()));
  }

  /** Whether the account has any one of these global privileges. */
  public boolean allowsGlobal(Privilege... alternatives) {
    return Stream.of(alternatives).anyMatch(privilege -> allows(privilege, Resource.GLOBAL));
  }

  /** Whether the account has the privilege on the resource or on some part of it. */
  public boolean allowsOnPart(Privilege privilege, Resource resource) {
    return allows(privilege, resource)
        || grants.stream()
            .anyMatch(grant -> grant.privilege() == privilege && resource.contains(grant.on()));
  }

  /** Whether the account may know that the resource exists. */
  public boolean sees(Resource resource) {
    boolean routine = resource.level() == Level.PROCEDURE || resource.level() == Level.FUNCTION;
    return unrestricted
        || (routine && allows(Privilege.CREATE_ROUTINE, resource))
        || Privilege.all(resource.level()).stream()
            .anyMatch(privilege -> allowsOnPart(privilege, resource));
  }

  public boolean seesDatabaseName(String schema) {
    return schema.equals("performance_schema")
        || allowsGlobal(Privilege.SHOW_DATABASES)
        || sees(Resource.database(schema));
  }

  public boolean seesSessionsOf(String user) {
    return account.user().equals(user) || allowsGlobal(Privilege.PROCESS);
  }

  public void require(Privilege privilege, Resource resource) {
    if (!allows(privilege, resource)) {
      throw denied(privilege, resource);
    }
  }

  /** Requires one of the privileges on the table or on some of its columns. */
  public void requireOnPart(List<Privilege> alternatives, Resource table) {
    if (alternatives.stream().noneMatch(privilege -> allowsOnPart(privilege, table))) {
      throw denied(alternatives.getFirst(), table);
    }
  }

  /** For a statement that means all columns. As in MySQL, the error names only a first column. */
  public void requireImplied(Privilege privilege, Resource column, int ordinal) {
    if (!allows(privilege, column)) {
      throw denied(privilege, ordinal == 0 ? column : column.object());
    }
  }

  public void requireVisible(Resource resource) {
    if (!sees(resource)) {
      throw denied(Privilege.SELECT, resource);
    }
  }

  public void requireGlobal(Privilege... alternatives) {
    if (!allowsGlobal(alternatives)) {
      throw SqlError.SPECIFIC_ACCESS_DENIED.with(
          Stream.of(alternatives).map(Privilege::sqlName).collect(Collectors.joining(" or ")));
    }
  }

  /** Granting or revoking needs the privilege itself and GRANT OPTION. */
  public void requireGrantable(Grant wanted) {
    Resource on = wanted.on();
    for (Privilege needed : List.of(Privilege.GRANT_OPTION, wanted.privilege())) {
      if (!(on.level() == Level.DATABASE
          ? allowsOnPattern(needed, on.schema())
          : allows(needed, on))) {
        throw notGrantable(wanted.privilege(), needed, on);
      }
    }
  }

  private SqlException notGrantable(Privilege wanted, Privilege missing, Resource on) {
    if (on.level() != Level.GLOBAL) {
      return denied(missing, allowsOnPart(missing, on.object()) ? on : on.object());
    }
    return wanted.dynamic()
        ? denied(missing, on)
        : new SqlException(
            SqlError.ACCESS_DENIED,
            "Access denied for user "
                + account.quoted()
                + ", which lacks "
                + missing.sqlName()
                + " on *.*");
  }

  private boolean allowsOnPattern(Privilege privilege, String databases) {
    return allowsGlobal(privilege)
        || grants.stream()
            .anyMatch(grant ->
                grant.privilege() == privilege
                    && grant.on().level() == Level.DATABASE
                    && NamePatterns.includes(grant.on().schema(), databases));
  }

  /** MySQL's error for a missing privilege. */
  public SqlException denied(Privilege privilege, Resource resource) {
    String command = privilege == Privilege.GRANT_OPTION ? "GRANT" : privilege.sqlName();
    return switch (resource.level()) {
      case GLOBAL -> SqlError.SPECIFIC_ACCESS_DENIED.with(privilege.sqlName());
      case DATABASE ->
          SqlError.DBACCESS_DENIED.with(account.user(), account.host(), resource.schema());
      case TABLE -> SqlError.TABLEACCESS_DENIED.with(command, account.quoted(), resource.name());
      case COLUMN ->
          SqlError.COLUMNACCESS_DENIED.with(
              command, account.quoted(), resource.column(), resource.name());
      case PROCEDURE, FUNCTION ->
          SqlError.PROCACCESS_DENIED.with(
              command.toLowerCase(Locale.ROOT),
              account.quoted(),
              resource.schema() + "." + resource.name());
    };
  }
}
