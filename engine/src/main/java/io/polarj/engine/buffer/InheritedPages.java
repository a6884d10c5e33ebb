package io.polarj.engine.buffer;

import java.lang.foreign.MemorySegment;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The pages that a promoted node's replica has cached. The primary's pool copies them instead of
 * reading storage. Each page can be taken only on its first load: after that the primary may have
 * changed it. Thread-safe.
 */
public final class InheritedPages implements AutoCloseable {
  private final BufferPool source;
  private final long appliedLsn;
  private final Runnable release;
  private final Set<Long> untouched = ConcurrentHashMap.newKeySet();
  private boolean closed;

  /** {@code source} must stay open until {@code release} is called. */
  public InheritedPages(BufferPool source, long appliedLsn, Runnable release) {
    this.appliedLsn = appliedLsn;
    this.source = source;
    this.release = release;
    if (source != null) {
      source.forEachCached(untouched::add);
    }
  }

  public static InheritedPages none() {
    return new InheritedPages(null, 0, () -> {});
  }

  /** Every page has all changes up to this LSN. */
  public long appliedLsn() {
    return appliedLsn;
  }

  /** A live view of the pages that the primary has not loaded yet. */
  Iterable<Long> remaining() {
    return untouched;
  }

  /** Marks the page as loaded. Returns whether {@link #copy} may be used for this load. */
  boolean take(long pageId) {
    return untouched.remove(pageId);
  }

  /** Excludes a page that has changed since the replica cached it. */
  public void discard(long pageId) {
    untouched.remove(pageId);
  }

  /** Returns false if the replica no longer has the page. */
  synchronized boolean copy(long pageId, MemorySegment target) {
    Frame frame = closed || source == null ? null : source.fixIfCached(pageId);
    if (frame == null) {
      return false;
    }
    long stamp = frame.latch.readLock();
    try {
      target.copyFrom(frame.memory);
      return frame.loadError == null;
    } finally {
      frame.latch.unlockRead(stamp);
      frame.unfix();
    }
  }

  public synchronized boolean closed() {
    return closed;
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      untouched.clear();
      release.run();
    }
  }
}
