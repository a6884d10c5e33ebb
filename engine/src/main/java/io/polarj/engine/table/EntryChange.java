package io.polarj.engine.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The keys of the entries that a row change removes from and adds to one secondary index. */
record EntryChange(IndexTree index, List<byte[]> removed, List<byte[]> added) {
  /** {@code before} and {@code after} are the row's entries, in ascending order. */
  static EntryChange between(IndexTree index, List<byte[]> before, List<byte[]> after) {
    return new EntryChange(index, without(before, after), without(after, before));
  }

  private static List<byte[]> without(List<byte[]> keys, List<byte[]> excluded) {
    List<byte[]> rest = new ArrayList<>(keys.size());
    for (byte[] key : keys) {
      if (Collections.binarySearch(excluded, key, Arrays::compareUnsigned) < 0) {
        rest.add(key);
      }
    }
    return rest;
  }

  boolean isEmpty() {
    return removed.isEmpty() && added.isEmpty();
  }
}
