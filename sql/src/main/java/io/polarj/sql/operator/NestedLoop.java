package io.polarj.sql.operator;

import java.util.function.Function;

/**
 * Looks up the joined rows of each left row, in the order of the left rows. With {@code outer}, a
 * left row without a match is kept, with NULLs in the right side's fields.
 */
final class NestedLoop implements RowSource {
  private final RowSource left;
  private final Function<Object[], RowSource> lookup;
  private final boolean outer;
  private RowSource right = RowSource.EMPTY;
  private Object[] unmatched;

  NestedLoop(RowSource left, Function<Object[], RowSource> lookup, boolean outer) {
    this.left = left;
    this.lookup = lookup;
    this.outer = outer;
  }

  @Override
  public Object[] next() {
    while (true) {
      Object[] row = right.next();
      if (row == null) {
        right.close();
        right = RowSource.EMPTY;
        row = unmatched;
      }
      unmatched = null;
      if (row != null) {
        return row;
      }
      Object[] leftRow = left.next();
      if (leftRow == null) {
        return null;
      }
      unmatched = outer ? leftRow : null;
      right = lookup.apply(leftRow);
    }
  }

  @Override
  public void close() {
    right.close();
    left.close();
  }
}
