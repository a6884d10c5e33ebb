package io.polarj.engine.kernel;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Flusher;
import io.polarj.engine.buffer.Frame;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.LogWriter;
import io.polarj.platform.progress.Progress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background part of recovery: loads every page that still has pending redo, one segment of the
 * log at a time. It then drops the segment, which lets the checkpoint pass it. While sessions
 * write, it pauses between segments whose pages are not yet due for flushing.
 *
 * <p>A new primary may write no page until its replicas follow it. Recovery then leaves part of the
 * pool unused, because the start itself needs frames.
 *
 * <p>A page that cannot be read holds the checkpoint, and is retried in another pass over the log.
 */
final class PageRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(PageRecovery.class);

  private static final long RECHECK_NANOS = 100_000_000L;
  private static final int BATCH_PAGES = 128;

  private final BufferPool pool;
  private final PendingRedo pending;
  private final Flusher flusher;
  private final BooleanSupplier flushIsHeld;
  private final LogWriter log;
  private final BooleanSupplier closing;
  private final BackgroundThread thread;
  private Pass pass;
  private long pausedAtLsn;

  /** One pass over the pending redo. Confined to the thread. */
  private static final class Pass {
    final Progress progress;
    final Set<Long> unreadable = new HashSet<>();
    RuntimeException failure;
    long lsn;

    /** Whether no page has changes below {@link #lsn} any more. */
    boolean complete = true;

    Pass(long redoBytes) {
      progress = Progress.logged("applying redo in the background", redoBytes);
    }
  }

  PageRecovery(
      BufferPool pool,
      PendingRedo pending,
      Flusher flusher,
      FlushBound flushBound,
      LogWriter log,
      long recoveredLsn,
      BooleanSupplier closing) {
    this.pool = pool;
    this.pending = pending;
    this.flusher = flusher;
    this.flushIsHeld = () -> flushBound.lsn() < recoveredLsn;
    this.log = log;
    this.closing = closing;
    this.pausedAtLsn = recoveredLsn;
    this.thread = log.threads().retrying("page-recovery", () -> recover(recoveredLsn));
  }

  /** Overdue pages would throttle the writers, so they do not wait. */
  void startAfter(Duration delay) {
    thread.startAfter(flusher.overdue(pending.oldestLsn()) ? Duration.ZERO : delay);
  }

  private long recover(long endLsn) {
    if (pass == null) {
      pass = new Pass(Math.max(0, endLsn - pending.oldestLsn()));
    }
    for (PendingRedo.Step step;
        !thread.stopping() && (step = pending.stepAfter(pass.lsn).orElse(null)) != null; ) {
      apply(step);
      long pause = step.pageIds().length == 0 ? 0 : pauseNanos();
      if (pause > 0) {
        return pause;
      }
    }
    return endPass();
  }

  private void apply(PendingRedo.Step step) {
    loadAll(step.pageIds());
    pass.lsn = step.endLsn();
    pass.progress.advance(step.endLsn() - step.startLsn());
    pass.complete &= Arrays.stream(step.pageIds()).noneMatch(pending::contains);
    if (pass.complete) {
      pending.dropBelow(pass.lsn);
    }
  }

  /** A pass that has met an error, or repeats one that did, runs to its end to report it. */
  private long pauseNanos() {
    if (closing.getAsBoolean() || pass.failure != null || thread.error().isPresent()) {
      return 0;
    }
    long pause = flusher.recoveryPauseNanos(pass.lsn, pausedAtLsn);
    if (pause > 0) {
      pausedAtLsn = log.newestLsn();
    }
    return pause;
  }

  private long endPass() {
    RuntimeException failure = pass.failure;
    pass = null;
    try {
      pool.loadInherited(closing);
    } catch (EngineException e) {
      LOG.warn("warming the buffer pool ended early: {}", e.toString());
    }
    if (failure != null && !closing.getAsBoolean()) {
      throw failure;
    }
    if (pending.isEmpty()) {
      pending.close();
    }
    return pending.isEmpty() || closing.getAsBoolean() ? BackgroundThread.FINISHED : RECHECK_NANOS;
  }

  /** One unreadable page does not hold up the others. */
  private void loadAll(long[] changed) {
    long[] pageIds = Arrays.stream(changed).filter(id -> !pass.unreadable.contains(id)).toArray();
    int batch = Math.min(BATCH_PAGES, pool.prefetchLimit());
    for (int i = 0; i < pageIds.length && !thread.stopping(); i++) {
      if (i % batch == 0) {
        awaitFrames();
        // The batch after this one, and at the start this one too.
        int end = Math.min(i + 2 * batch, pageIds.length);
        int start = i == 0 ? 0 : Math.min(i + batch, end);
        pool.prefetch(Arrays.stream(pageIds, start, end).filter(pending::contains).toArray());
      }
      try {
        if (pending.contains(pageIds[i])) { // Sessions recover pages too.
          load(pageIds[i]);
        }
      } catch (RuntimeException e) {
        pass.unreadable.add(pageIds[i]);
        pass.failure = e;
      }
    }
  }

  private void awaitFrames() {
    while (flushIsHeld.getAsBoolean()
        && pool.dirtyCount() > pool.frameCount() / 2
        && !thread.stopping()
        && !closing.getAsBoolean()) {
      LockSupport.parkNanos(this, RECHECK_NANOS);
    }
  }

  /** Also waits for a load that read-ahead has begun. */
  private void load(long pageId) {
    Frame frame = pool.fix(pageId);
    long stamp = frame.latch().readLock();
    try {
      pool.requireValid(frame);
    } finally {
      frame.latch().unlockRead(stamp);
      pool.unfix(frame);
    }
  }

  /** A kernel that is closing still completes the current pass. */
  void join() {
    thread.wake();
    thread.join();
  }

  void close() {
    thread.close();
  }
}
