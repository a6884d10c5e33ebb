package io.polarj.engine.replay;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Maintains a standby's storage: stores received redo, has it replayed in batches and takes
 * checkpoints. It generates no redo and serves no reads. The storage always looks like that of a
 * running primary, so replicas read it as usual and promotion is crash recovery.
 *
 * <p>One thread appends. Replay has its own thread and starts when {@link #bounds} is called.
 */
public final class StandbyRedo implements AutoCloseable {

  private static final long POLL_NANOS = 50_000_000L;

  private static final long MAX_BATCH_AGE_NANOS = 10_000_000_000L;

  /** A batch is held in memory. */
  private static final long MAX_BATCH_BYTES = 32L << 20;

  private final FileSystem fileSystem;
  private final ReceivedLog log;
  private final LogStore store;
  private final Replayer replayer;
  private final long batchBytes;
  private final long backlogBytes;
  private final BackgroundThread thread;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile FlushBound flushBound = () -> 0;
  private volatile RedoRetention retention = () -> 0;
  private volatile Checkpoint checkpoint;
  private volatile long replayedLsn;
  private long lastBatchNanos = System.nanoTime();

  /** Takes over the log of a consistent database, which may have been a primary's. */
  public static StandbyRedo open(StandbyStorage storage, long maxBacklogBytes) throws IOException {
    Checkpoint last = CheckpointFile.read(storage.volume());
    AtomicReference<LogSummary> end = new AtomicReference<>(LogSummary.at(last));
    LogStore.Tail tail =
        storage.log(last).recover(last.lsn(), group -> end.set(end.get().after(group)));
    try {
      Checkpoint begun =
          CheckpointFile.beginEpoch(
              storage.volume(), last.withTimelines(end.get().timelines()), last.epoch() + 1);
      return new StandbyRedo(storage, begun, end.get(), tail, maxBacklogBytes);
    } catch (IOException | RuntimeException e) {
      tail.close();
      throw e;
    }
  }

  /**
   * Finishes a base copy, and starts an empty log at the source checkpoint that it was taken from.
   */
  public static StandbyRedo afterCopy(
      StandbyStorage storage, CopyTarget copy, Checkpoint source, long epoch, long maxBacklogBytes)
      throws IOException {
    Checkpoint first =
        new Checkpoint(
            0,
            source.lsn(),
            epoch,
            source.clusterIdHigh(),
            source.clusterIdLow(),
            source.redoFileBytes(),
            source.payload(),
            source.timelines().upTo(source.lsn()),
            epoch);
    LogStore.Tail tail = copy.finish(first.lsn(), first.redoFileBytes());
    try {
      CheckpointFile.write(storage.volume(), first);
      return new StandbyRedo(storage, first, LogSummary.at(first), tail, maxBacklogBytes);
    } catch (IOException | RuntimeException e) {
      tail.close();
      throw e;
    }
  }

  private StandbyRedo(
      StandbyStorage storage,
      Checkpoint checkpoint,
      LogSummary end,
      LogStore.Tail tail,
      long maxBacklogBytes)
      throws IOException {
    this.fileSystem = storage.volume();
    this.store = storage.log(checkpoint);
    this.checkpoint = checkpoint;
    replayedLsn = checkpoint.lsn();
    batchBytes = Math.min(maxBacklogBytes / 4, MAX_BATCH_BYTES);
    backlogBytes = maxBacklogBytes / 4 * 3;
    replayer = storage.replayer();
    log = new ReceivedLog(tail.append(checkpoint.epoch()), end, replayer);
    thread = log.writer().threads().retrying("standby-replay", this::replayIfDue);
    thread.start();
  }

  /** Sets the limits that the readers of this volume impose (R3, E4). */
  public void bounds(FlushBound flush, RedoRetention retain) {
    flushBound = flush;
    retention = retain;
  }

  /**
   * Appends whole groups durably. If one is damaged or has an unknown record, this throws {@code
   * Corruption} and appends none. Returns the time of the first new commit among them, or 0.
   */
  public long append(byte[] groups) throws IOException {
    long firstCommitMillis = log.append(groups);
    listeners.forEach(Runnable::run);
    return firstCommitMillis;
  }

  /** The listener runs after each append and must not block. */
  public void onDurable(Runnable listener) {
    listeners.add(listener);
  }

  /** Makes an append fail instead of waiting for free space. */
  public void failWhenOutOfSpace() {
    log.writer().outOfSpaceState().close();
  }

  public LogSummary received() {
    return log.summary();
  }

  public Checkpoint checkpoint() {
    return checkpoint;
  }

  /**
   * Whether the caller should pause. All redo that is not replayed is pending on replicas, and a
   * log of fixed size must keep some space for a promotion.
   */
  public boolean backlogged() {
    return received().endLsn() - replayedLsn > backlogBytes || log.appender().awaitsRelease();
  }

  /** False once the log has failed. */
  public boolean healthy() {
    return log.writer().failure() == null;
  }

  /** The reason why appending or replay is stalled, or empty. */
  public String error() {
    return Optional.ofNullable(log.writer().outOfSpaceState().message())
        .or(log.appender()::stall)
        .or(() -> thread.error().map(e -> "redo replay from LSN " + replayedLsn + " failed: " + e))
        .orElse("");
  }

  private long replayIfDue() throws IOException {
    if (replayLimit() - replayedLsn < replayer.targetBatchBytes(batchBytes)
        && System.nanoTime() - lastBatchNanos < MAX_BATCH_AGE_NANOS
        && thread.error().isEmpty()) {
      return POLL_NANOS;
    }
    replayBatch();
    lastBatchNanos = System.nanoTime();
    return 0;
  }

  /** Reads the log's end first: a replica that attaches later starts to serve at or after it. */
  private long replayLimit() {
    long end = received().endLsn();
    return Math.min(end, flushBound.lsn());
  }

  /** Replays all redo that the flush bound allows. Returns the LSN that replay has reached. */
  public long replayAll() throws IOException {
    boolean complete = false;
    while (!complete) {
      complete = replayBatch();
    }
    return replayedLsn;
  }

  private synchronized boolean replayBatch() throws IOException {
    long limit = replayLimit();
    boolean complete = true;
    if (limit > replayedLsn) {
      try (RedoCursor reader = store.read(replayedLsn);
          RedoBatch batch = new RedoBatch()) {
        complete = DurableRedo.read(reader, limit, batchBytes, batch::add);
        requireFiles(batch, reader.lsn());
        replayer.apply(batch, reader.lsn());
        replayedLsn = reader.lsn();
      }
    }
    takeCheckpoint();
    return complete;
  }

  /**
   * A file may be missing only if later redo drops it. An unfinished base copy may lack that redo,
   * and format 1 does not log drops.
   */
  private void requireFiles(RedoBatch batch, long batchEndLsn) throws IOException {
    Set<Integer> missing = new TreeSet<>();
    for (int spaceId : batch.requiredSpaces()) {
      if (!fileSystem.exists(Tablespaces.path(spaceId))) {
        missing.add(spaceId);
      }
    }
    if (missing.isEmpty()
        || received().timelines().isInitial(replayedLsn + 1)
        || StandbyMarker.read(fileSystem).filter(StandbyMarker::consistent).isEmpty()) {
      return;
    }
    try (RedoCursor reader = store.read(batchEndLsn)) {
      DurableRedo.read(
          reader,
          received().endLsn(),
          Long.MAX_VALUE,
          group -> missing.removeAll(RedoBatch.droppedBy(group)));
    }
    if (!missing.isEmpty()) {
      throw new EngineException.Corruption(
          "redo has changes for the missing files "
              + missing.stream().map(Tablespaces::path).toList()
              + "; run `polarj standby reseed`");
    }
  }

  private void takeCheckpoint() throws IOException {
    LogSummary end = received();
    long lsn = Math.min(replayedLsn, end.stateLsn());
    if (lsn > checkpoint.lsn()) {
      Checkpoint next =
          checkpoint
              .next(lsn, checkpoint.epoch(), LogicalPayload.of(end.nextTrxId()))
              .withTimelines(end.timelines());
      CheckpointFile.write(fileSystem, next);
      checkpoint = next;
    }
    long retainedLsn = Math.min(checkpoint.lsn(), retention.lsn());
    log.appender().release(retainedLsn, checkpoint.lsn());
    replayer.release(retainedLsn);
  }

  /** Stops writing and fails an append that is waiting for space. Thread-safe. */
  public void halt() {
    thread.stop();
    replayer.cancel();
    log.writer().fail(new IllegalStateException("the standby was stopped"));
  }

  /** No append may be in progress. The next start replays the remaining redo. */
  @Override
  public void close() {
    halt();
    thread.join();
    log.close();
  }
}
