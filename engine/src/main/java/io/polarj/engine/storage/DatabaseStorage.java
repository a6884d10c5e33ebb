package io.polarj.engine.storage;

import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.replay.StandbyStorage;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;

/**
 * Where a database is stored. The volume always has the checkpoint, the markers, and the names and
 * sizes of the tablespaces. The redo and the pages may be elsewhere, so the engine reaches them
 * only through a {@link LogStore} and a {@link PageSource}. Thread-safe.
 */
public interface DatabaseStorage extends StandbyStorage {
  /** A database whose redo and pages are files of the volume. */
  static DatabaseStorage onVolume(FileSystem volume) {
    return new VolumeStorage(volume);
  }

  /**
   * Prepares the log for a new database, and returns the LSN at which its redo begins. That is
   * {@code firstLsn}, or a higher one after an interrupted creation.
   */
  long createLog(long firstLsn) throws IOException;

  /** Opens the pages for one kernel. */
  PageSource pages(boolean readOnly);

  /**
   * Reads and verifies pages for a copy of the running database. Each has at least the changes up
   * to a checkpoint's LSN, and unused ones are zeros. Returns no bytes if the file has been
   * removed. The pages of a tablespace whose FILE_DROP is durable are undefined.
   */
  byte[] copyPages(long firstPageId, int count, long checkpointLsn) throws IOException;

  /** The size of the volume's files at which tables stop growing. */
  long maxBytes();
}
