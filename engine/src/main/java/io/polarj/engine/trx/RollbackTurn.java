package io.polarj.engine.trx;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of concurrent rollbacks, which cannot be refused. One at a time has the turn,
 * and with it a large batch. The others continue with small batches, or wait if a single row is too
 * long for that. Thread-safe.
 */
@NullMarked
final class RollbackTurn {
  private static final int LARGE_RECORDS = 1 << 16;
  private static final int LARGE_BYTES = 4 << 20;
  private static final int SMALL_RECORDS = 256;
  private static final int SMALL_BYTES = 128 << 10;

  private final ReentrantLock turn = new ReentrantLock(true);

  /** Gives one step of a rollback its empty batch. The caller must hold no latch. */
  <T extends @Nullable Object> T step(int longestRow, Function<UndoBatch, T> step) {
    if (longestRow > SMALL_BYTES) {
      turn.lock();
    } else if (turn.hasQueuedThreads() || !turn.tryLock()) {
      int records = Math.min(SMALL_RECORDS, SMALL_BYTES / Math.max(1, longestRow));
      return step.apply(new UndoBatch(records, SMALL_BYTES));
    }
    try {
      return step.apply(new UndoBatch(LARGE_RECORDS, LARGE_BYTES));
    } finally {
      turn.unlock();
    }
  }
}
