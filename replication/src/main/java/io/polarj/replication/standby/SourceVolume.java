package io.polarj.replication.standby;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.DurableRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.replication.shipping.AttachedStandby;
import io.polarj.replication.shipping.RedoHold;
import io.polarj.replication.shipping.SourceLog;
import io.polarj.replication.shipping.SourceStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads redo and pages for standbys from the source's mount. */
final class SourceVolume implements SourceStore, AutoCloseable {
  private static final int REPLY_BYTES = 2 << 20;

  private final DatabaseStorage storage;
  private final FileSystem fileSystem;
  private final SourceLog log;

  /** Each is positioned where some standby will continue; least recently used first. */
  private final List<RedoCursor> readers = new ArrayList<>();

  private volatile long retainedLsn;
  private volatile List<AttachedStandby> standbys = List.of();

  SourceVolume(DatabaseStorage storage, SourceLog log) {
    this.storage = storage;
    this.fileSystem = storage.volume();
    this.log = log;
  }

  @Override
  public boolean hasRedo(long lsn) throws IOException {
    Checkpoint checkpoint = log.checkpoint();
    return lsn >= checkpoint.lsn() || storage.log(checkpoint).retains(lsn);
  }

  @Override
  public Groups readRedo(long fromLsn, long limitLsn) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    boolean complete =
        DurableRedo.read(
            readerAt(fromLsn), limitLsn, REPLY_BYTES, group -> bytes.writeBytes(group.bytes()));
    return new Groups(bytes.toByteArray(), complete);
  }

  private RedoCursor readerAt(long lsn) throws IOException {
    Optional<RedoCursor> cached = readers.stream().filter(other -> other.lsn() == lsn).findFirst();
    RedoCursor reader = cached.isPresent() ? cached.get() : storage.log(log.checkpoint()).read(lsn);
    readers.remove(reader);
    readers.add(reader);
    // An abandoned reader would keep a removed redo file open.
    if (readers.size() > Math.max(1, standbys.size())) {
      readers.removeFirst().close();
    }
    return reader;
  }

  @Override
  public List<BaseCopy.DataFile> files() throws IOException {
    return BaseCopy.list(fileSystem);
  }

  @Override
  public byte[] readPages(long firstPageId, int count) throws IOException {
    return storage.copyPages(firstPageId, count, log.checkpoint().lsn());
  }

  @Override
  public List<RedoHold> loadHolds() throws IOException {
    return HoldFile.read(fileSystem);
  }

  @Override
  public void saveHolds(List<RedoHold> holds) throws IOException {
    HoldFile.write(fileSystem, holds);
  }

  @Override
  public void publish(long redoLsn, List<AttachedStandby> attached) {
    retainedLsn = redoLsn;
    standbys = attached;
  }

  /** Thread-safe. */
  long retainedLsn() {
    return retainedLsn;
  }

  /** Thread-safe. */
  List<AttachedStandby> standbys() {
    return standbys;
  }

  @Override
  public void close() throws IOException {
    while (!readers.isEmpty()) {
      readers.removeFirst().close();
    }
  }
}
