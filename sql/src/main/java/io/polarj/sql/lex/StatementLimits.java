package io.polarj.sql.lex;

import io.polarj.sql.error.SqlError;

/**
 * Limits on the size and shape of a statement. They bound the stack, heap and time spent on
 * planning.
 */
public final class StatementLimits {
  /** Levels of parentheses. */
  public static final int MAX_PARENTHESES = 1000;

  /** Levels of the syntax tree. Chains of AND, OR and UNION are balanced, so they count little. */
  public static final int MAX_TREE_HEIGHT = 4000;

  /** A thread with this much stack can run any statement within the limits. */
  public static final long STACK_BYTES = 32L << 20;

  /** Tables in one FROM clause. */
  public static final int MAX_JOINED_TABLES = 256;

  /** Levels of SELECTs within a SELECT, as in MySQL. The queries of views do not count. */
  public static final int MAX_SELECT_NESTING = 63;

  /** Named windows of one SELECT, and windows that differ in PARTITION BY or ORDER BY. */
  public static final int MAX_WINDOWS = 127;

  /** Common table expressions in scope at once. Calcite searches them all for each name. */
  public static final int MAX_COMMON_TABLES = 4096;

  /** SELECTs and set operations, after common table expressions are expanded. */
  public static final int MAX_QUERY_BLOCKS = 50_000;

  /**
   * Repeated expansions of views and common table expressions within one of them. One with more is
   * computed once for the references with the same conditions. MySQL does not merge more tables
   * into a query either.
   */
  public static final int MAX_COPIES = 61;

  /** Like {@link #MAX_COPIES}, within a table whose references cannot share their rows. */
  public static final int MAX_UNSHARED_COPIES = 2048;

  /** Characters of a numeric literal. Parsing takes quadratic time in this length. */
  public static final int MAX_NUMBER_LENGTH = 10_000;

  /** The protocol sends the number of placeholders in two bytes. */
  public static final int MAX_PLACEHOLDERS = 0xffff;

  /** Tokens, and nodes of the syntax tree: one for every 512 bytes of heap. */
  public static final long MAX_TOKENS = Runtime.getRuntime().maxMemory() / 512;

  private StatementLimits() {}

  /** Throws if a statement has more than {@link #MAX_TOKENS} tokens or nodes. */
  public static void checkSize(long count) {
    if (count > MAX_TOKENS) {
      throw SqlError.STATEMENT_TOO_LARGE.with(MAX_TOKENS, "tokens");
    }
  }
}
