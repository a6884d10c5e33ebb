package io.polarj.sql.metadata.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JSON form of an account. Release 0.2 lacks most dynamic privileges, so in its form they
 * follow from the other privileges. An account keeps that form whenever it fits.
 *
 * @param version null in the form of release 0.2; 2 if {@code grants} lists every privilege
 * @param grantors null or empty in the form of release 0.5
 */
record StoredAccount(
    AccountName name,
    Account.Login login,
    Set<Grant> grants,
    Set<Account.RoleGrant> roles,
    Set<AccountName> defaultRoles,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer version,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<Account.Grantor> grantors) {
  private static final int EXPLICIT = 2;
  private static final Set<Privilege> FORMER_DYNAMIC =
      EnumSet.of(
          Privilege.CONNECTION_ADMIN,
          Privilege.FLUSH_TABLES,
          Privilege.ROLE_ADMIN,
          Privilege.SET_ANY_DEFINER,
          Privilege.SHOW_ROUTINE,
          Privilege.SYSTEM_VARIABLES_ADMIN,
          Privilege.XA_RECOVER_ADMIN);
  private static final Grant NONEXISTENT_DEFINER =
      Grant.global(Privilege.ALLOW_NONEXISTENT_DEFINER);
  private static final Set<Grant> IMPLIED =
      Stream.of(Privilege.values())
          .filter(privilege -> privilege.dynamic() && !FORMER_DYNAMIC.contains(privilege))
          .map(Grant::global)
          .collect(Collectors.toUnmodifiableSet());

  /** ALL PRIVILEGES ON *.* in release 0.2. */
  private static final List<Grant> FORMER_ALL =
      Privilege.all(Resource.Level.GLOBAL).stream()
          .map(Grant::global)
          .filter(grant -> !IMPLIED.contains(grant))
          .toList();

  static StoredAccount of(Account account) {
    boolean explicit = !withImpliedGrants(account).equals(account);
    Account listed = explicit ? account : account.editGrants(grants -> grants.removeAll(IMPLIED));
    return new StoredAccount(
        listed.name(),
        listed.login(),
        listed.grants(),
        listed.roles(),
        listed.defaultRoles(),
        explicit ? EXPLICIT : null,
        listed.grantors());
  }

  /** The nearest account that the form of release 0.2 can express. */
  static Account withImpliedGrants(Account account) {
    return account.editGrants(grants -> {
      grants.removeAll(IMPLIED);
      if (grants.containsAll(FORMER_ALL)) {
        grants.addAll(IMPLIED);
      }
      if (grants.contains(Grant.global(Privilege.SET_ANY_DEFINER))) {
        grants.add(NONEXISTENT_DEFINER);
      }
    });
  }

  Account toAccount() {
    Account listed =
        new Account(
            name, login, grants, roles, defaultRoles, grantors == null ? Set.of() : grantors);
    return version == null ? withImpliedGrants(listed) : listed;
  }
}
