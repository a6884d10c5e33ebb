package io.polarj.engine.trx;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rolls back the transactions that no session waits for: the losers of a crash, and those whose
 * rollback ran out of space. They keep their row locks but hold no metadata locks, so their tables
 * can be dropped or truncated. A rollback that fails is retried after the others. Thread-safe.
 */
public final class BackgroundRollbacks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundRollbacks.class);
  private static final long IDLE_NANOS = 1_000_000_000L;
  private static final long POLL_NANOS = 5_000_000L;

  private record Rollback(long trxId, Runnable work) {}

  private final Queue<Rollback> unfinished = new ConcurrentLinkedQueue<>();
  private final BackgroundThread thread;

  BackgroundRollbacks(BackgroundThreads threads) {
    thread = threads.retrying("rollback", this::rollBackAll);
  }

  public void start() {
    thread.start();
  }

  /** The work is repeated until it returns normally. */
  void add(long trxId, Runnable work) {
    unfinished.add(new Rollback(trxId, work));
    thread.wake();
  }

  @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // The collection is concurrent.
  private long rollBackAll() {
    RuntimeException failure = null;
    for (Rollback rollback : unfinished) {
      try {
        rollback.work.run();
        unfinished.remove(rollback);
        LOG.info("rolled back transaction {} in the background", rollback.trxId);
      } catch (RuntimeException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return IDLE_NANOS;
  }

  public boolean idle() {
    return unfinished.isEmpty();
  }

  /** Waits until no rollback remains. {@code cancelCheck} can end the wait by throwing. */
  public void await(long waitMillis, Runnable cancelCheck) {
    long begin = System.nanoTime();
    while (!idle()) {
      cancelCheck.run();
      if (thread.stopping()) {
        throw stopped();
      }
      if (System.nanoTime() - begin >= TimeUnit.MILLISECONDS.toNanos(waitMillis)) {
        throw new EngineException.LockWaitTimeout(
            "transactions are being rolled back in the background");
      }
      LockSupport.parkNanos(this, POLL_NANOS);
    }
  }

  static EngineException stopped() {
    return new EngineException.StorageFailure(
        "the engine has stopped; its next start completes the rollback", null);
  }

  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
