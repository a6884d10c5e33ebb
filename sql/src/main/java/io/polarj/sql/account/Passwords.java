package io.polarj.sql.account;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps passwords out of the process list and the log. */
public final class Passwords {
  private static final Pattern INTRODUCER =
      Pattern.compile(
          "(?i)\\b(IDENTIFIED\\s++(BY|WITH)|SET\\s++PASSWORD|IDENTIFIED(?=\\s*+[/#*-]))\\b");

  private Passwords() {}

  /** Cuts a statement off where a password may begin. */
  public static String redact(String sql) {
    Matcher found = INTRODUCER.matcher(sql);
    return found.find() ? sql.substring(0, found.end()) + " <secret>" : sql;
  }
}
