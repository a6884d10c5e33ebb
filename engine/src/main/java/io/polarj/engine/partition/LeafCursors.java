package io.polarj.engine.partition;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Savepoint;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Opens the cursors of one scan, leaf by leaf, and gives each the scan's settings. */
abstract class LeafCursors implements RowCursor {
  private final IntFunction<RowCursor> opener;
  private Savepoint skipWrittenSince;
  private Predicate<Row> matches;
  private boolean rowsWithoutGaps;

  LeafCursors(IntFunction<RowCursor> opener) {
    this.opener = opener;
  }

  final RowCursor open(int leaf) {
    RowCursor cursor = opener.apply(leaf);
    if (skipWrittenSince != null) {
      cursor.skipRowsWrittenSince(skipWrittenSince);
    }
    if (matches != null) {
      cursor.readSemiConsistently(row -> matches.test(new PartitionRow(leaf, row)));
    }
    if (rowsWithoutGaps) {
      cursor.lockRowsWithoutGaps();
    }
    return cursor;
  }

  @Override
  public final void skipRowsWrittenSince(Savepoint savepoint) {
    skipWrittenSince = savepoint;
  }

  @Override
  public final void readSemiConsistently(Predicate<Row> condition) {
    matches = condition;
  }

  @Override
  public final void lockRowsWithoutGaps() {
    rowsWithoutGaps = true;
  }
}
