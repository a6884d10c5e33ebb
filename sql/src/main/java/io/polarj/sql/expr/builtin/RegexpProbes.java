package io.polarj.sql.expr.builtin;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Makes every loop of a regular expression touch its text, where the work is counted and KILL is
 * checked. A pattern such as {@code (((^){999}){999}){999}} would otherwise run without reading a
 * character. The probe is an empty lookahead: it always matches, and under transparent bounds it
 * asks the text for its length.
 */
@NullMarked
final class RegexpProbes {
  private static final String PROBE = "(?=)";
  private static final Pattern TOKEN =
      Pattern.compile(
          """
          (?<assertion> [$^] | \\\\[AbBGzZ1-9] | \\\\k<\\w+> )
          | (?<quantifier> (?: [*+?] | \\{\\d+,?\\d*} ) [+?]? )
          | (?<opening> \\(\\?[a-zA-Z-]*[:)] | \\(\\?<\\w+> | \\(\\?<?[=!>] | \\( )
          | (?<closing> [|)] )
          | (?<blank> \\s | \\\\Q\\\\E )
          | \\\\Q.*?(?:\\\\E|\\z) | \\\\[pPxN]\\{[^}]*} | \\\\c. | \\\\. | \\[\\^?]? | .
          """,
          Pattern.COMMENTS | Pattern.DOTALL);

  /** What precedes a token. Nothing does at the start of an alternative, or after a quantifier. */
  private enum Atom {
    NONE,
    CHARACTER,
    ASSERTION,
    GROUP
  }

  private RegexpProbes() {}

  /**
   * An equivalent of a valid pattern. Alternatives that end by reading a character get no probe.
   */
  static String insertInto(String pattern) {
    StringBuilder probed = new StringBuilder();
    Atom atom = Atom.NONE;
    int atomStart = 0;
    boolean hasRead = false;
    int classDepth = 0;
    for (Matcher token = TOKEN.matcher(pattern); token.find(); ) {
      String text = token.group();
      if (classDepth > 0 || text.startsWith("[")) {
        classDepth += text.startsWith("[") ? 1 : text.equals("]") ? -1 : 0;
        atom = Atom.CHARACTER;
        hasRead = true;
      } else if (token.group("quantifier") != null) {
        if (atom == Atom.ASSERTION) {
          probed.insert(atomStart, "(?:").append(PROBE).append(')');
        } else if (atom == Atom.NONE) {
          probed.append(PROBE);
        }
        atom = Atom.NONE;
        hasRead &= text.startsWith("+");
      } else if (token.group("closing") != null) {
        probed.append(hasRead ? "" : PROBE);
        atom = text.equals(")") ? Atom.GROUP : Atom.NONE;
        hasRead = false;
      } else if (token.group("assertion") != null) {
        atom = Atom.ASSERTION;
        atomStart = probed.length();
        hasRead = false;
      } else {
        atom = token.group("opening") == null ? Atom.CHARACTER : Atom.NONE;
        hasRead = atom == Atom.CHARACTER && token.group("blank") == null; // (?x) skips blanks.
      }
      probed.append(text);
    }
    return probed.toString();
  }
}
