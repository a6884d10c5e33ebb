package io.polarj.sql.metadata.account;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps passwords out of the process list and the log. */
public final class Passwords {
  private static final Pattern INTRODUCER =
      Pattern.compile(
          "(?i)\\b(IDENTIFIED\\s++(BY|WITH)|SET\\s++PASSWORD|(SOURCE|MASTER)_PASSWORD|IDENTIFIED(?=\\s*+[/#*-]))\\b");

  private Passwords() {}

  /** Cuts a statement off where a password may begin. */
  public static String redact(String sql) {
    return redact(sql, Integer.MAX_VALUE);
  }

  /** Copies at most {@code maxLength} characters. A statement without a password is not copied. */
  public static String redact(String sql, int maxLength) {
    if (!mentionsPassword(sql)) {
      return sql;
    }
    Matcher found = INTRODUCER.matcher(sql);
    return found.find() ? sql.substring(0, Math.min(found.end(), maxLength)) + " <secret>" : sql;
  }

  /** The pattern is slow, and few statements have one of its words. */
  private static boolean mentionsPassword(String sql) {
    for (int i = 0; i < sql.length(); i++) {
      String word =
          switch (sql.charAt(i)) {
            case 'I', 'i' -> "IDENTIFIED";
            case 'P', 'p' -> "PASSWORD";
            default -> null;
          };
      if (word != null && sql.regionMatches(true, i, word, 0, word.length())) {
        return true;
      }
    }
    return false;
  }
}
