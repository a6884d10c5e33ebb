package io.polarj.engine.replay;

import io.polarj.engine.redo.FileLog;
import io.polarj.engine.redo.LogStore;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;

/** A base copy into the tablespace files of a volume. Each write is durable on return. */
public record FileCopy(FileSystem volume) implements CopyTarget {
  @Override
  public void write(long firstPageId, byte[] pages) throws IOException {
    BaseCopy.write(volume, firstPageId, pages);
  }

  @Override
  public LogStore.Tail finish(long checkpointLsn, long redoFileBytes) {
    return new FileLog(volume, redoFileBytes).beginAt(checkpointLsn);
  }

  @Override
  public void close() {
    // It holds no resources.
  }
}
