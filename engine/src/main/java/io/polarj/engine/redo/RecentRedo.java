package io.polarj.engine.redo;

import java.lang.foreign.MemorySegment;

/**
 * The newest redo of one writer, in memory: a contiguous range of the log's payload, which may
 * begin and end inside a group. A primary keeps what it has written, and a replica what the primary
 * has sent to it. Thread-safe.
 */
public final class RecentRedo {
  public static final int CAPACITY = 512 << 10;

  private static final byte[] NOTHING = {};

  private final MemorySegment ring = MemorySegment.ofArray(new byte[CAPACITY]);
  private long start; // A position.
  private long end;

  /** Adds the redo that begins at the LSN. If it follows a gap, the older redo is discarded. */
  public synchronized void add(long fromLsn, MemorySegment redo) {
    long from = position(fromLsn);
    long to = from + redo.byteSize();
    if (to <= end) {
      return; // Duplicated or overtaken.
    }
    start = Math.max(from > end ? from : start, to - CAPACITY);
    for (long at = Math.max(start, end); at < to; at += run(at, to)) {
      MemorySegment.copy(redo, at - from, ring, at % CAPACITY, run(at, to));
    }
    end = to;
  }

  /** The redo between the LSNs, or no bytes unless all of it is present. */
  public synchronized byte[] read(long fromLsn, long toLsn) {
    long from = position(fromLsn);
    long to = position(toLsn);
    if (from < start || to > end || from >= to) {
      return NOTHING;
    }
    byte[] redo = new byte[(int) (to - from)];
    for (long at = from; at < to; at += run(at, to)) {
      MemorySegment.copy(ring, at % CAPACITY, MemorySegment.ofArray(redo), at - from, run(at, to));
    }
    return redo;
  }

  public synchronized void clear() {
    start = 0;
    end = 0;
  }

  /** The length of the range up to the point at which the ring wraps. */
  private static long run(long from, long to) {
    return Math.min(to - from, CAPACITY - from % CAPACITY);
  }

  /** An LSN in a block's header stands for the start of that block's payload. */
  private static long position(long lsn) {
    long blockLsn = lsn - lsn % RedoFormat.BLOCK_BYTES;
    return RedoFormat.position(Math.max(lsn, blockLsn + RedoFormat.BLOCK_HEADER));
  }
}
