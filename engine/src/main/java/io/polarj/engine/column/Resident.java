package io.polarj.engine.column;

import org.jspecify.annotations.NullMarked;

/** Something that occupies blocks of the {@link ColumnCache}, whose lock guards its fields. */
@NullMarked
abstract sealed class Resident permits CachedChunk, WatchedRange {
  int[] blocks = {};

  /** The cache's clock at the last use. */
  long lastUse;
}
