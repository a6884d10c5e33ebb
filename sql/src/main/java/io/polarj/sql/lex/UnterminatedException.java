package io.polarj.sql.lex;

/** A quoted token that is unterminated or has invalid digits. It starts at {@code offset}. */
public final class UnterminatedException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final int offset;

  UnterminatedException(int offset) {
    super("unterminated token", null, false, false);
    this.offset = offset;
  }

  public int offset() {
    return offset;
  }
}
