package io.polarj.sql.metadata.account;

import io.polarj.sql.lex.Identifiers;
import java.util.Locale;

/** The name of a user or role. The user part is case-sensitive; the host pattern is not. */
public record AccountName(String user, String host) implements Comparable<AccountName> {
  public AccountName {
    host = host.isEmpty() ? "%" : host.toLowerCase(Locale.ROOT);
  }

  /** The form used in SQL that the server prints. */
  public String toSql() {
    return Identifiers.quote(user) + "@" + Identifiers.quote(host);
  }

  /** A key for an index. It is not a prefix of any other account's key. */
  public String key() {
    return toSql() + ' ';
  }

  /** The form used in error messages and information_schema. */
  public String quoted() {
    return "'" + user + "'@'" + host + "'";
  }

  @Override
  public int compareTo(AccountName other) {
    return toSql().compareTo(other.toSql());
  }

  @Override
  public String toString() {
    return user + "@" + host;
  }
}
