package io.polarj.engine.storage;

import io.polarj.engine.buffer.FilePages;
import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.FileLog;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.CopyTarget;
import io.polarj.engine.replay.FileCopy;
import io.polarj.engine.replay.LogModeMarker;
import io.polarj.engine.replay.PageReplayer;
import io.polarj.engine.replay.Replayer;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;

/** A database whose redo and pages are files of its volume. */
record VolumeStorage(FileSystem volume) implements DatabaseStorage {
  @Override
  public long createLog(long firstLsn) {
    return firstLsn;
  }

  @Override
  public LogStore log(Checkpoint checkpoint) throws IOException {
    LogModeMarker.requireAbsent(volume);
    return new FileLog(volume, checkpoint.redoFileBytes());
  }

  @Override
  public CopyTarget beginCopy() throws IOException {
    LogModeMarker.requireAbsent(volume);
    BaseCopy.clear(volume);
    return new FileCopy(volume);
  }

  @Override
  public Replayer replayer() {
    return new PageReplayer(volume);
  }

  @Override
  public PageSource pages(boolean readOnly) {
    return new FilePages(new Tablespaces(volume, readOnly));
  }

  @Override
  public byte[] copyPages(long firstPageId, int count, long checkpointLsn) throws IOException {
    return BaseCopy.read(volume, firstPageId, count);
  }

  /** The size of the volume is the only limit. */
  @Override
  public long maxBytes() {
    return Long.MAX_VALUE;
  }
}
