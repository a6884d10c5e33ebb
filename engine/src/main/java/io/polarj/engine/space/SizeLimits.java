package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.SpaceStat;
import java.io.IOException;

/**
 * The sizes at which a tablespace and a database stop growing, however much space is free. Work
 * that may use the {@link SpaceReserve}, such as a rollback, can go further.
 */
public record SizeLimits(FileSystem volume, long maxDatabaseBytes) {
  /** Leaves about 1 GiB of a tablespace to rollbacks. */
  static final int MAX_ORDINARY_PAGES = Integer.MAX_VALUE - 0xffff;

  /** Throws {@code NoSpace} unless the high-water mark may pass that page. */
  void requireAllowed(Tablespace space, int pageNo) {
    boolean ordinary = !SpaceReserve.isUsable();
    if (Integer.compareUnsigned(pageNo, ordinary ? MAX_ORDINARY_PAGES : Tablespace.MAX_PAGES)
        >= 0) {
      throw new EngineException.NoSpace(
          space.path()
              + " has reached the maximum size of 32 TiB; delete rows or partition the table",
          null);
    }
    // Undo keeps growing, so that rows can still be deleted.
    if (ordinary
        && space.id() >= Tablespaces.FIRST_TABLE
        && !space.hasPages(pageNo + 1)
        && usedBytes() >= maxDatabaseBytes) {
      throw new EngineException.NoSpace(
          "the database has reached its storage mode's maximum of "
              + (maxDatabaseBytes >> 40)
              + " TiB; drop tables, or restore a backup into a cluster with storage.mode = polarfs",
          null);
    }
  }

  private long usedBytes() {
    try {
      SpaceStat space = volume.space();
      return space.totalBytes() - space.freeBytes();
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the size of the database cannot be read", e);
    }
  }
}
