package io.polarj.sql.audit;

import io.polarj.sql.lex.Keywords;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.TokenKind;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes calls of stored functions in a statement's tokens. It needs no catalog, so it also
 * finds calls that are misspelled, denied or never reached. Any unknown name counts. Single use.
 */
@NullMarked
final class StoredCalls {
  /** Unreserved words that precede a parenthesis and are not in the function library. */
  private static final Set<String> SYNTAX =
      Set.of(
          "AGAINST",
          "ANY",
          "CAST",
          "COLUMNS",
          "DATETIME",
          "DO",
          "ENUM",
          "POSITION",
          "SOME",
          "THAN",
          "VALUE");

  private static final Set<String> BEFORE_QUERY = Set.of("SELECT", "VALUES");
  private static final Set<String> BEFORE_EXPRESSIONS =
      Set.of("SELECT", "VALUES", "VALUE", "UPDATE", "DELETE", "SET", "DO", "WHERE", "ORDER");

  private final String sql;
  private boolean definition;
  private boolean inExpressions;
  private boolean afterDot;
  private boolean afterUnknownName;

  StoredCalls(String sql) {
    this.sql = sql;
  }

  /** Returns whether the lexer's current token opens the arguments of a stored function. */
  boolean add(Lexer lexer) {
    boolean opens = afterUnknownName && lexer.operator().equals("(");
    String word =
        lexer.kind() == TokenKind.WORD
            ? sql.substring(lexer.start(), lexer.end()).toUpperCase(Locale.ROOT)
            : "";
    afterUnknownName =
        inExpressions
            && (lexer.kind() == TokenKind.QUOTED_IDENTIFIER
                || (!word.isEmpty() && (afterDot || !isBuiltIn(word))));
    afterDot = lexer.operator().equals(".");
    definition |= !inExpressions && (word.equals("CREATE") || word.equals("ALTER"));
    inExpressions |= (definition ? BEFORE_QUERY : BEFORE_EXPRESSIONS).contains(word);
    return opens;
  }

  /** False within a statement's head, where a parenthesis after a name opens a list of columns. */
  boolean inExpressions() {
    return inExpressions;
  }

  private static boolean isBuiltIn(String word) {
    return Keywords.reserved(word)
        || SYNTAX.contains(word)
        || BuiltInNames.FUNCTIONS.contains(word);
  }
}
