package io.polarj.sql.lex;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds calls of functions in an expression of a table's definition. */
public final class ExpressionCalls {
  private ExpressionCalls() {}

  /** {@code functions} are in upper case. One with a reserved name needs no parentheses. */
  public static boolean any(String expression, Set<String> functions) {
    return any(expression, LexerOptions.DEFAULT, functions);
  }

  /** For any text. One that these options cannot split into tokens may have any call. */
  public static boolean any(String sql, LexerOptions options, Set<String> functions) {
    List<Token> tokens;
    try {
      tokens = Lexer.tokens(sql, options);
    } catch (UnterminatedException e) {
      return true;
    }
    return IntStream.range(0, tokens.size() - 1)
        .anyMatch(i ->
            functions.stream().anyMatch(tokens.get(i)::is)
                && (tokens.get(i).isReserved() || tokens.get(i + 1).isOperator("(")));
  }
}
