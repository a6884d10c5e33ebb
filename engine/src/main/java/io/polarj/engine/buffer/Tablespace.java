package io.polarj.engine.buffer;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;

/** A file of pages. It grows in steps ahead of use, so that page writes change no metadata (F3). */
public final class Tablespace {
  /** Page numbers, and the ends of requests for several pages, fit into a signed int. */
  public static final int MAX_PAGES = Integer.MAX_VALUE - 255;

  /** Storage copies a request into an array, and G1 handles arrays of 512 KiB and more slowly. */
  static final int MAX_REQUEST_PAGES = 31;

  private static final long FIRST_STEP_BYTES = 64 << 10;
  private static final long STEP_BYTES = 1 << 20;
  private static final long MEDIUM_STEP_BYTES = 8 << 20;
  private static final long MAX_STEP_BYTES = 1 << 30;

  private final int id;
  private final PolarFile file;
  private final boolean claimsDisks;
  private volatile long allocatedBytes;

  /** With {@code claimsDisks}, growth takes space on the disks and not only in the volume. */
  Tablespace(int id, PolarFile file, boolean claimsDisks) throws IOException {
    this.claimsDisks = claimsDisks;
    this.id = id;
    this.file = file;
    this.allocatedBytes = file.size();
  }

  /** The position of a page in its file. */
  static long offset(long pageId) {
    return Integer.toUnsignedLong(PageId.pageNo(pageId)) * PageLayout.PAGE_BYTES;
  }

  public int id() {
    return id;
  }

  public String path() {
    return file.path();
  }

  public PolarFile file() {
    return file;
  }

  /** Whether space is allocated for this many pages. */
  public boolean hasPages(int pages) {
    return bytes(pages) <= allocatedBytes;
  }

  private static long bytes(int pages) {
    return Integer.toUnsignedLong(pages) * PageLayout.PAGE_BYTES;
  }

  /** Allocates space for this many pages if necessary. Throws {@code NoSpace}. */
  public void ensurePages(int pages) {
    if (hasPages(pages)) {
      return;
    }
    synchronized (this) {
      for (long step = stepBytes(id, allocatedBytes); !hasPages(pages); step /= 4) {
        try {
          long ahead = Math.min(bytes(MAX_PAGES), allocatedBytes + step - step % FIRST_STEP_BYTES);
          growTo(Math.max(bytes(pages), ahead));
        } catch (EngineException.NoSpace e) {
          if (step < FIRST_STEP_BYTES) {
            throw e;
          }
        }
      }
    }
  }

  /**
   * A small table doubles, so that it stays small. A large one grows by 1/64, because every mount
   * keeps all extents in memory. All writers wait while undo grows.
   */
  static long stepBytes(int id, long allocatedBytes) {
    long min =
        id < Tablespaces.FIRST_TABLE
            ? STEP_BYTES
            : Math.clamp(allocatedBytes, FIRST_STEP_BYTES, STEP_BYTES);
    long max = Math.clamp(allocatedBytes / 64, MEDIUM_STEP_BYTES, MAX_STEP_BYTES);
    return Math.clamp(allocatedBytes / 8, min, id == Tablespaces.UNDO ? STEP_BYTES : max);
  }

  /** Releases the end of the file, whose pages must be neither used nor dirty. */
  public synchronized void truncate(long bytes) throws IOException {
    allocatedBytes = bytes; // First: a truncation that fails may still take effect.
    file.truncate(bytes);
  }

  private void growTo(long target) {
    try {
      if (claimsDisks) {
        Zeros.write(file, allocatedBytes, target);
      } else {
        file.allocate(allocatedBytes, target - allocatedBytes);
      }
    } catch (PfsException e) {
      if (e.errno() == Errno.ENOSPC) {
        throw new EngineException.NoSpace(
            file.path() + " cannot grow to " + target + " bytes: " + e.reason(), e);
      }
      throw new EngineException.StorageFailure(file.path() + " cannot grow", e);
    } catch (IOException e) {
      throw new EngineException.StorageFailure(file.path() + " cannot grow", e);
    }
    allocatedBytes = target;
  }
}
