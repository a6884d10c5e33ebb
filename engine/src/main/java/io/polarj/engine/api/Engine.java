package io.polarj.engine.api;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A storage engine as the SQL layer sees it. A replica's engine refuses writes and DDL with {@code
 * EngineException.ReadOnly} and reads from snapshots at its applied LSN. Errors are {@code
 * EngineException}s. Thread-safe.
 *
 * <p>A caller that needs only one of the three parts takes that interface. Their guards are
 * abstract. The defaults here keep the implementations of earlier releases working, and {@code
 * ArchitectureTest} forbids PolarJ's own engines to inherit them.
 */
public interface Engine extends TransactionEngine, DdlEngine, EngineAdmin, AutoCloseable {
  @Override
  default <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return statement.get();
  }

  @Override
  default void blockWriters(List<ObjectName> tables, int waitSeconds) {}

  @Override
  default void blockDdl(List<ObjectName> tables, int waitSeconds) {}

  @Override
  default void awaitLatestCommit(Duration timeout, Runnable cancelCheck) {}

  @Override
  void close();
}
