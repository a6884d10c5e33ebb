package io.polarj.sql.lex;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the markers of executed version comments, so that any part of a statement can be parsed
 * alone.
 */
public final class VersionComments {
  private static final Pattern OPENING = Pattern.compile("/\\*!(\\d{0,6})");
  private static final Pattern COMMENT = Pattern.compile("(?s)(?:#|--)[^\n]*|/\\*.*?\\*/");

  private VersionComments() {}

  /**
   * Turns the version comments that PolarJ skips into plain ones, which no newer server executes.
   */
  public static String disableSkipped(String gap) {
    return OPENING
        .matcher(gap)
        .replaceAll(
            opening -> Integer.parseInt("0" + opening.group(1)) > Lexer.VERSION ? "/* $1" : "$0");
  }

  /** {@code gap} is the text between two tokens. Its white space and other comments are kept. */
  public static String strip(String gap) {
    if (gap.indexOf('*') < 0) {
      return gap;
    }
    StringBuilder kept = new StringBuilder();
    Matcher opening = OPENING.matcher(gap);
    Matcher comment = COMMENT.matcher(gap);
    int at = 0;
    while (at < gap.length()) {
      if (opening.region(at, gap.length()).lookingAt()
          && Integer.parseInt("0" + opening.group(1)) <= Lexer.VERSION) {
        at = opening.end();
      } else if (gap.startsWith("*/", at)) {
        at += 2;
      } else {
        int end = comment.region(at, gap.length()).lookingAt() ? comment.end() : at + 1;
        kept.append(gap, at, end);
        at = end;
      }
    }
    return kept.isEmpty() ? " " : kept.toString();
  }
}
