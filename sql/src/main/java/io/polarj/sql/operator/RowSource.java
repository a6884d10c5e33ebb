package io.polarj.sql.operator;

import java.util.function.Supplier;

/** A pull-based stream of rows. Not thread-safe. */
public interface RowSource extends AutoCloseable {
  RowSource EMPTY =
      new RowSource() {
        @Override
        public Object[] next() {
          return null;
        }

        @Override
        public void close() {}
      };

  /** A source that has nothing to close. */
  static RowSource of(Supplier<Object[]> rows) {
    return new RowSource() {
      @Override
      public Object[] next() {
        return rows.get();
      }

      @Override
      public void close() {}
    };
  }

  /**
   * Returns the next row, or null at the end. The caller may keep the array, which the source does
   * not modify afterwards.
   */
  Object[] next();

  @Override
  void close();
}
