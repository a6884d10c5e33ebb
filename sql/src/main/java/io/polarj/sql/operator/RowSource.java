package io.polarj.sql.operator;

import java.util.function.Supplier;

/** Rows on demand. One thread at a time. */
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
   * The next row, or null after the last. The array is the caller's to keep, and never changed
   * after.
   */
  Object[] next();

  @Override
  void close();
}
