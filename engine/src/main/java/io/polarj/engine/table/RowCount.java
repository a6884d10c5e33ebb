package io.polarj.engine.table;

import java.util.concurrent.atomic.LongAdder;

/**
 * A table's rows: a starting value plus the changes since. The count of a new table is exact. A
 * table that is opened with rows starts from an estimate, whose error stays in the count until
 * ANALYZE corrects it. Thread-safe.
 */
public final class RowCount {
  /** The error of a smaller estimate affects no plan. */
  private static final long SMALL_ROWS = 1000;

  private final LongAdder rows = new LongAdder();

  /** The estimate on which the count rests, or 0 if the count is exact. */
  private volatile long estimate;

  void startFrom(long estimatedRows) {
    estimate = estimatedRows;
    rows.add(estimatedRows);
  }

  void add(long change) {
    rows.add(change);
  }

  long get() {
    return Math.max(0, rows.sum());
  }

  /** Whether so many rows were deleted that the estimate's error may exceed the count. */
  boolean unreliable() {
    return estimate > SMALL_ROWS && rows.sum() < estimate / 2;
  }

  /** Replaces an estimated count with that of a new sample. An exact count is kept. */
  public synchronized void correct(long sampledRows) {
    if (estimate > 0) {
      estimate = Math.max(1, sampledRows);
      rows.add(sampledRows - rows.sum());
    }
  }
}
