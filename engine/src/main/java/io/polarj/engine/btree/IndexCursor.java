package io.polarj.engine.btree;

import java.util.function.Supplier;

/**
 * Iterates over the records of an {@link IndexStore} in key order or its reverse. It neither hides
 * nor repeats a record that exists throughout the scan. Not thread-safe; needs no closing.
 */
public interface IndexCursor {
  /** Advances to the next record. Returns false at the end. */
  boolean next();

  /** The current record's key, which the caller may keep. */
  byte[] key();

  /** The current record's value, which the caller may keep. */
  byte[] value();

  /**
   * Skips a few MiB of records and returns a source of cursors over them, for a parallel scan.
   * Returns null at the end, and if the cursor cannot be divided.
   */
  default Supplier<IndexCursor> splitOff() {
    return splitOff(Integer.MAX_VALUE);
  }

  /**
   * Like {@link #splitOff()}, but keys that share {@code groupBytes} leading bytes stay together.
   */
  default Supplier<IndexCursor> splitOff(int groupBytes) {
    return null;
  }
}
