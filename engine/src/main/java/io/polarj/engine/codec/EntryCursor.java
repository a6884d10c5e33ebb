package io.polarj.engine.codec;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import java.util.function.Supplier;

/** A scan of stored index entries. For a shortened key, it returns the whole row. */
public interface EntryCursor extends RowCursor {
  /** The key of the entry whose row was returned last. */
  byte[] key();

  /**
   * The row of an earlier entry as the scan would return it now, or null if the entry is gone. A
   * locking scan locks the row again.
   */
  default Row reread(byte[] key, Row row) {
    return row;
  }

  /** Like {@link #splitOff}, but keys that share {@code groupBytes} leading bytes stay together. */
  default Supplier<EntryCursor> splitOff(int groupBytes) {
    return null;
  }
}
