package io.polarj.engine.trx;

import io.polarj.engine.lock.LockOwner;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/**
 * The snapshots that are open. A snapshot is an LSN; whoever opens one holds a slot that keeps
 * purge from going past it. Opening: the slot says OPENING, the current LSN is read, the slot gets
 * it. {@link #oldest} reads the current LSN first and waits for slots that are OPENING, so a
 * snapshot it did not see yet can only be newer than what it returns. Any thread.
 */
public final class Snapshots {
  private static final long FREE = Long.MAX_VALUE;
  private static final long OPENING = Long.MIN_VALUE;
  private static final int SPREAD = 8;

  private final LongSupplier current;
  private volatile AtomicLongArray[] blocks = {newBlock()};
  private int[] free = new int[64];
  private int freeCount;
  private LockOwner[] readers = new LockOwner[64];
  private volatile long expiredBelow;

  /** {@code current}: the LSN of a snapshot taken now. */
  public Snapshots(LongSupplier current) {
    this.current = current;
    for (int i = 0; i < 64; i++) {
      free[freeCount++] = 63 - i;
    }
  }

  private static AtomicLongArray newBlock() {
    AtomicLongArray block = new AtomicLongArray(64 * SPREAD);
    for (int i = 0; i < 64; i++) {
      block.set(i * SPREAD, FREE);
    }
    return block;
  }

  /** Takes a slot, without a snapshot in it yet. */
  public synchronized int acquireSlot(LockOwner reader) {
    if (freeCount == 0) {
      AtomicLongArray[] grown = Arrays.copyOf(blocks, blocks.length + 1);
      grown[blocks.length] = newBlock();
      free = new int[grown.length * 64];
      readers = Arrays.copyOf(readers, free.length);
      for (int i = 63; i >= 0; i--) {
        free[freeCount++] = blocks.length * 64 + i;
      }
      blocks = grown;
    }
    int slot = free[--freeCount];
    readers[slot] = reader;
    return slot;
  }

  public void releaseSlot(int slot) {
    close(slot);
    synchronized (this) {
      free[freeCount++] = slot;
      readers[slot] = null;
    }
  }

  /** Opens a snapshot at the current LSN in the slot, in place of what it held. */
  public long open(int slot) {
    AtomicLongArray block = blocks[slot >>> 6];
    int at = (slot & 63) * SPREAD;
    block.set(at, OPENING);
    long lsn = current.getAsLong();
    block.set(at, lsn);
    return lsn;
  }

  public void close(int slot) {
    blocks[slot >>> 6].set((slot & 63) * SPREAD, FREE);
  }

  /** On a replica: snapshots below the LSN can no longer read. Called by the applier. */
  void expireBelow(long lsn) {
    expiredBelow = Math.max(expiredBelow, lsn);
  }

  boolean expired(long snapshot) {
    return snapshot < expiredBelow;
  }

  /** The LSN of a snapshot opened now. */
  public long current() {
    return current.getAsLong();
  }

  /** No unexpired snapshot, open now or opened later, is older than this. */
  public long oldest() {
    long oldest = current.getAsLong();
    for (AtomicLongArray block : blocks) {
      for (int i = 0; i < 64; i++) {
        long lsn = block.get(i * SPREAD);
        while (lsn == OPENING) {
          Thread.onSpinWait();
          lsn = block.get(i * SPREAD);
        }
        if (lsn < oldest && !expired(lsn)) {
          oldest = lsn;
        }
      }
    }
    return oldest;
  }

  /** A connection whose snapshot is at the LSN, or 0 if there is none. */
  public synchronized long connectionAt(long lsn) {
    for (int slot = 0; slot < readers.length; slot++) {
      if (readers[slot] != null && blocks[slot >>> 6].get((slot & 63) * SPREAD) == lsn) {
        return readers[slot].connectionId();
      }
    }
    return 0;
  }
}
