package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** The ranges of one scan, in the order in which it reads them. */
public interface KeyRanges extends AutoCloseable {
  /** The next range, or null after the last. */
  KeyRange next();

  @Override
  default void close() {}

  /** {@code ranges} are in index order. */
  static KeyRanges of(List<KeyRange> ranges, boolean reverse) {
    Iterator<KeyRange> remaining = (reverse ? ranges.reversed() : ranges).iterator();
    return () -> remaining.hasNext() ? remaining.next() : null;
  }

  /** The ranges of one list after another, until {@code lists} supplies null. */
  static KeyRanges concat(Supplier<List<KeyRange>> lists, boolean reverse, Runnable onClose) {
    return new KeyRanges() {
      private KeyRanges current = () -> null;

      @Override
      public KeyRange next() {
        KeyRange range = current.next();
        while (range == null) {
          List<KeyRange> list = lists.get();
          if (list == null) {
            return null;
          }
          current = KeyRanges.of(list, reverse);
          range = current.next();
        }
        return range;
      }

      @Override
      public void close() {
        onClose.run();
      }
    };
  }
}
