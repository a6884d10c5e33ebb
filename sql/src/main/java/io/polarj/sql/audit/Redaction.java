package io.polarj.sql.audit;

import io.polarj.sql.lex.Keywords;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.lex.UnterminatedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Removes passwords from statements, token by token. Cutting the text at a password, as the process
 * list does, would let a client hide the rest of its statement behind one.
 */
@NullMarked
final class Redaction {
  static final int MAX_LENGTH = 64 << 10;

  private static final List<String> MARKERS =
      List.of("PASSW", "IDENTIFIED", "AUTHENTICATION_STRING", "AES_");
  private static final Set<String> BEFORE_PASSWORD = Set.of("BY", "AS", "REPLACE", "=");

  /** The literals to replace with {@code ?}. */
  enum Mask {
    /** For a valid account statement, whose other strings are names. */
    PASSWORDS,
    STRINGS,
    ALL
  }

  private Redaction() {}

  /** Whether the text may have a password, its hash or a key, even within a string or comment. */
  static boolean mentionsSecret(String text) {
    String upper = text.toUpperCase(Locale.ROOT);
    for (String marker : MARKERS) {
      if (upper.contains(marker)) {
        return true;
      }
    }
    return false;
  }

  /** Also removes comments. Stops once the result exceeds {@link #MAX_LENGTH}. */
  static String mask(String sql, LexerOptions options, Mask mask) {
    StringBuilder text = new StringBuilder();
    Lexer lexer = new Lexer(sql, options);
    String previous = "";
    int previousEnd = 0;
    while (text.length() <= MAX_LENGTH && advance(lexer)) {
      boolean hidden =
          switch (lexer.kind()) {
            case STRING, BYTES ->
                mask != Mask.PASSWORDS
                    || BEFORE_PASSWORD.contains(previous.toUpperCase(Locale.ROOT));
            case INTEGER, DECIMAL, DOUBLE -> mask == Mask.ALL;
            default -> false;
          };
      previous = hidden ? "?" : token(sql, lexer);
      text.append(text.isEmpty() || lexer.start() == previousEnd ? "" : " ").append(previous);
      previousEnd = lexer.end();
    }
    return text.toString();
  }

  /**
   * Up to two leading keywords. Any other part of a malformed statement may be a misquoted
   * password.
   */
  static List<String> leadingKeywords(String sql) {
    List<String> keywords = new ArrayList<>();
    Lexer lexer = new Lexer(sql, LexerOptions.DEFAULT);
    while (keywords.size() < 2 && advance(lexer)) {
      String word = token(sql, lexer).toUpperCase(Locale.ROOT);
      if (!Keywords.contains(word)) {
        break;
      }
      keywords.add(word);
    }
    return keywords;
  }

  private static String token(String sql, Lexer lexer) {
    return sql.substring(lexer.start(), Math.min(lexer.end(), lexer.start() + MAX_LENGTH + 1));
  }

  /** An unterminated string or comment ends the text. */
  private static boolean advance(Lexer lexer) {
    try {
      return lexer.advance() != TokenKind.END;
    } catch (UnterminatedException _) {
      return false;
    }
  }
}
