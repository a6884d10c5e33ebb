package io.polarj.sql.operator.join;

import io.polarj.sql.operator.RowSource;
import java.util.function.Function;

/** Looks up the joined rows of each left row, in the order of the left rows. */
final class NestedLoop implements RowSource {
  private final RowSource left;
  private final Function<Object[], RowSource> lookup;
  private final JoinKind kind;
  private RowSource right = RowSource.EMPTY;
  private Object[] unmatched;

  NestedLoop(RowSource left, Function<Object[], RowSource> lookup, JoinKind kind) {
    this.left = left;
    this.lookup = lookup;
    this.kind = kind;
  }

  @Override
  public Object[] next() {
    while (true) {
      Object[] row = right.next();
      if (row == null || kind == JoinKind.ANTI) {
        right.close();
        right = RowSource.EMPTY;
        row = row == null ? unmatched : null;
      }
      unmatched = null;
      if (row != null) {
        return row;
      }
      Object[] leftRow = left.next();
      if (leftRow == null) {
        return null;
      }
      unmatched = kind.keepsUnmatched() ? leftRow : null;
      right = lookup.apply(leftRow);
    }
  }

  @Override
  public void close() {
    right.close();
    left.close();
  }
}
