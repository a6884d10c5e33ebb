package io.polarj.engine.changebuffer;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.page.PageId;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * The thread that empties the change buffer. It first takes the leaves that have been loaded
 * anyway. While the buffer is nearly full or idle, it also sweeps the others in file order, so that
 * each leaf collects changes for a whole sweep and adjacent leaves share their I/O.
 */
final class LeafMerger {

  private static final int BATCH = 64;
  private static final long POLL_NANOS = 20_000_000L;

  private static final long IDLE_NANOS = 10_000_000_000L;

  private final ChangeBuffer buffer;
  private final NavigableSet<Long> loaded = new ConcurrentSkipListSet<>();

  /** Fair, so that a pause begins after the current round. */
  private final ReentrantLock round = new ReentrantLock(true);

  private final BackgroundThread thread;

  // Guarded by the lock.
  private long sweepFrom;
  private long lastChanges;
  private long lastChangeNanos = System.nanoTime();

  LeafMerger(ChangeBuffer buffer) {
    this.buffer = buffer;
    this.thread = buffer.kernel().threads().retrying("change-merger", this::step);
  }

  void start() {
    thread.start();
  }

  /** The leaf is in the buffer pool. */
  void schedule(long pageId) {
    loaded.add(pageId);
  }

  private long step() {
    Kernel kernel = buffer.kernel();
    if (kernel.redo().closing()) {
      return BackgroundThread.FINISHED;
    }
    return kernel.throttle().refusesNewWork() || !paused(this::mergeSome) ? POLL_NANOS : 0;
  }

  /** Returns whether more work may be due at once. */
  private boolean mergeSome() {
    int merged = 0;
    for (Long pageId; merged < BATCH && (pageId = loaded.pollFirst()) != null; merged++) {
      merge(pageId);
    }
    return (sweepIsDue() && sweep()) || merged == BATCH;
  }

  private boolean sweepIsDue() {
    long now = System.nanoTime();
    long changes = buffer.bufferedChanges();
    if (changes != lastChanges) {
      lastChanges = changes;
      lastChangeNanos = now;
    }
    return buffer.needsMerging() || now - lastChangeNanos > IDLE_NANOS;
  }

  /** Merges the next leaves in file order. Returns false at the end of a pass. */
  private boolean sweep() {
    Kernel kernel = buffer.kernel();
    long[] pageIds =
        LongStream.iterate(
                buffer.nextPage(sweepFrom), id -> id != PageId.NONE, id -> buffer.nextPage(id + 1))
            .limit(Math.clamp(kernel.pool().prefetchLimit(), 1, BATCH))
            .toArray();
    if (pageIds.length == 0) {
      sweepFrom = 0;
      buffer.passCompleted();
      return false;
    }
    kernel
        .pool()
        .prefetch(
            LongStream.of(pageIds)
                .filter(id -> kernel.spaces().exists(PageId.space(id)))
                .toArray());
    for (long pageId : pageIds) {
      sweepFrom = pageId + 1; // A leaf that cannot be read does not hold up the others.
      merge(pageId);
    }
    return true;
  }

  private void merge(long pageId) {
    buffer.merge(pageId);
    loaded.remove(pageId); // The merge itself has scheduled the leaf.
  }

  void mergeAll() {
    paused(() -> {
      sweepFrom = 0;
      boolean more = true;
      while (more) {
        more = sweep();
      }
      return null;
    });
  }

  <T> T paused(Supplier<T> action) {
    round.lock();
    try {
      return action.get();
    } finally {
      round.unlock();
    }
  }

  void stop() {
    thread.close();
  }
}
