package io.polarj.sql.session;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The query attributes of the running command. Used by the connection's thread only. */
@NullMarked
public interface StatementAttributes {
  /** The first value with that name in any case, or null. */
  @Nullable String text(String name);
}
