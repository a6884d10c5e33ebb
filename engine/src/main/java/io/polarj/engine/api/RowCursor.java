package io.polarj.engine.api;

import java.util.function.Predicate;

/** Rows of a scan in index order (or its reverse). One thread at a time. */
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

  @Override
  void close();
}
