package io.polarj.sql.catalog.system;

import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.Grant;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.account.Resource.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The two forms of privileges in the grant tables: a Y/N column each, or the members of a SET. */
final class GrantRows {
  private GrantRows() {}

  /** The resources of these levels on which, or on whose columns, the account has a privilege. */
  static Stream<Resource> resources(Account account, Level... levels) {
    return account.grants().stream()
        .flatMap(grant -> Stream.of(grant.on(), grant.on().object()))
        .filter(on -> List.of(levels).contains(on.level()))
        .distinct()
        .sorted(Comparator.comparing(Resource::toString));
  }

  static Row withFlags(Row row, Account account, Resource on) {
    flagged(on.level())
        .forEach(privilege ->
            row.and(flagColumn(privilege), account.grants().contains(new Grant(privilege, on))));
    return row;
  }

  static Stream<Grant> ofFlags(Row row, Resource on) {
    return flagged(on.level())
        .filter(privilege -> row.flag(flagColumn(privilege)))
        .map(privilege -> new Grant(privilege, on));
  }

  static Stream<Privilege> flagged(Level level) {
    return Stream.of(Privilege.values())
        .filter(privilege -> !privilege.dynamic() && privilege.appliesTo(level));
  }

  private static String flagColumn(Privilege privilege) {
    return switch (privilege) {
          case GRANT_OPTION -> "Grant";
          case SHOW_DATABASES -> "Show_db";
          case CREATE_TEMPORARY_TABLES -> "Create_tmp_table";
          case REPLICATION_SLAVE -> "Repl_slave";
          case REPLICATION_CLIENT -> "Repl_client";
          default -> privilege.name();
        }
        + "_priv";
  }

  /** The value of a SET with these members. */
  static String set(List<String> members, Predicate<Privilege> held) {
    return members.stream()
        .filter(member -> held.test(privilege(member)))
        .collect(Collectors.joining(","));
  }

  static Stream<Grant> ofSet(String value, Resource on) {
    return Stream.of(value.split(",", -1))
        .filter(member -> !member.isEmpty())
        .map(member -> new Grant(privilege(member), on));
  }

  private static Privilege privilege(String member) {
    return member.equals("Grant")
        ? Privilege.GRANT_OPTION
        : Privilege.valueOf(member.toUpperCase(Locale.ROOT).replace(' ', '_'));
  }
}
