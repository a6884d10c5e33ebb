package io.polarj.engine.lsm.lock;

import io.polarj.engine.codec.KeyBounds;
import java.lang.ref.WeakReference;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A range of keys of an LSM tree that plays the part of a B+tree's leaf for row locks: see {@link
 * LockLeaves}. Its slots number the live records of the range, in whichever source they are.
 */
public final class LockLeaf {
  /** Why the range was created. */
  enum Kind {
    /** Exactly one key. */
    POINT,
    /** Whole gaps and the records between them. */
    WINDOW,
    /** For writes that need no slots. It gets no row locks, and ends with its latch. */
    RESERVATION
  }

  public final long id;
  final Kind kind;
  final byte[] low;
  final ReentrantLock latch = new ReentrantLock();

  /** Null for the end of the index. Changed under the latch and the monitor of the leaves. */
  public byte[] high;

  /** The threads that hold the latch or wait for it. Guarded by the monitor of the leaves. */
  int users;

  volatile boolean removed;

  /** Increases whenever slots move. Guarded by the latch. */
  long version;

  /** Cursors keep the records alive. Otherwise they are read again. Guarded by the latch. */
  WeakReference<LeafRecords> records;

  /** Null if the lock table has the present slots. Guarded by the latch. */
  public UnreportedMoves unreported;

  LockLeaf(long id, Kind kind, byte[] low, byte[] high) {
    this.id = id;
    this.kind = kind;
    this.low = low;
    this.high = high;
  }

  /** The leaf is latched. */
  KeyBounds range() {
    return new KeyBounds(low, high);
  }

  /** The records if they are in memory, or null. The leaf is latched. */
  public LeafRecords knownRecords() {
    return records == null ? null : records.get();
  }
}
