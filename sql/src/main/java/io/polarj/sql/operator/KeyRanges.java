package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import java.util.Iterator;
import java.util.List;

/** The ranges of one scan, in the order in which it reads them. */
interface KeyRanges extends AutoCloseable {
  /** The next range, or null after the last. */
  KeyRange next();

  @Override
  default void close() {}

  static KeyRanges of(List<KeyRange> ranges) {
    Iterator<KeyRange> remaining = ranges.iterator();
    return () -> remaining.hasNext() ? remaining.next() : null;
  }
}
