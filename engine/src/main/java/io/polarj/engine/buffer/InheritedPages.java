package io.polarj.engine.buffer;

import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import java.lang.foreign.MemorySegment;
import java.util.function.LongPredicate;

/**
 * The pages that a promoted node's replica has cached. The primary's pool copies them instead of
 * reading storage. Each page can be taken only on its first load: after that the primary may have
 * changed it. The replica's pool shrinks as the primary's fills, so that both together need little
 * more memory than the larger one. Thread-safe.
 */
public final class InheritedPages implements AutoCloseable {
  private static final long MIN_KEPT_BYTES = 32 << 20;
  private static final int SHRINK_STEP_FRAMES = 256;

  private final BufferPool source;
  private final CachedPageReplay replay;
  private final int sourceFrames;
  private final long appliedLsn;
  private final Runnable release;
  private final PageSet taken = new PageSet();
  private volatile boolean closed;

  /** {@code source} must stay open until {@code release} is called. */
  public InheritedPages(
      BufferPool source, CachedPageReplay replay, long appliedLsn, Runnable release) {
    this.replay = replay;
    this.appliedLsn = appliedLsn;
    this.source = source;
    this.release = release;
    sourceFrames = source == null ? 0 : source.frameCount();
  }

  public static InheritedPages none() {
    return new InheritedPages(null, null, 0, () -> {});
  }

  /** The part of a replica's pool that remains for its readers while its node is the primary. */
  public static long keptBytes(long replicaPoolBytes) {
    return Math.max(replicaPoolBytes / 16, Math.min(replicaPoolBytes, MIN_KEPT_BYTES));
  }

  /** The most memory that the two pools of a promoted node take together. */
  public static double peakBytes(long primaryPoolBytes, long replicaPoolBytes) {
    return (double) Math.max(primaryPoolBytes, replicaPoolBytes) + keptBytes(replicaPoolBytes);
  }

  /** Every copy has all changes up to this LSN. */
  public long appliedLsn() {
    return appliedLsn;
  }

  private boolean available() {
    return source != null && !closed;
  }

  /**
   * Visits the pages that the primary has not loaded yet, the most recently used first, until the
   * action returns false.
   */
  void forEachRemaining(LongPredicate action) {
    if (available()) {
      source
          .lru()
          .forEachNewestFirst(frame -> {
            long pageId = frame.pageId;
            return !closed && (pageId == PageId.NONE || isTaken(pageId) || action.test(pageId));
          });
    }
  }

  private boolean isTaken(long pageId) {
    synchronized (taken) {
      return taken.contains(pageId);
    }
  }

  /** Marks the page as loaded. Returns whether {@link #copy} may be used for this load. */
  boolean take(long pageId) {
    if (!available()) {
      return false;
    }
    synchronized (taken) {
      return taken.add(pageId);
    }
  }

  /** Excludes a page that has changed since the replica cached it. */
  public void discard(long pageId) {
    take(pageId);
  }

  /** Returns false if the replica does not have the page. */
  synchronized boolean copy(long pageId, MemorySegment target) {
    Frame frame = available() ? source.fixIfCached(pageId) : null;
    if (frame == null) {
      return false;
    }
    try {
      // Waiting for the replica's read from storage would hold up all other loads.
      return !frame.loading && copyLoaded(frame, pageId, target);
    } finally {
      frame.unfix();
    }
  }

  private boolean copyLoaded(Frame frame, long pageId, MemorySegment target) {
    long stamp = frame.latch.readLock();
    try {
      if (frame.loadError != null) {
        return false;
      }
      replay.copy(frame, pageId, target);
      source.lru().makeCold(frame);
      return true;
    } finally {
      frame.latch.unlockRead(stamp);
    }
  }

  /** Shrinks the replica's pool, now that the primary's uses {@code used} of its frames. */
  void yieldMemory(int used, int frames) {
    if (!available()) {
      return;
    }
    int kept = BufferPool.framesFor(keptBytes((long) sourceFrames * PageLayout.PAGE_BYTES));
    int allowed = Math.max(kept, Math.max(frames, sourceFrames) - used);
    if (source.frameCount() - allowed >= SHRINK_STEP_FRAMES) {
      shrinkTo(allowed);
    }
  }

  /** The next step continues where a fixed page has stopped this one. */
  private synchronized void shrinkTo(int frames) {
    if (!closed && frames < source.frameCount()) {
      source.resize(frames);
    }
  }

  public boolean closed() {
    return closed;
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      release.run();
    }
  }
}
