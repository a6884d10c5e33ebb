package io.polarj.engine.trx;

import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.space.SpaceReserve;
import java.util.function.BooleanSupplier;

/** The services of the redo log that transactions need. Thread-safe. */
public interface CommitLog {
  long durableLsn();

  /** Waits until all redo up to the LSN is durable. Throws if the log has failed. */
  default void awaitDurable(long lsn) {
    awaitDurable(lsn, () -> false);
  }

  /**
   * Also throws if {@code cancelled} becomes true while the log is out of space or a synchronous
   * standby is not responding.
   */
  void awaitDurable(long lsn, BooleanSupplier cancelled);

  /** Waits until new work may write. Throws {@code NoSpace} after a timeout. */
  void awaitSpace();

  /** Whether storage is out of space, so that only work in progress should write. */
  boolean outOfSpace();

  /** Whether the engine has failed or is closing, so that waiting for space is pointless. */
  boolean closing();

  SpaceReserve reserve();

  BackgroundThreads threads();
}
