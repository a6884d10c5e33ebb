package io.polarj.engine.kernel;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.Frame;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.platform.progress.Progress;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background part of recovery: loads every page that still has pending redo, in file order. The
 * checkpoint waits for all of them, so a page that cannot be read is retried.
 */
final class PageRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(PageRecovery.class);

  private static final long RECHECK_NANOS = 100_000_000L;
  private static final int BATCH_PAGES = 128;

  private final BufferPool pool;
  private final PendingRedo pending;
  private final BooleanSupplier closing;
  private final BackgroundThread thread;

  PageRecovery(
      BufferPool pool, PendingRedo pending, BackgroundThreads threads, BooleanSupplier closing) {
    this.pool = pool;
    this.pending = pending;
    this.closing = closing;
    this.thread = threads.retrying("page-recovery", this::recover);
  }

  void start() {
    thread.start();
  }

  private long recover() {
    RuntimeException failure = loadPending();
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
    // A page that another thread is loading is still pending.
    return pending.isEmpty() || closing.getAsBoolean() ? BackgroundThread.FINISHED : RECHECK_NANOS;
  }

  /** Returns the last error, or null. One unreadable page does not hold up the others. */
  private RuntimeException loadPending() {
    RuntimeException failure = null;
    Progress progress = Progress.logged("recovering pages in the background", pendingBytes());
    for (long[] batch = batchFrom(0); batch.length > 0 && !thread.stopping(); ) {
      long[] next = batchFrom(batch[batch.length - 1] + 1);
      pool.prefetch(next);
      for (int i = 0; i < batch.length && !thread.stopping(); i++) {
        try {
          if (pending.contains(batch[i])) {
            load(batch[i]);
          }
        } catch (RuntimeException e) {
          failure = e;
        }
      }
      batch = next;
      // Sessions recover pages too.
      progress.advance(progress.totalBytes() - pendingBytes() - progress.doneBytes());
    }
    return failure;
  }

  private long pendingBytes() {
    return pending.pageCount() * PageLayout.PAGE_BYTES;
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

  private long[] batchFrom(long from) {
    return LongStream.iterate(
            pending.nextPage(from), id -> id != PageId.NONE, id -> pending.nextPage(id + 1))
        .limit(Math.min(BATCH_PAGES, pool.prefetchLimit()))
        .toArray();
  }

  /** A kernel that is closing still completes the current pass. */
  void join() {
    thread.join();
  }

  void close() {
    thread.close();
  }
}
