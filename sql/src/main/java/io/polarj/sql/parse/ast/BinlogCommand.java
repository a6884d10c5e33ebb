package io.polarj.sql.parse.ast;

/** A statement that reads or manages the binary log. */
public sealed interface BinlogCommand extends Statement.Command {
  /** A statement with a result set. */
  sealed interface Listing extends BinlogCommand {}

  record ShowStatus() implements Listing {}

  record ShowFiles() implements Listing {}

  /**
   * {@code file} is null for the oldest. {@code skipped} and {@code limit} count events, and are
   * null if absent.
   */
  record ShowEvents(String file, long position, Expression skipped, Expression limit)
      implements Listing {}

  record PurgeTo(String file) implements BinlogCommand {}

  /** {@code epochSeconds} is the time as a Unix timestamp. */
  record PurgeBefore(Expression epochSeconds) implements BinlogCommand {}

  record Reset() implements BinlogCommand {}
}
