package io.polarj.sql.parse;

import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.value.type.TemporalKeywords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Turns {@code {name expression}}, such as {@code {fn UCASE(a)}}, into the expression in
 * parentheses, and the outer join {@code {oj ...}} into a join in parentheses. The escapes {@code
 * d}, {@code t} and {@code ts} around a string that is valid for their type are left to the
 * grammar.
 */
@NullMarked
final class OdbcEscapes {
  private OdbcEscapes() {}

  /** {@code tokens} ends with an END token. The parentheses keep the offsets of the escape. */
  static List<Token> asParentheses(List<Token> tokens, SqlModes modes) {
    if (tokens.stream().noneMatch(token -> token.isOperator("{"))) {
      return tokens;
    }
    List<Token> result = new ArrayList<>(tokens.size());
    Deque<Boolean> openIsEscape = new ArrayDeque<>();
    int next = 0;
    while (next < tokens.size()) {
      Token token = tokens.get(next++);
      boolean inEscape = Boolean.TRUE.equals(openIsEscape.peek());
      if (token.isOperator("{") && precedesExpression(tokens, next, modes)) {
        openIsEscape.push(true);
        token = operator("(", token, tokens.get(next++));
      } else if (token.isOperator("{") || token.isOperator("(")) {
        openIsEscape.push(false);
      } else if (inEscape && (token.isOperator(",") || token.isOperator(")"))) {
        token = operator("}", token, token); // The grammar reports the syntax error here.
      } else if (token.isOperator("}") || token.isOperator(")")) {
        openIsEscape.poll();
        token = inEscape ? operator(")", token, token) : token;
      }
      result.add(token);
    }
    return result;
  }

  private static boolean precedesExpression(List<Token> tokens, int position, SqlModes modes) {
    Token name = tokens.get(position);
    if (!name.isName() || tokens.get(position + 1).is("SELECT")) {
      return false;
    }
    return !(name.kind() == TokenKind.WORD
        && tokens.get(position + 1).value() instanceof String text
        && tokens.get(position + 1).kind() == TokenKind.STRING
        && tokens.get(position + 2).isOperator("}")
        && TemporalKeywords.escaped(name.text(), text, modes.has(SqlMode.ALLOW_INVALID_DATES))
            != null);
  }

  private static Token operator(String text, Token first, Token last) {
    return new Token(TokenKind.OPERATOR, text, text, null, first.start(), last.end());
  }
}
