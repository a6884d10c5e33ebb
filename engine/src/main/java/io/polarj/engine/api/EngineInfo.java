package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.FormatLevel;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The catalog of an {@link Engine}, and the limits on what it stores. Thread-safe. */
@NullMarked
public interface EngineInfo {
  /** Whether writes are refused. */
  boolean readOnly();

  Catalog catalog();

  /**
   * The table's unsigned AUTO_INCREMENT counter, read without a lock. Empty if the table has no
   * such column or this node generates no values.
   */
  default Optional<Long> nextAutoIncrement(TableDef table) {
    return Optional.empty();
  }

  /** Limits what may be stored, so that older nodes and standbys can still read it. */
  default FormatLevel formatLevel() {
    return FormatLevel.V0_2;
  }

  /** Throws {@code NotSupported} if the feature needs a higher level than the database has. */
  default void requireFormat(FormatLevel needed, String feature) {
    if (!formatLevel().atLeast(needed)) {
      throw new EngineException.UpgradeRequired(feature, needed);
    }
  }
}
