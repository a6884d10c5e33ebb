package io.polarj.server.role;

import io.polarj.platform.disk.LocalSpace;
import org.jspecify.annotations.NullMarked;

/**
 * What one process may add to a file system that holds sparse disks.
 *
 * <p>INV-SHARE-2: local files alone never take the volumes' headroom. They grow freely while the
 * headroom, a quarter more and a margin stay free. That quarter is divided among the processes, so
 * that a neighbour can still sort and log. Thread-safe.
 */
@NullMarked
final class FileAccount {
  /**
   * Covers the ChunkServers' own margin, the rotated logs, and the claims that are being written.
   */
  static final long MARGIN_BYTES = 256 << 20;

  private static final int SHARED_FRACTION = 4;
  private static final int RECORDS_FRACTION = 4;

  /**
   * The division of a file system.
   *
   * @param processes how many divide this instance's share, or 0 if this process has no part in it
   */
  record Terms(long headroomBytes, int instances, int processes) {
    long keptBytes() {
      return headroomBytes + headroomBytes / SHARED_FRACTION + MARGIN_BYTES;
    }

    long shareBytes(LocalSpace.Use use) {
      long share = processes == 0 ? 0 : headroomBytes / SHARED_FRACTION / instances / processes;
      return use == LocalSpace.Use.RECORDS ? share : share - share / RECORDS_FRACTION;
    }

    /** A restarted process has a new account, so shares alone would not stop files that persist. */
    long lastBytes() {
      return headroomBytes / instances / 2;
    }
  }

  /** The net growth of this process's files since less than the kept bytes were free. */
  private long spentBytes;

  /** Counts the bytes if the answer is true. */
  synchronized boolean admit(Terms terms, long freeBytes, long bytes, LocalSpace.Use use) {
    long left = freeBytes - bytes;
    long spent = Math.clamp(terms.keptBytes() - left, 0, spentBytes + bytes);
    if (spent > terms.shareBytes(use) || left < terms.lastBytes()) {
      return false;
    }
    spentBytes = spent;
    return true;
  }

  /** The bulk data that would be admitted, less a margin of a quarter of the share. */
  synchronized long spareBytes(Terms terms, long freeBytes) {
    long share = terms.shareBytes(LocalSpace.Use.BULK);
    long allowed = share + Math.max(freeBytes - terms.keptBytes(), -spentBytes);
    return Math.min(allowed, freeBytes - terms.lastBytes()) - share / 4;
  }

  synchronized void release(long bytes) {
    spentBytes = Math.max(0, spentBytes - bytes);
  }
}
