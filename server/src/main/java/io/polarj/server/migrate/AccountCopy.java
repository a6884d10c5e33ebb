package io.polarj.server.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates the source's accounts in PolarJ. An account never gets more rights there: one whose login
 * rules or restrictions PolarJ refuses is locked. Accounts that PolarJ already has are not changed.
 */
final class AccountCopy {
  private static final Pattern PRIVILEGES =
      Pattern.compile("GRANT (.+?)( ON (?:\\*|`|FUNCTION |PROCEDURE ).*)", Pattern.DOTALL);

  private final Client target;
  private final Findings findings;
  private final List<SourceAccount> accounts = new ArrayList<>();

  /** {@code own} has the accounts that an earlier copy has created. */
  AccountCopy(Client target, List<SourceAccount> all, List<String> own, Findings findings) {
    this.target = target;
    this.findings = findings;
    for (SourceAccount account : all) {
      if (own.contains(account.name())
          || target.refusal("SHOW GRANTS FOR " + account.name()).isPresent()) {
        accounts.add(account);
      } else {
        findings.warning(
            "account "
                + account.name()
                + " exists in PolarJ, and keeps its password and privileges"
                + missingGrants(account));
      }
    }
  }

  /** Global privileges are left to the cluster's administrator. */
  private String missingGrants(SourceAccount account) {
    List<String> present = target.column("SHOW GRANTS FOR " + account.name());
    List<String> missing =
        account.grants().stream()
            .filter(grant -> !grant.contains(" ON *.* ") && !present.contains(grant))
            .toList();
    return missing.isEmpty() ? "" : "; to add the source's, run " + String.join("; ", missing);
  }

  List<String> names() {
    return accounts.stream().map(SourceAccount::name).toList();
  }

  static void drop(Client target, List<String> names) {
    names.forEach(name -> target.execute("DROP USER IF EXISTS " + name));
  }

  void create() {
    for (SourceAccount account : accounts) {
      target
          .refusal(account.create())
          .ifPresent(reason -> {
            target.execute("CREATE USER " + account.name() + " ACCOUNT LOCK");
            findings.warning(
                "account %s is locked until you give it a password and unlock it: %s"
                    .formatted(account.name(), reason));
          });
    }
  }

  /** The objects must exist. */
  void grant() {
    for (SourceAccount account : accounts) {
      List<String> skipped = new ArrayList<>();
      account
          .grants()
          .forEach(statement ->
              target
                  .refusal(statement)
                  .ifPresent(reason -> skipped.addAll(salvage(account, statement, reason))));
      if (!skipped.isEmpty()) {
        findings.warning(
            "account " + account.name() + " does not get " + String.join(", ", skipped));
      }
    }
  }

  /** Grants the privileges of a refused statement one by one, and returns the refused ones. */
  private List<String> salvage(SourceAccount account, String statement, String reason) {
    if (statement.startsWith("REVOKE")) {
      target.execute("ALTER USER " + account.name() + " ACCOUNT LOCK");
      findings.warning(
          "account %s is locked, because PolarJ refuses its partial revoke: %s"
              .formatted(account.name(), reason));
      return List.of();
    }
    Matcher grant = PRIVILEGES.matcher(statement);
    if (!grant.matches()) {
      return List.of(statement + " (" + reason + ")");
    }
    return Stream.of(grant.group(1).split(", ?(?![^(]*\\))"))
        .filter(privilege -> target.refusal("GRANT " + privilege + grant.group(2)).isPresent())
        .toList();
  }
}
