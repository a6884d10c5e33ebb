package io.polarj.sql.binlog.capture;

import io.polarj.sql.account.AccountName;
import io.polarj.sql.account.CachingSha2Hash;
import io.polarj.sql.account.Credentials;
import io.polarj.sql.lex.Token;

/** Removes passwords and references to the current account from statements for the binary log. */
final class AccountClauses {
  private static final String NATIVE_PLUGIN = "mysql_native_password";

  private AccountClauses() {}

  /** Rewrites a statement about users, roles or privileges. */
  static void rewrite(StatementText text, AccountName current) {
    boolean setsPassword = text.at(0).is("SET") && text.at(1).is("PASSWORD");
    if (setsPassword) {
      boolean named = text.at(2).is("FOR");
      text.replace(0, named ? 2 : 1, named ? "ALTER USER" : "ALTER USER " + current.toSql());
    }
    for (int i = 0; i < text.size(); i++) {
      nameCurrentAccount(text, i, current);
      if (setsPassword && text.at(i).isOperator("=")) {
        text.replace(i, i + 1, " " + identified(false, text.at(i + 1)));
      } else if (text.at(i).is("IDENTIFIED")) {
        int by = text.at(i + 1).is("WITH") ? i + 3 : i + 1;
        if (text.at(by).is("BY")) {
          boolean nativePlugin =
              by > i + 1 && StatementText.string(text.at(i + 2)).equalsIgnoreCase(NATIVE_PLUGIN);
          text.replace(i, by + 1, identified(nativePlugin, text.at(by + 1)));
        }
      }
    }
  }

  /** Gives a new view or stored program, or an altered event, its definer, as MySQL does. */
  static void nameDefiner(StatementText text, AccountName current) {
    int at = text.at(1).is("OR") ? 3 : 1;
    at += text.at(at).is("ALGORITHM") ? 3 : 0;
    if (text.at(at).is("DEFINER")) {
      nameCurrentAccount(text, at + 2, current);
    } else if (text.at(0).is("CREATE") || (text.at(0).is("ALTER") && text.at(1).is("EVENT"))) {
      text.insertBefore(at, "DEFINER=" + current.toSql() + " ");
    }
  }

  private static void nameCurrentAccount(StatementText text, int at, AccountName current) {
    boolean call = text.at(at + 1).isOperator("(") && text.at(at + 2).isOperator(")");
    if (text.at(at).is("CURRENT_USER") || (call && text.at(at).is("USER"))) {
      text.replace(at, call ? at + 2 : at, current.toSql());
    }
  }

  /** MySQL 8.4 does not load the native plugin by default, so it is used only on request. */
  private static String identified(boolean nativePlugin, Token password) {
    String plain = StatementText.string(password);
    return nativePlugin
        ? "IDENTIFIED WITH '" + NATIVE_PLUGIN + "' AS '" + Credentials.of(plain).nativeHash() + "'"
        : "IDENTIFIED WITH 'caching_sha2_password' AS '"
            + (plain.isEmpty() ? "" : CachingSha2Hash.of(plain))
            + "'";
  }
}
