package io.polarj.engine.api;

import java.util.function.Predicate;
import java.util.function.Supplier;

/** The rows of a scan, in index order or its reverse. Not thread-safe. */
public interface RowCursor extends AutoCloseable {
  /** The next row, or null after the last. */
  Row next();

  /**
   * Makes a locking scan skip the rows that its transaction has written since the savepoint, so
   * that an UPDATE does not meet a row again after moving it. A cursor that never sees such rows
   * needs no override.
   */
  default void skipRowsWrittenSince(Savepoint savepoint) {}

  /**
   * Allows a locking scan to skip a locked row, instead of waiting, if the row's last committed
   * version does not match. As in InnoDB, only scans of the clustered index below REPEATABLE READ
   * do so.
   */
  default void readSemiConsistently(Predicate<Row> matches) {}

  /**
   * Makes a locking scan lock the rows that it returns without the gaps before them, as InnoDB does
   * for foreign keys. Other transactions can then insert into the range.
   */
  default void lockRowsWithoutGaps() {}

  /**
   * Removes the next few megabytes of rows from this cursor. The result opens cursors over those
   * rows, with the same snapshot, any number of times and on any thread; see {@link
   * Transaction#beginParallelReads}. Returns null at the end, or if the scan cannot be divided.
   */
  default Supplier<RowCursor> splitOff() {
    return null;
  }

  /** Reports that the last row has passed the caller's filter; see {@link Table#nearest}. */
  @Internal
  default void acceptRow() {}

  /** Whether a call of {@link #next} may lock rows that a later call returns. */
  default boolean readsAhead() {
    return false;
  }

  @Override
  void close();
}
