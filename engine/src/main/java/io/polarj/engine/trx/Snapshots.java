package io.polarj.engine.trx;

import io.polarj.engine.lock.LockOwner;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;

/**
 * The registry of open snapshots. A snapshot is an LSN in a slot, and purge does not pass it. Each
 * thread prefers its own slot, so readers share neither a lock nor a cache line. Thread-safe.
 *
 * <p>A reader marks its slot as OPENING, reads the current LSN and stores it. {@link #oldest} reads
 * the current LSN first and waits for OPENING slots, so any snapshot that it misses is newer than
 * its result.
 */
public final class Snapshots {
  private static final long FREE = Long.MAX_VALUE;
  private static final long OPENING = Long.MIN_VALUE;
  private static final int BLOCK_SLOTS = 64;

  /** Array elements between two slots: at least a cache line. */
  private static final int STRIDE = 16;

  private record Block(AtomicLongArray lsns, AtomicReferenceArray<LockOwner> readers) {
    long awaitLsn(int slot) {
      long lsn = lsns.get(offset(slot));
      while (lsn == OPENING) {
        Thread.yield();
        lsn = lsns.get(offset(slot));
      }
      return lsn;
    }

    static Block empty() {
      AtomicLongArray lsns = new AtomicLongArray(BLOCK_SLOTS * STRIDE);
      for (int slot = 0; slot < BLOCK_SLOTS; slot++) {
        lsns.set(offset(slot), FREE);
      }
      return new Block(lsns, new AtomicReferenceArray<>(BLOCK_SLOTS * STRIDE));
    }
  }

  private final LongSupplier current;
  private volatile Block[] blocks = {Block.empty()};
  private volatile long expiredBelow;

  /** {@code current} supplies the LSN of a snapshot taken now. */
  public Snapshots(LongSupplier current) {
    this.current = current;
  }

  private static int offset(int slot) {
    return slot % BLOCK_SLOTS * STRIDE;
  }

  private Block block(int slot) {
    return blocks[slot / BLOCK_SLOTS];
  }

  /** Acquires a slot that holds no snapshot yet. */
  public int acquireSlot(LockOwner reader) {
    while (true) {
      Block[] known = blocks;
      int slots = known.length * BLOCK_SLOTS;
      int preferred = (int) (Thread.currentThread().threadId() % slots);
      for (int i = 0; i < slots; i++) {
        int slot = (preferred + i) % slots;
        AtomicReferenceArray<LockOwner> readers = known[slot / BLOCK_SLOTS].readers;
        if (readers.get(offset(slot)) == null
            && readers.compareAndSet(offset(slot), null, reader)) {
          return slot;
        }
      }
      grow(known);
    }
  }

  private synchronized void grow(Block[] full) {
    if (blocks == full) {
      Block[] grown = Arrays.copyOf(full, full.length + 1);
      grown[full.length] = Block.empty();
      blocks = grown;
    }
  }

  public void releaseSlot(int slot) {
    close(slot);
    block(slot).readers.setRelease(offset(slot), null);
  }

  /** Replaces the slot's snapshot with one at the current LSN. */
  public long open(int slot) {
    AtomicLongArray lsns = block(slot).lsns;
    lsns.set(offset(slot), OPENING);
    long lsn = current.getAsLong();
    lsns.setRelease(offset(slot), lsn);
    return lsn;
  }

  /** Sets the slot to a past LSN. The caller must then verify that purge has not passed it. */
  void hold(int slot, long lsn) {
    block(slot).lsns.set(offset(slot), lsn);
  }

  public void close(int slot) {
    block(slot).lsns.setRelease(offset(slot), FREE);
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

  /** No unexpired snapshot is older than this, and only {@link #hold} can add one that is. */
  public long oldest() {
    long oldest = current.getAsLong();
    for (Block block : blocks) {
      for (int slot = 0; slot < BLOCK_SLOTS; slot++) {
        long lsn = block.awaitLsn(slot);
        if (lsn < oldest && !expired(lsn)) {
          oldest = lsn;
        }
      }
    }
    return oldest;
  }

  /** The LSNs of the open snapshots, including expired ones, as a new set. */
  NavigableSet<Long> openLsns() {
    NavigableSet<Long> lsns = new TreeSet<>();
    for (Block block : blocks) {
      for (int slot = 0; slot < BLOCK_SLOTS; slot++) {
        lsns.add(block.awaitLsn(slot));
      }
    }
    lsns.remove(FREE);
    return lsns;
  }

  /** A connection whose snapshot is at the LSN, or 0 if there is none. */
  public long connectionAt(long lsn) {
    for (Block block : blocks) {
      for (int slot = 0; slot < BLOCK_SLOTS; slot++) {
        LockOwner reader = block.readers.get(offset(slot));
        if (reader != null && block.lsns.get(offset(slot)) == lsn) {
          return reader.connectionId();
        }
      }
    }
    return 0;
  }
}
