package io.polarj.server.sql;

import io.polarj.sql.lex.Lexer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts lines of input into statements, by the conventions of MySQL's scripts: a statement ends at
 * the delimiter, {@code \g} or {@code \G}, and a DELIMITER line changes the delimiter. Quotes and
 * line comments follow the rules of {@link Lexer}. Its tokens do not fit, because a delimiter can
 * end a word, as in {@code END$$}, and a literal can continue on a line that has not been typed
 * yet.
 */
final class ScriptSplitter {
  private static final Pattern DELIMITER = Pattern.compile("(?i)\\s*delimiter\\s+(\\S+)\\s*");
  private static final String COMMENT_END = "*/";

  /**
   * A complete statement.
   *
   * @param line where it begins, from 1
   * @param vertical whether it ended with {@code \G}
   */
  record Statement(String sql, int line, boolean vertical) {}

  private final BooleanSupplier backslashEscapes;
  private final StringBuilder pending = new StringBuilder();
  private String delimiter = ";";

  /** What ends the open quote or comment; empty outside of both. */
  private String closer = "";

  private int lineNumber;

  /** The line of the pending statement's first token, or 0 while it has none. */
  private int firstLine;

  ScriptSplitter(BooleanSupplier backslashEscapes) {
    this.backslashEscapes = backslashEscapes;
  }

  /** Adds a line without its line feed, and returns the statements that it completes. */
  List<Statement> add(String line) {
    lineNumber++;
    List<Statement> complete = new ArrayList<>();
    Matcher command = DELIMITER.matcher(line);
    if (isIdle() && command.matches()) {
      delimiter = command.group(1);
      return complete;
    }
    int at = 0;
    while (at < line.length()) {
      String terminator = closer.isEmpty() ? terminatorAt(line, at) : "";
      if (terminator.isEmpty()) {
        int end = closer.isEmpty() ? skipCode(line, at) : skipEnclosed(line, at);
        pending.append(line, at, end);
        at = end;
      } else {
        complete.addAll(take(terminator.equals("\\G")));
        at += terminator.length();
      }
    }
    pending.append('\n');
    return complete;
  }

  /** Removes and returns the statement that has no terminator yet, if there is one. */
  List<Statement> finish() {
    return take(false);
  }

  boolean isIdle() {
    return firstLine == 0 && closer.isEmpty();
  }

  private List<Statement> take(boolean vertical) {
    int line = firstLine == 0 ? lineNumber : firstLine;
    List<Statement> taken =
        isIdle() ? List.of() : List.of(new Statement(pending.toString().strip(), line, vertical));
    pending.setLength(0);
    closer = "";
    firstLine = 0;
    return taken;
  }

  private String terminatorAt(String line, int at) {
    if (line.startsWith(delimiter, at)) {
      return delimiter;
    }
    return line.regionMatches(true, at, "\\g", 0, 2) ? line.substring(at, at + 2) : "";
  }

  private int skipCode(String line, int at) {
    char c = line.charAt(at);
    if (Lexer.startsLineComment(line, at)) {
      return line.length();
    }
    if (line.startsWith("/*", at) && !line.startsWith("/*!", at)) {
      closer = COMMENT_END;
      return at + 2;
    }
    if (c == '\'' || c == '"' || c == '`') {
      closer = String.valueOf(c);
    }
    if (c > ' ' && firstLine == 0) {
      firstLine = lineNumber;
    }
    return at + 1;
  }

  private int skipEnclosed(String line, int at) {
    boolean escapes = !closer.equals("`") && backslashEscapes.getAsBoolean();
    int close =
        closer.equals(COMMENT_END)
            ? line.indexOf(COMMENT_END, at)
            : Lexer.closingQuote(line, at, closer.charAt(0), escapes);
    if (close < 0) {
      return line.length();
    }
    int end = close + closer.length();
    closer = "";
    return end;
  }
}
