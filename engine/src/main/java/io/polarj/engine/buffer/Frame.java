package io.polarj.engine.buffer;

import io.polarj.engine.api.PageReadTime;
import io.polarj.engine.page.PageId;
import io.polarj.platform.Invariant;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.StampedLock;

/**
 * A page-sized slot of the buffer pool. {@code fixes} is the fix count, or negative while the frame
 * is free or being reassigned. {@code latch} guards the content and may be taken only while the
 * frame is fixed.
 */
public final class Frame {
  private static final int TAKEN = -1;
  private static final int FREE = -2;
  private static final VarHandle FIXES;

  static {
    try {
      FIXES = MethodHandles.lookup().findVarHandle(Frame.class, "fixes", int.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  // These change only while the frame cannot be fixed; see FrameSlots.
  MemorySegment memory;
  MemorySegment readOnly;
  int slot;

  final StampedLock latch = new StampedLock();
  volatile long pageId = PageId.NONE;
  private volatile int fixes = TAKEN;

  /** The next frame in the page table's chain. Written under the chain's lock. */
  volatile Frame hashNext;

  /** Whether the thread that holds the latch is reading the page. */
  volatile boolean loading;

  /** On a replica, the page has its changes up to this LSN. See {@link CachedPageReplay}. */
  volatile long replayedLsn;

  /** Why the page is unusable, or null. Set under the exclusive latch. */
  volatile RuntimeException loadError;

  /**
   * The mask of sectors that may differ from the image last read or copied for a flush. Changed
   * under the exclusive latch, and by the one thread that begins a flush.
   */
  int changedSectors;

  // Guarded by the Lru's lock.
  Frame lruPrevious;
  Frame lruNext;
  boolean inLru;
  boolean cold;
  volatile boolean old;
  volatile boolean unused;
  volatile long tick;
  volatile long firstUseNanos;

  // Guarded by the FlushList's lock; the volatile fields may be read without it.
  Frame flushPrevious;
  Frame flushNext;
  volatile long oldestLsn;
  volatile boolean flushing;
  long nextOldestLsn;

  /** The changed sectors of all copies since the last one that was written. */
  int unwrittenSectors;

  public Frame(MemorySegment memory) {
    this.memory = memory;
    this.readOnly = memory.asReadOnly();
  }

  /** The page's bytes. Only mini-transactions and the replay of redo may write them. */
  public MemorySegment memory() {
    return memory;
  }

  public MemorySegment readOnlyMemory() {
    return readOnly;
  }

  /** A private copy of the latched page, outside the pool. */
  public Frame copy() {
    return new Frame(MemorySegment.ofArray(memory.toArray(ValueLayout.JAVA_LONG)));
  }

  public StampedLock latch() {
    return latch;
  }

  /** Takes the latch and returns its stamp. A wait for the page's load counts as a page read. */
  public long latch(boolean shared) {
    if (!loading) {
      return shared ? latch.readLock() : latch.writeLock();
    }
    long start = System.nanoTime();
    long stamp = shared ? latch.readLock() : latch.writeLock();
    PageReadTime.waitedSince(start);
    return stamp;
  }

  public long pageId() {
    return pageId;
  }

  boolean tryFix() {
    int count = fixes;
    while (count >= 0) {
      int seen = (int) FIXES.compareAndExchange(this, count, count + 1);
      if (seen == count) {
        return true;
      }
      count = seen;
    }
    return false;
  }

  void unfix() {
    int previous = (int) FIXES.getAndAdd(this, -1);
    Invariant.check(previous > 0, "BufferPool", "a frame was unfixed that is not fixed");
  }

  boolean isFixed() {
    return fixes > 0;
  }

  /** Takes an unfixed frame for reuse, so that it cannot be fixed. */
  boolean tryTake() {
    return fixes == 0 && FIXES.compareAndSet(this, 0, TAKEN);
  }

  /** Offers a taken frame to {@link #tryTakeFree}. */
  void markFree() {
    fixes = FREE;
  }

  boolean tryTakeFree() {
    return FIXES.compareAndSet(this, FREE, TAKEN);
  }

  /**
   * Makes the frame fixable again with this fix count, after {@link #tryTake} or for a new page.
   */
  void open(int count) {
    fixes = count;
  }

  /** Moves the page into the memory of a free frame, between {@link #tryTake} and {@link #open}. */
  void moveInto(Frame free) {
    free.memory.copyFrom(memory);
    memory = free.memory;
    readOnly = free.readOnly;
    slot = free.slot;
  }

  boolean dirty() {
    return oldestLsn != 0;
  }
}
