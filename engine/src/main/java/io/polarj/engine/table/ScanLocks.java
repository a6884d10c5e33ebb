package io.polarj.engine.table;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.PartialValue;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lock.RowLockMode;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import java.util.Arrays;

/**
 * InnoDB's rules for the lock that a scan takes on each record it visits. At REPEATABLE READ and
 * above that is a next-key lock, without the parts that cannot protect a key in the range.
 * Immutable.
 */
final class ScanLocks {
  private final KeyBounds bounds;
  private final LockMode mode;
  private final boolean gaps;
  private final boolean clustered;
  private final boolean equality;
  private final boolean unique;
  private final boolean reverse;
  private final boolean exactLow;
  private final boolean exactHigh;

  ScanLocks(
      IndexTree index,
      KeyRange range,
      KeyBounds bounds,
      boolean reverse,
      LockMode mode,
      IsolationLevel isolation) {
    this.bounds = bounds;
    this.mode = mode;
    this.gaps = isolation.locksGaps();
    this.clustered = index.def().primary();
    boolean point = range.low() != null && Arrays.deepEquals(range.low(), range.high());
    // A lookup in a prefix index reads the entries that start with a text, and one in a SPATIAL
    // index reads those within a cell. The entry after a cell can belong to a distant row.
    this.equality =
        point || endsWithOpenText(range.high()) || index.def().kind() == IndexKind.SPATIAL;
    this.exactLow = range.lowInclusive() && isUniqueKey(index.def(), range.low());
    this.exactHigh = range.highInclusive() && isUniqueKey(index.def(), range.high());
    this.unique = point && exactLow;
    this.reverse = reverse && !unique;
  }

  private static boolean isUniqueKey(IndexDef index, Object[] values) {
    return index.unique()
        && values != null
        && values.length > 0
        && values.length == index.columns().size()
        && !Arrays.asList(values).contains(null)
        && !endsWithOpenText(values);
  }

  private static boolean endsWithOpenText(Object[] values) {
    return values != null
        && values.length > 0
        && values[values.length - 1] instanceof PartialValue.StartingWith;
  }

  KeyBounds bounds() {
    return bounds;
  }

  boolean reverse() {
    return reverse;
  }

  /** Whether the range is one key of a unique index. */
  boolean unique() {
    return unique;
  }

  /** The lock for a record in the range. */
  RowLockMode inRange(byte[] key, boolean deleted) {
    // A unique secondary index can gain a live entry next to a delete-marked one.
    boolean recordOnly =
        clustered ? exactLow && !reverse && Arrays.equals(key, bounds.low()) : unique && !deleted;
    return gaps && !recordOnly ? RowLockMode.nextKey(mode) : RowLockMode.record(mode);
  }

  /** Whether no record can follow this one in the range, so that the scan needs no further lock. */
  boolean isLast(byte[] key, boolean deleted) {
    return clustered
        ? exactHigh && !reverse && Arrays.equals(KeyBounds.after(key), bounds.high())
        : unique && !deleted;
  }

  /** The lock for the first record past the range, or null for none. */
  RowLockMode pastRange() {
    if (!gaps) {
      return null;
    }
    return equality || (clustered && !reverse) ? RowLockMode.gap(mode) : RowLockMode.nextKey(mode);
  }
}
