package io.polarj.sql.parse;

import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A position that moves once through the tokens of a valid statement, with its surroundings. */
@NullMarked
final class TokenWindow {
  private final List<Token> tokens;
  private final Deque<Integer> openParentheses = new ArrayDeque<>();
  private int position = -1;

  /** The last token is END. */
  TokenWindow(List<Token> tokens) {
    this.tokens = tokens;
  }

  /** Returns false at the end of the statement. */
  boolean advance() {
    if (at(0).isOperator("(")) {
      openParentheses.push(position);
    } else if (at(0).isOperator(")")) {
      openParentheses.poll();
    }
    return ++position < tokens.size() - 1;
  }

  /** The token at this distance, or END outside the statement. */
  Token at(int distance) {
    int index = position + distance;
    return index < 0 || index >= tokens.size() ? tokens.getLast() : tokens.get(index);
  }

  /** The word at this distance in upper case. Empty for a qualified name or another token. */
  String word(int distance) {
    return at(distance).kind() != TokenKind.WORD || at(distance - 1).isOperator(".")
        ? ""
        : at(distance).upper();
  }

  boolean isAny(int distance, String... words) {
    return Set.of(words).contains(word(distance));
  }

  int depth() {
    return openParentheses.size();
  }

  /** The distance to the parenthesis around the position. Zero if there is none. */
  int opening() {
    return openParentheses.isEmpty() ? 0 : openParentheses.peek() - position;
  }

  /** The word before the parenthesis around the position, such as the name of a function. */
  String enclosingCall() {
    return openParentheses.isEmpty() ? "" : word(opening() - 1);
  }
}
