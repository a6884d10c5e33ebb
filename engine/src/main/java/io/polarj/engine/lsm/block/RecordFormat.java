package io.polarj.engine.lsm.block;

import java.util.function.LongPredicate;

/**
 * What an LSM tree knows about the records of its index.
 *
 * @param fixedBytes how many leading bytes of a value usually have fixed meanings
 * @param lookups whether the index is searched by whole keys. Otherwise L2 gets no Bloom filters,
 *     which would be a large part of its size.
 * @param cold whether the blocks of L2 go to the cold store
 */
public record RecordFormat(HeaderCleaner headers, int fixedBytes, boolean lookups, boolean cold) {
  /** Zeroes the version headers that no snapshot needs, because they compress badly. */
  @FunctionalInterface
  public interface HeaderCleaner {
    /** Clears the header if {@code seenByAll} accepts its writer. Returns whether it is clear. */
    boolean clear(byte[] value, LongPredicate seenByAll);
  }
}
