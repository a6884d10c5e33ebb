package io.polarj.engine.kernel;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageId;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background part of recovery: loads every page that still has pending redo, in file order. The
 * checkpoint waits for all of them, so a page that cannot be read is retried.
 */
final class PageRecovery implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(PageRecovery.class);
  private static final long FIRST_RETRY_NANOS = 100_000_000L;
  private static final long LONGEST_RETRY_NANOS = 30_000_000_000L;

  private final BufferPool pool;
  private final PendingRedo pending;
  private final BooleanSupplier closing;
  private final BooleanSupplier stopped;

  /**
   * A kernel that is {@code closing} still completes the first pass, unless it is {@code stopped}.
   */
  PageRecovery(
      BufferPool pool, PendingRedo pending, BooleanSupplier closing, BooleanSupplier stopped) {
    this.pool = pool;
    this.pending = pending;
    this.closing = closing;
    this.stopped = stopped;
  }

  @Override
  public void run() {
    loadPending();
    try {
      pool.loadInherited(closing);
    } catch (EngineException e) {
      LOG.warn("warming the buffer pool ended early: {}", e.toString());
    }
    long pause = FIRST_RETRY_NANOS;
    while (!pending.isEmpty() && !closing.getAsBoolean()) {
      LockSupport.parkNanos(this, pause);
      pause = Math.min(2 * pause, LONGEST_RETRY_NANOS);
      loadPending();
    }
    if (pending.isEmpty()) {
      pending.close();
    }
  }

  private void loadPending() {
    for (long pageId = pending.nextPage(0);
        pageId != PageId.NONE && !stopped.getAsBoolean();
        pageId = pending.nextPage(pageId + 1)) {
      try {
        pool.unfix(pool.fix(pageId));
      } catch (RuntimeException e) {
        if (!stopped.getAsBoolean()) {
          LOG.error(
              "page {} cannot be recovered now; redo is kept until it is: {}",
              PageId.toString(pageId),
              e.toString());
        }
      }
    }
  }
}
