package io.polarj.sql.account;

import io.polarj.sql.account.Resource.Level;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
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

  public static Privileges all(AccountName account) {
    return new Privileges(account, true, List.of(), Set.of(), Set.of());
  }

  public static Privileges none(AccountName account) {
    return new Privileges(account, false, List.of(), Set.of(), Set.of());
  }

  /** Within one catalog version, equal keys mean equal privileges. */
  public String planKey() {
    return unrestricted
        ? ""
        : account.toSql() + activeRoles.stream().map(AccountName::toSql).toList();
  }

  /** Every account can read information_schema, whose rows are filtered instead. */
  public boolean allows(Privilege privilege, Resource resource) {
    return unrestricted
        || resource.equals(Resource.TEMPORARY_TABLE)
        || (privilege == Privilege.SELECT
            && resource.schema().equalsIgnoreCase("information_schema"))
        || grants.stream()
            .anyMatch(grant -> grant.privilege() == privilege && grant.covers(resource));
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
    return unrestricted
        || Privilege.all(resource.level()).stream()
            .anyMatch(privilege -> allowsOnPart(privilege, resource));
  }

  public boolean seesDatabaseName(String schema) {
    return allowsGlobal(Privilege.SHOW_DATABASES) || sees(Resource.database(schema));
  }

  public boolean seesSessionsOf(String user) {
    return account.user().equals(user) || allowsGlobal(Privilege.PROCESS);
  }

  public void require(Privilege privilege, Resource resource) {
    if (!allows(privilege, resource)) {
      throw denied(privilege, resource);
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

  /** Checks the DEFINER clause of a view, routine or trigger. */
  public void requireDefiner(AccountName definer) {
    if (!definer.equals(account)) {
      requireGlobal(Privilege.SUPER, Privilege.SET_ANY_DEFINER);
    }
  }

  /** Granting or revoking needs the privilege itself and GRANT OPTION. */
  public void requireGrantable(Grant wanted) {
    Resource on = wanted.on();
    for (Privilege needed : List.of(wanted.privilege(), Privilege.GRANT_OPTION)) {
      if (!(on.level() == Level.DATABASE
          ? allowsOnPattern(needed, on.schema())
          : allows(needed, on))) {
        throw denied(needed, on);
      }
    }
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
          allowsOnPart(privilege, resource.object())
                  || (privilege == Privilege.SELECT && sees(resource.object()))
              ? SqlError.COLUMNACCESS_DENIED.with(
                  command, account.quoted(), resource.column(), resource.name())
              : denied(privilege, resource.object());
      case PROCEDURE, FUNCTION ->
          SqlError.PROCACCESS_DENIED.with(
              command.toLowerCase(Locale.ROOT),
              account.quoted(),
              resource.schema() + "." + resource.name());
    };
  }
}
