package io.polarj.sql.parse.ast;

import io.polarj.sql.metadata.account.AccountName;

/** An account as written. {@code name} is null for CURRENT_USER. */
public record AccountReference(AccountName name) {
  public static final AccountReference CURRENT_USER = new AccountReference(null);

  public AccountName resolve(AccountName current) {
    return name == null ? current : name;
  }
}
