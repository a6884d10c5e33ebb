package io.polarj.pfs.volume.meta;

import io.polarj.platform.loop.Uninterruptible;
import java.util.ArrayList;
import java.util.List;

/**
 * Range locks for a file's writes in flight, by sector. A partial write reads, modifies and writes
 * its sector, and therefore excludes other writes to it. Writes of whole sectors do not exclude
 * each other. Conflicting writes run in arrival order, so none starves. Any thread may release a
 * lock.
 */
public final class SectorLocks {
  private final int sectorBytes;

  /** The active and waiting writes in arrival order. The list is short. */
  private final List<Write> writes = new ArrayList<>();

  private int waiting;

  public SectorLocks(int sectorBytes) {
    this.sectorBytes = sectorBytes;
  }

  /** A granted lock, which is held until it is closed. */
  public final class Write implements AutoCloseable {
    private final long from;
    private final long to;
    private final boolean whole;

    private Write(long offset, long bytes) {
      from = offset / sectorBytes;
      to = Math.ceilDiv(offset + bytes, (long) sectorBytes);
      whole = offset % sectorBytes == 0 && bytes % sectorBytes == 0;
    }

    private boolean excludes(Write other) {
      return from < other.to && other.from < to && !(whole && other.whole);
    }

    @Override
    public void close() {
      synchronized (SectorLocks.this) {
        writes.remove(this);
        if (waiting > 0) {
          SectorLocks.this.notifyAll();
        }
      }
    }
  }

  /** Waits uninterruptibly for the lock, preserving the interrupt flag. */
  public synchronized Write lock(long offset, long bytes) {
    Write write = new Write(offset, bytes);
    writes.add(write);
    if (!isNext(write)) {
      waiting++;
      Uninterruptible.waitWhile(() -> !isNext(write), this::wait);
      waiting--;
    }
    return write;
  }

  /** Like {@link #lock}, but returns null instead of waiting. */
  public synchronized Write tryLock(long offset, long bytes) {
    Write write = new Write(offset, bytes);
    if (!isNext(write)) {
      return null;
    }
    writes.add(write);
    return write;
  }

  /** Whether no earlier write conflicts with it. */
  private boolean isNext(Write write) {
    for (Write earlier : writes) {
      if (earlier == write) {
        return true;
      }
      if (earlier.excludes(write)) {
        return false;
      }
    }
    return true;
  }
}
