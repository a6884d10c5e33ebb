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
 * abstract. The deprecated defaults here keep the implementations of earlier releases working, and
 * {@code ArchitectureTest} forbids PolarJ's own engines to inherit them.
 */
public interface Engine extends TransactionEngine, DdlEngine, EngineAdmin, AutoCloseable {
  /** The part that changes schemas, tables and catalog objects. */
  default DdlEngine ddl() {
    return this;
  }

  /**
   * @deprecated The default takes no locks. Implement it, and call it through {@link #ddl}.
   */
  @Deprecated(since = "0.5")
  @Override
  default <T> T runDdl(DdlRequest request, Supplier<T> statement) {
    return statement.get();
  }

  /**
   * @deprecated The default blocks nothing. Implement it, and call it through {@link #ddl}.
   */
  @Deprecated(since = "0.5")
  @Override
  default void blockWriters(List<ObjectName> tables, int waitSeconds) {}

  /**
   * @deprecated The default blocks nothing. Implement it, and call it through {@link #ddl}.
   */
  @Deprecated(since = "0.5")
  @Override
  default void blockDdl(List<ObjectName> tables, int waitSeconds) {}

  /**
   * @deprecated The default does not wait. Implement it, and call it through {@link
   *     TransactionEngine}.
   */
  @Deprecated(since = "0.5")
  @Override
  default void awaitLatestCommit(Duration timeout, Runnable cancelCheck) {}

  @Override
  void close();
}
