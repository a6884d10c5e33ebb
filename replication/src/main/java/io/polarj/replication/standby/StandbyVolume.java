package io.polarj.replication.standby;

import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.CopyTarget;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.replay.StandbyStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.StandbyStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Stores a base copy and redo in the standby's storage. An interrupted copy starts over. */
final class StandbyVolume implements StandbyStore {
  private final StandbyStorage storage;
  private final FileSystem fileSystem;
  private final String source;
  private final long maxBacklogBytes;
  private final long epoch;
  private final LongSupplier purgeLsn;
  private final LongSupplier readerLagMillis;
  private volatile StandbyRedo redo;
  private volatile CopyTarget copy;
  private volatile boolean consistent;

  StandbyVolume(
      StandbyStorage storage,
      StandbyMarker marker,
      long maxBacklogBytes,
      LongSupplier purgeLsn,
      LongSupplier readerLagMillis)
      throws IOException {
    this.storage = storage;
    this.fileSystem = storage.volume();
    this.maxBacklogBytes = maxBacklogBytes;
    this.purgeLsn = purgeLsn;
    this.readerLagMillis = readerLagMillis;
    source = marker.source();
    consistent = marker.consistent();
    if (consistent) {
      redo = StandbyRedo.open(storage, maxBacklogBytes);
      epoch = redo.checkpoint().epoch();
    } else {
      long previous =
          fileSystem.exists(CheckpointFile.PATH) ? CheckpointFile.read(fileSystem).epoch() : 0;
      epoch = Math.max(previous, marker.copyEpoch()) + 1;
      new StandbyMarker(source, false, epoch).write(fileSystem);
    }
  }

  /** Empty until the pages of a base copy have arrived. Thread-safe. */
  Optional<StandbyRedo> redo() {
    return Optional.ofNullable(redo);
  }

  /** Ends a base copy whose pages are still arriving. Thread-safe. */
  void abandonCopy() {
    Optional.ofNullable(copy).ifPresent(CopyTarget::close);
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public boolean consistent() {
    return consistent;
  }

  @Override
  public void beginCopy() throws IOException {
    abandonCopy();
    copy = storage.beginCopy();
    HoldFile.write(fileSystem, List.of());
  }

  @Override
  public void writePages(long firstPageId, byte[] pages) throws IOException {
    copy.write(firstPageId, pages);
  }

  @Override
  public void beginLog(Checkpoint checkpoint) throws IOException {
    redo = StandbyRedo.afterCopy(storage, copy, checkpoint, epoch, maxBacklogBytes);
    redo.bounds(FlushBound.NONE, RedoRetention.NONE);
  }

  @Override
  public void markConsistent() throws IOException {
    new StandbyMarker(source, true, epoch).write(fileSystem);
    consistent = true;
  }

  @Override
  public DatabasePosition position() {
    LogSummary end = redo.received();
    return DatabasePosition.of(redo.checkpoint(), end.timelines(), end.endLsn());
  }

  @Override
  public Timelines timelines() {
    return redo.received().timelines();
  }

  @Override
  public long append(byte[] groups) throws IOException {
    return redo.append(groups);
  }

  @Override
  public boolean backlogged() {
    return redo.backlogged();
  }

  @Override
  public long purgeLsn() {
    return purgeLsn.getAsLong();
  }

  @Override
  public long readerLagMillis() {
    return readerLagMillis.getAsLong();
  }
}
