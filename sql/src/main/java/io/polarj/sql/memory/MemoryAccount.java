package io.polarj.sql.memory;

import io.polarj.sql.error.SqlException;
import org.jspecify.annotations.NullMarked;

/**
 * The source of an {@link Allocation}: a connection, or a statement that draws on its connection.
 */
@NullMarked
public interface MemoryAccount {
  /** Returns false, and takes nothing, if a limit forbids it. */
  boolean tryTake(long bytes);

  /**
   * Like {@link #tryTake}, within the lower limits of a buffer that would have {@code bufferBytes}.
   */
  boolean tryTakeSpillable(long bytes, long bufferBytes);

  /** The error for a request that {@link #tryTake} has refused. */
  SqlException refusal(long bytes);

  void release(long bytes);
}
