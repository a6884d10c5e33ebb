package io.polarj.sql.context;

import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.Variables;
import java.time.Instant;
import java.time.ZoneId;

/**
 * The read-only part of a session that expressions need. It is all that the workers of a parallel
 * scan see, and they may call it concurrently while the statement runs.
 */
public interface EvalSettings {
  /** The value in effect for this session. Cheap enough to read for each row. */
  <T> T variable(SystemVariable<T> variable);

  /** NOW(): fixed for the statement. */
  Instant statementTime();

  /**
   * Throws QUERY_INTERRUPTED after a KILL of the statement. Long loops call it periodically. It may
   * wait for a time slice, so the caller must hold no latch or mutex.
   */
  void checkInterrupted();

  /** Like {@link #checkInterrupted}, before a single step that computes for milliseconds. */
  default void beforeLongStep() {
    checkInterrupted();
  }

  default ZoneId timeZone() {
    return variable(Variables.TIME_ZONE).zone();
  }

  /** Whether STRICT_TRANS_TABLES or STRICT_ALL_TABLES is on. */
  default boolean strictMode() {
    return variable(Variables.SQL_MODE).strict();
  }

  default boolean sqlMode(SqlMode flag) {
    return variable(Variables.SQL_MODE).has(flag);
  }

  /** Where values are counted that exist only during one call. */
  default ConnectionMemory memory() {
    return ConnectionMemory.unlimited();
  }
}
