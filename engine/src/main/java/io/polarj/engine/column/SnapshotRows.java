package io.polarj.engine.column;

import io.polarj.engine.api.RowCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.trx.EngineTransaction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The rows of a table as one consistent read sees them. Thread-safe. */
@NullMarked
public interface SnapshotRows {
  EngineTransaction transaction();

  long snapshot();

  /** A key a few megabytes above this one, or null if the table ends before. */
  byte @Nullable [] boundaryAbove(byte[] key);

  void scan(KeyBounds bounds, PackBuilder into);

  RowCursor cursor(KeyBounds bounds);

  /** Adds the row with that key, and returns false if there is none. */
  boolean get(byte[] key, PackBuilder into);

  /** Accounts for rows that were returned. Throws if the snapshot can no longer read the table. */
  void returned(int rows);
}
