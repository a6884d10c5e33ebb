package io.polarj.binlog.capture;

import io.polarj.sql.lex.Token;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.CachingSha2Hash;
import java.util.stream.IntStream;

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
        text.replace(i, i + 1, " " + identified(text.at(i + 1)));
      } else if (text.at(i).is("IDENTIFIED")) {
        int by = text.at(i + 1).is("WITH") ? i + 3 : i + 1;
        if (text.at(by).is("BY")) {
          text.replace(i, by + 1, identified(text.at(by + 1)));
        } else if (namesNativePlugin(text, i) && !text.at(by).is("AS")) {
          text.replace(i + 2, i + 2, "'caching_sha2_password'");
        }
      }
    }
    if (text.at(1).is("USER")) {
      orderOptions(text);
    }
  }

  /** MySQL takes REQUIRE first, then the resource limits, then the other options. */
  private static void orderOptions(StatementText text) {
    int first = -1;
    StringBuilder require = new StringBuilder();
    StringBuilder limits = new StringBuilder();
    for (int i = 3; i < text.size(); i++) {
      boolean with = text.at(i).is("WITH") && !text.at(i - 1).is("IDENTIFIED");
      if (first < 0) {
        first = with || beginsPasswordOrLockOption(text, i) ? i : -1;
      } else if (text.at(i).is("REQUIRE") && !text.at(i + 1).is("CURRENT")) {
        int last = text.isAny(i + 1, "SSL", "NONE", "X509") ? i + 1 : i;
        while (text.isAny(last + 1, "SUBJECT", "ISSUER", "CIPHER", "AND")) {
          last += text.at(last + 1).is("AND") ? 1 : 2;
        }
        require.append(text.remove(i, last)).append(' ');
      } else if (with) {
        int last = i;
        while (text.at(last + 1).upper().startsWith("MAX_")) {
          last += 2;
        }
        limits.append(text.remove(i, last)).append(' ');
      }
    }
    if (first >= 0) {
      text.insertBefore(first, require.append(limits).toString());
    }
  }

  private static boolean beginsPasswordOrLockOption(StatementText text, int at) {
    return text.isAny(at, "ACCOUNT", "PASSWORD")
        && text.isAny(at + 1, "LOCK", "UNLOCK", "EXPIRE", "HISTORY", "REUSE");
  }

  /** Such a hash cannot be converted for another plugin. */
  static boolean importsNativeHash(StatementText text) {
    return IntStream.range(0, text.size())
        .anyMatch(i -> namesNativePlugin(text, i) && text.at(i + 3).is("AS"));
  }

  private static boolean namesNativePlugin(StatementText text, int at) {
    return text.at(at).is("IDENTIFIED")
        && text.at(at + 1).is("WITH")
        && StatementText.string(text.at(at + 2)).equalsIgnoreCase(NATIVE_PLUGIN);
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

  /** MySQL 8.4 does not load the native plugin by default. In PolarJ, a password serves both. */
  private static String identified(Token password) {
    String plain = StatementText.string(password);
    return "IDENTIFIED WITH 'caching_sha2_password' AS '"
        + (plain.isEmpty() ? "" : CachingSha2Hash.of(plain))
        + "'";
  }
}
