package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import org.jspecify.annotations.NullMarked;

/** A row that was read from the clustered index, and can therefore be changed. */
@NullMarked
sealed interface ClusteredRow extends Row permits VersionedRow, PartialRow {
  byte[] key();

  /** A prefix of the stored form that includes the {@link Version} header. */
  byte[] head();

  /** The row with all its long values, which may have to be read now. */
  VersionedRow whole();
}
