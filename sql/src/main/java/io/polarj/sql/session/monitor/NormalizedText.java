package io.polarj.sql.session.monitor;

import io.polarj.sql.lex.Keywords;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.TokenKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The text of a {@link StatementDigest}, built in one pass. A literal with its sign becomes {@code
 * ?}, a list of values becomes {@code (...)}, and a repeated list or inserted row appears once. A
 * statement has the same text with literals, with placeholders, and as the plan cache's key.
 */
@NullMarked
final class NormalizedText {
  private static final String VALUE = "?";
  private static final String LIST = "(...)";
  private static final int MAX_OUTER_WORDS = 2048;

  /** No operand ends with one of these, so a plus or minus after it is a sign. */
  private static final Set<String> BEFORE_OPERAND =
      Set.of(
          "SELECT",
          "WHERE",
          "HAVING",
          "ON",
          "AND",
          "OR",
          "XOR",
          "NOT",
          "BETWEEN",
          "LIKE",
          "CASE",
          "WHEN",
          "THEN",
          "ELSE",
          "INTERVAL",
          "DIV",
          "MOD");

  /** An open parenthesis. */
  private static final class Group {
    final int start;
    boolean onlyValues = true;

    Group(int start) {
      this.start = start;
    }
  }

  private final StringBuilder text = new StringBuilder();
  private final List<String> outerWords = new ArrayList<>();
  private final Deque<Group> groups = new ArrayDeque<>();
  private final boolean complete;
  private boolean expectsOperand = true;
  private boolean inInsertedRows;

  /** Where the signs begin that a value would absorb, or -1. */
  private int signsStart = -1;

  NormalizedText(String sql, LexerOptions options, int maxTokens) {
    Lexer lexer = new Lexer(sql, options);
    int previousEnd = 0;
    for (int tokens = 0; lexer.advance() != TokenKind.END && tokens < maxTokens; tokens++) {
      add(spelling(sql, lexer), lexer.kind(), lexer.start() == previousEnd);
      previousEnd = lexer.end();
    }
    complete = lexer.kind() == TokenKind.END;
    while (!text.isEmpty() && text.charAt(text.length() - 1) == ';') {
      text.setLength(text.length() - 1);
    }
  }

  String text() {
    return complete ? text.toString() : text + " ...";
  }

  boolean complete() {
    return complete;
  }

  /** The first word and those outside parentheses, in upper case. */
  List<String> outerWords() {
    return outerWords;
  }

  private static String spelling(String sql, Lexer lexer) {
    return switch (lexer.kind()) {
      case STRING, INTEGER, DECIMAL, DOUBLE, BYTES, PARAMETER -> VALUE;
      case OPERATOR -> lexer.operator();
      case QUOTED_IDENTIFIER, USER_VARIABLE, SYSTEM_VARIABLE, END ->
          sql.substring(lexer.start(), lexer.end());
      case WORD -> {
        String written = sql.substring(lexer.start(), lexer.end());
        String upper = written.toUpperCase(Locale.ROOT);
        if (upper.equals("TRUE") || upper.equals("FALSE")) {
          yield VALUE;
        }
        yield Keywords.reserved(upper) ? upper : written;
      }
    };
  }

  private void add(String token, TokenKind kind, boolean adjacent) {
    boolean value = token.equals(VALUE);
    boolean sign = expectsOperand && (token.equals("-") || token.equals("+"));
    if (value && signsStart >= 0) {
      text.setLength(signsStart);
    }
    boolean listed = value || sign || (signsStart < 0 && isListPart(token));
    if (!listed && !groups.isEmpty()) {
      groups.element().onlyValues = false;
    }
    if (!sign) {
      signsStart = -1;
    } else if (signsStart < 0) {
      signsStart = text.length();
    }
    if (kind == TokenKind.WORD && !value && (groups.isEmpty() || outerWords.isEmpty())) {
      addOuterWord(token.toUpperCase(Locale.ROOT));
    }
    if (needsSpace(token, adjacent)) {
      text.append(' ');
    }
    if (token.equals("(")) {
      groups.push(new Group(text.length()));
    } else if (value && !expectsOperand && !groups.isEmpty()) {
      groups.element().onlyValues = false;
    }
    text.append(token);
    if (token.equals(")") && !groups.isEmpty()) {
      fold(groups.pop());
    }
    expectsOperand =
        kind == TokenKind.OPERATOR
            ? !token.equals(")") && !token.equals("}")
            : BEFORE_OPERAND.contains(token);
  }

  private boolean isListPart(String token) {
    return expectsOperand ? token.equals("NULL") : token.equals(",") || token.equals(")");
  }

  private void addOuterWord(String upper) {
    if (outerWords.size() < MAX_OUTER_WORDS) {
      outerWords.add(upper);
    }
    inInsertedRows = upper.equals("VALUES") || upper.equals("VALUE");
  }

  private void fold(Group group) {
    if (group.onlyValues) {
      text.setLength(group.start);
      text.append(LIST);
    }
    if ((group.onlyValues || (inInsertedRows && groups.isEmpty())) && repeats(group.start)) {
      text.setLength(group.start - ", ".length());
    }
  }

  /** Whether the text from {@code start} on also precedes it, before a comma. */
  private boolean repeats(int start) {
    int length = text.length() - start;
    int earlier = start - ", ".length() - length;
    if (earlier < 0 || text.charAt(earlier + length) != ',') {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (text.charAt(earlier + i) != text.charAt(start + i)) {
        return false;
      }
    }
    return true;
  }

  private boolean needsSpace(String token, boolean adjacent) {
    char last = text.isEmpty() ? '(' : text.charAt(text.length() - 1);
    return last != '('
        && last != '.'
        && switch (token) {
          case ",", ")", ".", ";" -> false;
          case "(" -> !adjacent || !Character.isLetterOrDigit(last);
          default -> true;
        };
  }
}
