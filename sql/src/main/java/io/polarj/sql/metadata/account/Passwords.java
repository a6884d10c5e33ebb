package io.polarj.sql.metadata.account;

import java.util.Locale;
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
    // The pattern is slow, and few statements have one of its words.
    String upper = sql.toUpperCase(Locale.ROOT);
    if (!upper.contains("IDENTIFIED") && !upper.contains("PASSWORD")) {
      return sql;
    }
    Matcher found = INTRODUCER.matcher(sql);
    return found.find() ? sql.substring(0, found.end()) + " <secret>" : sql;
  }
}
