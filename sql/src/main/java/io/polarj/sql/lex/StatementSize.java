package io.polarj.sql.lex;

import org.jspecify.annotations.NullMarked;

/** Estimates the heap that the stages of a statement need from the size of its text. */
@NullMarked
public record StatementSize(long characters, long tokens) {
  /** The tokens, the syntax tree, the relational tree and the plan exist together. */
  private static final long PLANNING_BYTES_PER_TOKEN = 224;

  private static final long TREE_BYTES_PER_TOKEN = 96;
  private static final long TREE_BYTES_PER_CHARACTER = 3;
  private static final long TREE_BYTES = 1024;
  private static final long COLUMN_BYTES = 96;

  public static StatementSize of(String sql, LexerOptions options) {
    Lexer lexer = new Lexer(sql, options);
    long tokens = 0;
    try {
      while (lexer.advance() != TokenKind.END) {
        tokens++;
      }
    } catch (UnterminatedException _) {
      tokens++; // The parser reports the error.
    }
    return new StatementSize(sql.length(), tokens);
  }

  /** The memory for parsing and planning. Throws if the statement has too many tokens. */
  public long planningBytes() {
    StatementLimits.checkSize(tokens);
    return PLANNING_BYTES_PER_TOKEN * tokens + characters;
  }

  /** The memory that a syntax tree or a plan with that many result columns retains. */
  public long treeBytes(int columns) {
    return TREE_BYTES
        + TREE_BYTES_PER_TOKEN * tokens
        + TREE_BYTES_PER_CHARACTER * characters
        + COLUMN_BYTES * columns;
  }
}
