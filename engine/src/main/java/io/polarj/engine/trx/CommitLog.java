package io.polarj.engine.trx;

import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.space.SpaceReserve;
import java.util.function.BooleanSupplier;

/** What transactions need of the redo log to end durably. Any thread. */
public interface CommitLog {
  /** All redo below it is durable. */
  long durableLsn();

  /** Returns when all redo up to the LSN is durable; throws when the log has failed. */
  default void awaitDurable(long lsn) {
    awaitDurable(lsn, () -> false);
  }

  /**
   * Also throws if {@code cancelled} becomes true while the log is out of space or a synchronous
   * standby is not responding.
   */
  void awaitDurable(long lsn, BooleanSupplier cancelled);

  /** Returns when more may be written; throws {@code NoSpace} when that takes too long. */
  void awaitRoom();

  /** Whether only what has been begun should be written. */
  boolean lacksRoom();

  /** Whether nobody should wait for room any more. */
  boolean closing();

  SpaceReserve reserve();

  BackgroundThreads threads();
}
