package io.polarj.sql.expr.builtin;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compiles the patterns of JSON schemas, which MySQL reads as ECMAScript with POSIX character
 * classes. Only the constructs that mean something else to java.util.regex are rewritten.
 */
final class EcmaPatterns {
  /** An escape, a bracket expression with its negation and its contents, or a metacharacter. */
  private static final Pattern TOKEN =
      Pattern.compile("\\\\.|\\[(\\^?+)((?:\\\\.|\\[:\\w+:]|[^]\\\\])*+)]|[$.]", Pattern.DOTALL);

  private static final Pattern BRACKET_TOKEN =
      Pattern.compile("\\\\.|\\[:(\\w+):]|[\\[&]", Pattern.DOTALL);

  private EcmaPatterns() {}

  static Pattern compile(String pattern) {
    return Pattern.compile(
        TOKEN.matcher(pattern).replaceAll(token -> Matcher.quoteReplacement(translate(token))));
  }

  private static String translate(MatchResult token) {
    return switch (token.group()) {
      case "$" -> "\\z";
      case "." -> "[^\\n\\r]";
      case "[]" -> "(?!)";
      case "[^]" -> "(?s:.)";
      case "\\v" -> "\\x0B";
      default ->
          token.group(2) == null
              ? token.group()
              : "[" + token.group(1) + contents(token.group(2)) + "]";
    };
  }

  private static String contents(String brackets) {
    return BRACKET_TOKEN
        .matcher(brackets)
        .replaceAll(token ->
            Matcher.quoteReplacement(
                switch (token.group()) {
                  case "[", "&" -> "\\" + token.group();
                  case "\\b" -> "\\x08";
                  case "\\v" -> "\\x0B";
                  default -> token.group(1) == null ? token.group() : posixClass(token.group(1));
                }));
  }

  private static String posixClass(String name) {
    return switch (name) {
      case "d", "s", "w" -> "\\" + name;
      case "xdigit" -> "\\p{XDigit}";
      default -> "\\p{" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1) + "}";
    };
  }
}
