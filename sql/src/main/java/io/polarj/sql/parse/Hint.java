package io.polarj.sql.parse;

import io.polarj.sql.lex.HintComment;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.lex.UnterminatedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * One optimizer hint as it was written: {@code NAME(@block argument, argument@block)}.
 *
 * @param name the name in upper case
 * @param block the query block that the hint names for all its arguments, or null
 * @param tokens those between the parentheses
 */
record Hint(String name, String block, List<Argument> arguments, List<Token> tokens, String text) {

  /** A word, name or number. {@code block} may be null. */
  record Argument(String name, String block) {}

  /**
   * Passes on the hints of a comment, up to its first syntax error.
   *
   * @param accept returns false if the hint is malformed
   * @return the offset of the error in {@code sql}, or -1
   */
  static int readAll(
      String sql, HintComment comment, LexerOptions options, Predicate<Hint> accept) {
    String body = sql.substring(comment.bodyStart(), comment.bodyEnd());
    List<Token> tokens;
    try {
      tokens = Lexer.tokens(body, options);
    } catch (UnterminatedException e) {
      return comment.bodyStart() + e.offset();
    }
    int first = 0;
    do {
      int last = first;
      while (tokens.get(last).kind() != TokenKind.END && !tokens.get(last).isOperator(")")) {
        last++;
      }
      Hint hint = parse(body, tokens.subList(first, last + 1));
      if (hint == null || !accept.test(hint)) {
        return comment.bodyStart() + tokens.get(first).start();
      }
      first = last + 1;
    } while (tokens.get(first).kind() != TokenKind.END);
    return -1;
  }

  private static Hint parse(String body, List<Token> tokens) {
    if (tokens.getFirst().kind() != TokenKind.WORD
        || !tokens.getLast().isOperator(")")
        || !tokens.get(1).isOperator("(")) {
      return null;
    }
    String block = null;
    List<Argument> arguments = new ArrayList<>();
    for (Token token : tokens.subList(2, tokens.size() - 1)) {
      if (token.kind() == TokenKind.USER_VARIABLE && arguments.isEmpty()) {
        block = token.text();
      } else if (token.kind() == TokenKind.USER_VARIABLE) {
        arguments.add(new Argument(arguments.removeLast().name(), token.text()));
      } else if (!token.isOperator(",")) {
        arguments.add(new Argument(token.text(), null));
      }
    }
    String text = body.substring(tokens.getFirst().start(), tokens.getLast().end());
    return new Hint(
        tokens.getFirst().upper(), block, arguments, tokens.subList(2, tokens.size() - 1), text);
  }
}
