package io.polarj.sql.corpus;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Compares an answer with MySQL's. One difference holds throughout and needs no marker: PolarJ has
 * its own text for some errors.
 */
public final class ReferenceRules {
  /** Errors that quote the parser, an expression or the product, or whose text is shorter here. */
  private static final Pattern OWN_TEXT =
      Pattern.compile("(error (?:1064|1175|1235|1690|314[013]|357[67]|3587|359[34]) \\w+): .*");

  private ReferenceRules() {}

  public static boolean agree(List<String> expected, List<String> ofMysql) {
    return comparable(expected).equals(comparable(ofMysql));
  }

  private static List<String> comparable(List<String> answer) {
    return answer.stream().map(line -> OWN_TEXT.matcher(line).replaceFirst("$1")).toList();
  }
}
