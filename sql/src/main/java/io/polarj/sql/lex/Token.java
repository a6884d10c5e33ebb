package io.polarj.sql.lex;

import io.polarj.engine.schema.CharacterSet;

/**
 * A token. {@code text} is a word, operator or variable as written, or an identifier without its
 * quotes. {@code upper} is a word in upper case, and otherwise equals {@code text}. {@code value}
 * is the value of a literal. {@code start} and {@code end} are offsets in the source. {@code
 * introducer} is the character set written before a literal, or null.
 */
public record Token(
    TokenKind kind,
    String text,
    String upper,
    Object value,
    int start,
    int end,
    CharacterSet introducer) {
  public Token(TokenKind kind, String text, String upper, Object value, int start, int end) {
    this(kind, text, upper, value, start, end, null);
  }

  public Token withValue(Object newValue) {
    return new Token(kind, text, upper, newValue, start, end, introducer);
  }

  public boolean is(String word) {
    return kind == TokenKind.WORD && upper.equals(word);
  }

  /** Whether it can be an identifier: it is quoted, or is not a reserved word. */
  public boolean isName() {
    return kind == TokenKind.QUOTED_IDENTIFIER || (kind == TokenKind.WORD && !isReserved());
  }

  public boolean isReserved() {
    return kind == TokenKind.WORD && Keywords.reserved(upper);
  }

  public boolean isOperator(String operator) {
    return kind == TokenKind.OPERATOR && text.equals(operator);
  }
}
