package io.polarj.engine.kernel;

import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.CachedPageReplay;
import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.buffer.PageVersions;
import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageHooks;
import io.polarj.engine.mtr.PageMtr;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.recovery.AppliedRedo;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.GroupApplier;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.redo.RecentRedo;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.Invariant;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A replica's pages: the stored images plus the redo up to the applied LSN. It writes nothing (R2).
 *
 * <p>Storage can be ahead of the checkpoint from which a replica starts. Pages are consistent only
 * once {@link #applyTo} has reached a durable LSN that the primary read after it included this
 * replica in its flush bound (R3) and redo retention (E4).
 */
public final class ReplicaKernel implements PageStore, MtrSource, ReplicaRedo, AutoCloseable {
  private static final int READ_ATTEMPTS = 50;

  private final FileSystem fileSystem;
  private final Tablespaces tablespaces;
  private final PendingRedo pending;
  private final AppliedRedo applied;
  private final BufferPool pool;
  private final CachedPageReplay replay;
  private final TreeLatches treeLatches = new TreeLatches();
  private final PageHooks hooks = new PageHooks();
  private final PageVersions versions;
  private final RecentRedo received = new RecentRedo();
  private final RedoCursor reader;
  private final GroupApplier applier;
  private final Checkpoint start;
  private final AtomicLong futurePageReads = new AtomicLong();
  private long readLsn;
  private volatile long appliedLsn;
  private volatile Timelines timelines;

  /** Opens the kernel on a read-only mount. Applies no redo. */
  public static ReplicaKernel open(
      FileSystem fileSystem, KernelSettings settings, LogicalListener listener) {
    return open(DatabaseStorage.onVolume(fileSystem), settings, listener);
  }

  public static ReplicaKernel open(
      DatabaseStorage storage, KernelSettings settings, LogicalListener listener) {
    try {
      storage.volume().refresh();
      return new ReplicaKernel(storage, settings, listener, CheckpointFile.read(storage.volume()));
    } catch (IOException e) {
      throw new EngineException.StorageFailure(
          "the stored database cannot be read: " + e.getMessage(), e);
    }
  }

  private ReplicaKernel(
      DatabaseStorage storage,
      KernelSettings settings,
      LogicalListener listener,
      Checkpoint checkpoint)
      throws IOException {
    this.fileSystem = storage.volume();
    this.start = checkpoint;
    reader = storage.log(checkpoint).read(checkpoint.lsn(), received);
    PageSource pages = storage.pages(true);
    tablespaces = pages.tablespaces();
    pending = settings.newPendingRedo();
    applied = new AppliedRedo(pending);
    int frames = BufferPool.framesFor(settings.bufferPoolBytes());
    versions = new PageVersions(checkpoint.lsn(), this::appliedLsn);
    pool = new BufferPool(frames, pages, versions, pending, 0);
    replay = new CachedPageReplay(pool, pending, checkpoint.lsn());
    timelines = checkpoint.timelines();
    applier =
        new GroupApplier(
            replay,
            applied,
            treeLatches,
            hooks.watches(),
            new LogicalListener() {
              @Override
              public void logical(long startLsn, long endLsn, int type, byte[] payload) {
                if (type == LogicalType.TIMELINE.code()) {
                  fork(LogicalPayload.field(payload, 0), startLsn);
                }
                listener.logical(startLsn, endLsn, type, payload);
              }

              @Override
              public void applied(long pageId, byte[] ops, int offset, int length) {
                listener.applied(pageId, ops, offset, length);
              }
            });
    readLsn = checkpoint.lsn();
    appliedLsn = readLsn;
    pool.onRead(pageLsn -> {
      if (pageLsn > appliedLsn) {
        futurePageReads.incrementAndGet();
      }
    });
  }

  /**
   * The number of pages that were newer than the applied LSN when read. It does not increase while
   * the replica serves under a lease (R3).
   */
  public long futurePageReads() {
    return futurePageReads.get();
  }

  /** Whether the volume belonged to a standby at the last refresh of the mount. */
  public boolean onStandby() {
    try {
      return StandbyMarker.exists(fileSystem);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the role of the volume cannot be read", e);
    }
  }

  private synchronized void fork(long id, long forkLsn) {
    timelines = timelines.fork(id, forkLsn);
  }

  @Override
  public Timelines timelines() {
    return timelines;
  }

  @Override
  public boolean matchesVolume() {
    Checkpoint now = storedCheckpoint();
    return now.copyEpoch() == start.copyEpoch()
        && now.timelines().contains(timelines.positionAt(appliedLsn));
  }

  @Override
  public RecentRedo received() {
    return received;
  }

  @Override
  public Checkpoint startCheckpoint() {
    return start;
  }

  /**
   * Applies all complete groups up to an LSN that the primary has announced as durable. Returns the
   * applied LSN, which is at most that LSN.
   */
  public synchronized long applyTo(long durableLsn) {
    for (RedoGroup group; (group = next(durableLsn)) != null; ) {
      Invariant.check(group.startLsn() == readLsn, "R1", "redo must be applied without gaps");
      readLsn = group.endLsn();
      if (applier.add(group)) {
        applier.applyRun();
        appliedLsn = readLsn;
      }
    }
    applier.applyRun();
    appliedLsn = readLsn;
    replay.wakeIfDue();
    return appliedLsn;
  }

  private RedoGroup next(long durableLsn) {
    for (int attempt = 1; ; attempt++) {
      try {
        return reader.nextBelowDurable(durableLsn);
      } catch (EngineException.Corruption e) {
        // The writer may be rewriting the block, or the mount may not list a new file yet.
        if (attempt == READ_ATTEMPTS) {
          requireRetained(reader.lsn());
          throw e;
        }
        LockSupport.parkNanos(1_000_000L);
        refresh();
      } catch (IOException e) {
        throw new EngineException.StorageFailure(
            "redo at LSN " + reader.lsn() + " cannot be read", e);
      }
    }
  }

  /** The primary keeps no redo below its checkpoint for a replica that it has evicted. */
  private void requireRetained(long lsn) {
    long checkpointLsn = storedCheckpoint().lsn();
    if (lsn / start.redoFileBytes() < checkpointLsn / start.redoFileBytes()) {
      throw new EngineException.NotServing(
          "this replica is at LSN %d, and the primary has removed the redo below its checkpoint at %d"
              .formatted(lsn, checkpointLsn));
    }
  }

  private Checkpoint storedCheckpoint() {
    refresh();
    try {
      return CheckpointFile.read(fileSystem);
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the checkpoint cannot be read", e);
    }
  }

  private void refresh() {
    try {
      fileSystem.refresh();
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the mount cannot be refreshed", e);
    }
  }

  /** Reads see the page changes and logical records up to this LSN. */
  public long appliedLsn() {
    return appliedLsn;
  }

  /**
   * Drops pending redo up to an LSN that the primary's checkpoint has reached. The refresh must
   * come first: until then, a page may be read from a copy that lacks these changes (S10), or from
   * the blocks that its file had before it was truncated and grew again.
   */
  public void release(long checkpointLsn) {
    refresh();
    long lsn = replay.sweep(Math.min(checkpointLsn, appliedLsn));
    versions.raiseFloor(lsn);
    applied.dropBelow(lsn);
  }

  /** Lends pages and redo to a primary. The replica must stay open until {@code release} runs. */
  public WarmStart warmStart(Runnable release) {
    return new WarmStart(applied, new InheritedPages(pool, replay, appliedLsn, release));
  }

  /** An upper bound on the number of pages that have pending redo. */
  public long pendingPages() {
    return pending.pageCount();
  }

  /** Forgets a dropped tablespace. */
  public void dropSpace(int spaceId) {
    pool.dropSpace(spaceId, false);
  }

  @Override
  public Mtr begin() {
    throw new EngineException.ReadOnly("this node is a replica; write on the primary");
  }

  /** A replica writes no redo. */
  @Override
  public void awaitSpaceToContinue() {}

  @Override
  public Mtr read() {
    return new PageMtr(pool, replay, hooks);
  }

  public TreeLatches treeLatches() {
    return treeLatches;
  }

  @Override
  public BufferPool pool() {
    return pool;
  }

  public PageHooks hooks() {
    return hooks;
  }

  /** No page may be fixed any more. */
  @Override
  public void close() {
    replay.close();
    pool.stopReadAhead();
    try {
      reader.close();
    } catch (IOException e) {
      throw new EngineException.StorageFailure("closing redo failed", e);
    }
    tablespaces.close();
    pool.close();
  }
}
