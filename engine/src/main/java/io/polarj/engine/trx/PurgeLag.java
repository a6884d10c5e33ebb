package io.polarj.engine.trx;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * By how many bytes of undo the writers have outpaced purge, since it last finished all that it was
 * allowed to do in one batch. The backlog that a snapshot or the flashback window has caused
 * therefore never counts, not even after their end. Thread-safe.
 */
@NullMarked
public final class PurgeLag {
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicInteger pauses = new AtomicInteger();

  public long bytes() {
    return pauses.get() > 0 ? 0 : bytes.get();
  }

  void written(long undoBytes) {
    bytes.addAndGet(undoBytes);
  }

  void purged(long undoBytes) {
    bytes.updateAndGet(lag -> Math.max(0, lag - undoBytes));
  }

  /** Purge has finished its work, or fails. Slower writers would not help it. */
  void reset() {
    bytes.set(0);
  }

  void paused() {
    pauses.incrementAndGet();
  }

  void resumed() {
    reset();
    pauses.decrementAndGet();
  }
}
