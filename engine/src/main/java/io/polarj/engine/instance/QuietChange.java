package io.polarj.engine.instance;

import io.polarj.engine.alter.BuildProgress;
import io.polarj.engine.alter.OnlineBuild;
import io.polarj.engine.alter.SettledTables;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.table.TableData;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The terms of a rebuild that no user has asked for, and that must therefore fail no statement. It
 * waits for its lock only briefly and tries again. It commits only when its copy is valid for every
 * open snapshot, so none of them gets {@code TableChanged}.
 *
 * @param oldestSnapshot on any node, or of the flashback window
 */
record QuietChange(LongSupplier oldestSnapshot, History history, BooleanSupplier cancelled) {
  /** See {@link SettledTables#coverWindow}. */
  interface History {
    void cover(OnlineBuild build, TableData source, BuildProgress progress);
  }

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  void checkNotCancelled() {
    if (cancelled.getAsBoolean()) {
      throw new EngineException.Interrupted();
    }
  }

  /** Returns whether the snapshots below the LSN have closed within the time. */
  boolean awaitSnapshots(long lsn, Duration limit) {
    return await(() -> oldestSnapshot.getAsLong() >= lsn, limit);
  }

  void pause(Duration time) {
    await(() -> false, time);
  }

  private boolean await(BooleanSupplier condition, Duration limit) {
    long begin = System.nanoTime();
    while (!condition.getAsBoolean()) {
      checkNotCancelled();
      if (System.nanoTime() - begin >= limit.toNanos()) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }
}
