package io.polarj.engine.api;

/**
 * A storage engine as the SQL layer sees it. A replica's engine refuses writes and DDL with {@code
 * EngineException.ReadOnly} and reads from snapshots at its applied LSN. Errors are {@code
 * EngineException}s. Thread-safe.
 *
 * <p>A caller that needs only one of the three parts takes that interface.
 */
public interface Engine extends TransactionEngine, DdlEngine, EngineAdmin, AutoCloseable {
  @Override
  void close();
}
