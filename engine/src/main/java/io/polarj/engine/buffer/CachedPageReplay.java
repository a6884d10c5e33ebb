package io.polarj.engine.buffer;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.background.Workers;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies a replica's {@link PendingRedo} to its cached pages. The applier only indexes the redo,
 * and takes no latch. A page receives its changes from the first reader that needs them, or else
 * from workers, which sweep over the log a few segments behind its end. Thread-safe.
 *
 * <p>No thread waits here for a latch. If a page is in use, a reader applies the changes to a
 * private copy. The holders of an outdated page can therefore only become fewer.
 */
@NullMarked
public final class CachedPageReplay implements AutoCloseable {
  /** A longer lag lets a page take more changes at once, and a reader search more segments. */
  private static final long SWEEP_LAG_BYTES = 16 << 20;

  private static final int MIN_SLOTS = 1 << 10;
  private static final int MAX_SLOTS = 1 << 19;
  private static final int LATCH_ATTEMPTS = 100;
  private static final long LATCH_PAUSE_NANOS = 1_000_000;

  private final BufferPool pool;
  private final PendingRedo pending;
  private final Workers workers = Workers.onAllCores("replay");
  private final BackgroundThread thread;

  /** The LSN of the newest change of the pages that share a slot. */
  private final AtomicLongArray changedLsns;

  /** Every cached page has its changes up to this LSN. */
  private volatile long sweptLsn;

  public CachedPageReplay(BufferPool pool, PendingRedo pending, long startLsn) {
    this.pool = pool;
    this.pending = pending;
    sweptLsn = startLsn;
    changedLsns =
        new AtomicLongArray(
            Integer.highestOneBit(Math.clamp(8L * pool.frameCount(), MIN_SLOTS, MAX_SLOTS)));
    thread = new BackgroundThreads().retrying("page-replay", this::sweepIfDue);
    thread.start();
  }

  private int slot(long pageId) {
    return (int) ((pageId * 0x9E3779B97F4A7C15L) >>> 40) & (changedLsns.length() - 1);
  }

  /** The applier calls this before it adds the change to the pending redo. */
  public void willChange(long pageId, long lsn) {
    changedLsns.setRelease(slot(pageId), lsn);
  }

  /** The applier calls this after each step. */
  public void wakeIfDue() {
    if (isDue()) {
      thread.wake();
    }
  }

  /** A page that is read from now on must have the changes up to this LSN. */
  public long visibleLsn() {
    return pending.endLsn();
  }

  /** False only if the page has no visible change above the LSN. */
  public boolean mayHaveChanged(long pageId, long lsn) {
    return visibleLsn() > lsn && changedLsns.get(slot(pageId)) > lsn;
  }

  /**
   * Brings a fixed, unlatched frame up to a visible LSN. Returns false if it lacks changes and is
   * in use.
   */
  public boolean tryUpdate(Frame frame, long pageId, long lsn) {
    try (PendingRedo.Changes changes = missing(frame, pageId, lsn)) {
      if (changes == null) {
        return true;
      }
      long stamp = frame.latch.tryWriteLock();
      if (stamp == 0) {
        return false;
      }
      try {
        if (frame.loadError == null) {
          changes.applyTo(frame.memory);
          frame.replayedLsn = changes.endLsn();
        }
        return true;
      } catch (RuntimeException e) {
        pool.poison(frame, e);
        throw e;
      } finally {
        frame.latch.unlockWrite(stamp);
      }
    }
  }

  /** A private copy of a latched frame with all visible changes, or null if the frame has them. */
  public @Nullable Frame updatedCopy(Frame frame, long pageId) {
    try (PendingRedo.Changes changes = missing(frame, pageId, visibleLsn())) {
      if (changes == null) {
        return null;
      }
      Frame copy = frame.copy();
      changes.applyTo(copy.memory);
      return copy;
    }
  }

  /** Copies a latched frame's page, with all visible changes. */
  void copy(Frame frame, long pageId, MemorySegment target) {
    target.copyFrom(frame.memory);
    try (PendingRedo.Changes changes = missing(frame, pageId, visibleLsn())) {
      if (changes != null) {
        changes.applyTo(target);
      }
    }
  }

  /** Null if the frame has the changes up to the LSN. Otherwise they may go beyond it. */
  private PendingRedo.@Nullable Changes missing(Frame frame, long pageId, long lsn) {
    long replayedLsn = Math.max(frame.replayedLsn, sweptLsn);
    if (replayedLsn >= lsn || !mayHaveChanged(pageId, replayedLsn)) {
      return null;
    }
    PendingRedo.Changes changes = pending.above(pageId, replayedLsn);
    if (!changes.isEmpty()) {
      return changes;
    }
    frame.replayedLsn = changes.endLsn(); // Losing a race to a lower value only repeats a search.
    return null;
  }

  private boolean isDue() {
    return visibleLsn() - sweptLsn > SWEEP_LAG_BYTES;
  }

  private long sweepIfDue() {
    if (isDue()) {
      sweep(visibleLsn() - 1); // The last segment is still growing.
    }
    return Long.MAX_VALUE;
  }

  /**
   * Updates the cached pages of the segments that end at or below the LSN. Returns the LSN up to
   * which the segments may be dropped. That is lower if a reader keeps an outdated page latched.
   */
  public synchronized long sweep(long lsn) {
    List<RedoSegment> segments = pending.pinSealed(sweptLsn, lsn);
    try {
      AtomicBoolean complete = new AtomicBoolean(true);
      workers.forEach(
          segments,
          segment -> {
            if (!update(segment)) {
              complete.set(false);
            }
          });
      if (complete.get() && !segments.isEmpty()) {
        sweptLsn = segments.getLast().endLsn();
      }
      return complete.get() ? lsn : Math.min(lsn, sweptLsn);
    } finally {
      segments.forEach(RedoSegment::release);
    }
  }

  private boolean update(RedoSegment segment) {
    for (long pageId : segment.pageIds(0)) {
      for (int attempt = 1; !updateIfCached(pageId, segment.endLsn()); attempt++) {
        if (attempt == LATCH_ATTEMPTS || thread.stopping()) {
          return false;
        }
        LockSupport.parkNanos(this, LATCH_PAUSE_NANOS);
      }
    }
    return true;
  }

  private boolean updateIfCached(long pageId, long lsn) {
    Frame frame = pool.fixIfCached(pageId);
    if (frame == null) {
      return true;
    }
    try {
      return tryUpdate(frame, pageId, lsn);
    } finally {
      frame.unfix();
    }
  }

  @Override
  public void close() {
    thread.close();
    workers.close();
  }
}
