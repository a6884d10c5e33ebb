package io.polarj.sql.lex;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Splits the XPath argument of ExtractValue and UpdateXML into its tokens. */
@NullMarked
public final class XPathTokens {
  public static final int MAX_COUNT = 500;

  private static final Pattern TOKEN =
      Pattern.compile(
          "\"[^\"]*+\"|'[^']*+'|\\$@?[\\w\\P{ASCII}]++|[a-zA-Z_\\P{ASCII}][-.\\w\\P{ASCII}]*+|\\d++|\\S");

  private XPathTokens() {}

  /** Returns at most one token more than {@link #MAX_COUNT}. */
  public static List<MatchResult> of(String path) {
    return TOKEN.matcher(path).results().limit(MAX_COUNT + 1).toList();
  }

  /** {@code $@name} is a user variable, and {@code $name} a variable of a stored program. */
  public static boolean isVariable(MatchResult token) {
    return token.group().length() > 1 && token.group().startsWith("$");
  }
}
