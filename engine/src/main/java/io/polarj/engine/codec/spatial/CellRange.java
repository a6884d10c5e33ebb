package io.polarj.engine.codec.spatial;

import org.jspecify.annotations.NullMarked;

/** The cell keys from {@code first} to {@code last}, inclusive. */
@NullMarked
record CellRange(long first, long last) {
  static CellRange of(long key) {
    return new CellRange(key, key);
  }
}
