package io.polarj.sql.session;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.temporary.TemporaryMemory;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.metadata.variable.TableVariables;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Counts a session's temporary tables against its memory and against polarj_temporary_table_memory,
 * which all sessions of the node share. A session with small tables may exceed the shared limit, so
 * that another one cannot starve it. Used by the connection's thread only.
 */
@NullMarked
record TemporaryTableMemory(AtomicLong sharedBytes, SessionVariables variables, Allocation own)
    implements TemporaryMemory {
  /** "Small" is the limit divided by this number. */
  private static final int SMALL_DIVISOR = 64;

  @Override
  public void reserve(long bytes) {
    long limit = variables.get(TableVariables.TEMPORARY_TABLE_MEMORY);
    own.add(bytes);
    if (sharedBytes.addAndGet(bytes) > limit && own.bytes() > limit / SMALL_DIVISOR) {
      release(bytes);
      throw new EngineException.NoSpace(
          "temporary tables have reached their limit of "
              + limit
              + " bytes; drop some or raise polarj_temporary_table_memory",
          null);
    }
  }

  @Override
  public void release(long bytes) {
    own.add(-bytes);
    sharedBytes.addAndGet(-bytes);
  }
}
