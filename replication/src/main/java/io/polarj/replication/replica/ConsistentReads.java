package io.polarj.replication.replica;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.loop.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Blocks the threads of strict and session reads until the replica is current enough. Thread-safe.
 */
final class ConsistentReads {
  private static final long CANCEL_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Longer than the primary delays an announcement. */
  private static final Duration ANNOUNCEMENT_WAIT = Duration.ofMillis(5);

  private interface TimedWait {
    boolean await(long nanos) throws InterruptedException;
  }

  private final EventLoop loop;
  private final StrictReads strictReads;
  private final ReplicaApplier applier;
  private final LongAdder reads = new LongAdder();
  private CountDownLatch openBatch;
  private volatile Supplier<Optional<LogPosition>> localPosition = Optional::empty;
  private long sealed;

  ConsistentReads(EventLoop loop, StrictReads strictReads, ReplicaApplier applier) {
    this.loop = loop;
    this.strictReads = strictReads;
    this.applier = applier;
  }

  /** Sets the source of the commit position of a primary in this process. */
  void localPosition(Supplier<Optional<LogPosition>> source) {
    localPosition = source;
  }

  /** A replica that is behind sends a request, which makes the primary announce without delay. */
  void awaitLatest(Duration timeout, Runnable cancelCheck, Predicate<LogPosition> isApplied) {
    reads.increment();
    if (localPosition.get().filter(isApplied).isPresent()) {
      return;
    }
    CountDownLatch batch = joinBatch();
    if (!await(nanos -> batch.await(nanos, TimeUnit.NANOSECONDS), timeout, cancelCheck)) {
      throw new EngineException.ReplicaBehind("the primary's latest commit", timeout);
    }
  }

  /** Serves a strict read whose position is known, unless the replica is too far behind it. */
  boolean tryAwait(LogPosition latest, Predicate<LogPosition> isApplied) {
    boolean served =
        await(nanos -> applier.awaitApplied(latest.lsn(), nanos), ANNOUNCEMENT_WAIT, () -> {})
            && isApplied.test(latest);
    if (served) {
      reads.increment();
    }
    return served;
  }

  void awaitApplied(long lsn, Duration timeout, Runnable cancelCheck) {
    if (!await(nanos -> applier.awaitApplied(lsn, nanos), timeout, cancelCheck)) {
      throw new EngineException.ReplicaBehind("the session's commit position", timeout);
    }
  }

  long strictReads() {
    return reads.sum();
  }

  /** Fewer than {@link #strictReads} when concurrent reads have shared a request or needed none. */
  synchronized long positionRequests() {
    return sealed;
  }

  private synchronized CountDownLatch joinBatch() {

    if (openBatch == null) {
      openBatch = new CountDownLatch(1);
      loop.execute(() -> strictReads.open(this::sealBatch));
    }
    return openBatch;
  }

  private synchronized Runnable sealBatch() {
    sealed++;
    CountDownLatch batch = openBatch;
    openBatch = null;
    return batch::countDown;
  }

  private static boolean await(TimedWait wait, Duration timeout, Runnable cancelCheck) {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      for (long left = timeout.toNanos(); left > 0; left = deadline - System.nanoTime()) {
        if (wait.await(Math.min(left, CANCEL_CHECK_NANOS))) {
          return true;
        }
        cancelCheck.run();
      }
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EngineException.Interrupted();
    }
  }
}
