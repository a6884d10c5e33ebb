package io.polarj.engine.kernel;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.background.FileTasks;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Flusher;
import io.polarj.engine.buffer.PageCleaner;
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
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.Checkpointer;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.recovery.RedoScan;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.engine.space.SizeLimits;
import io.polarj.engine.space.SpaceAllocator;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.space.SpaceShrinker;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The primary's pages, redo and recovery. Thread-safe.
 *
 * <p>{@link #open} scans the log from the checkpoint, delivers its logical records to the listener
 * and returns. A page receives its redo when it is first loaded, and a background task loads the
 * remaining ones.
 */
public final class Kernel implements PageStore, MtrSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Kernel.class);
  private static final long SPACE_CHECK_NANOS = 500_000_000L;

  private final DatabaseStorage storage;
  private final PageSource pages;
  private final Tablespaces tablespaces;
  private final PendingRedo pending;
  private final LogAppender appender;
  private final LogWriter log;
  private final BufferPool pool;
  private final PageCleaner cleaner;
  private final Flusher flusher;
  private final Checkpointer checkpointer;
  private final WriteThrottle throttle;
  private final SpaceReserve reserve;
  private final SpaceAllocator allocator;
  private final TreeLatches treeLatches = new TreeLatches();
  private final PageHooks hooks = new PageHooks();
  private final ReadWriteLock dropping = new ReentrantReadWriteLock();
  private final AtomicReference<FormatLevel> formatLevel = new AtomicReference<>();
  private final long recoveredLsn;
  private final PageRecovery recovery;
  private final SpaceMaintenance spaceMaintenance;
  private final BackgroundThread spaceThread;
  private volatile boolean closed;

  private final MtrSource nested =
      new MtrSource() {
        @Override
        public Mtr begin() {
          return innerMtr();
        }

        @Override
        public void awaitSpaceToContinue() {
          // The caller holds up other threads, which may be the ones that free space.
        }
      };

  /** The kernel's dependencies on transactions and replication. */
  public record Environment(
      CheckpointParticipant participant,
      LogicalListener recoveryListener,
      FlushBound flushBound,
      RedoRetention initialRedoHold) {
    /** For a kernel without transactions or replicas. */
    public static final Environment STANDALONE =
        new Environment(
            CheckpointParticipant.NONE, LogicalListener.NONE, FlushBound.NONE, RedoRetention.NONE);
  }

  /** Creates the kernel's files on an empty volume. */
  public static void format(
      FileSystem fileSystem, KernelSettings settings, long clusterIdHigh, long clusterIdLow) {
    format(DatabaseStorage.onVolume(fileSystem), settings, clusterIdHigh, clusterIdLow);
  }

  public static void format(
      DatabaseStorage storage, KernelSettings settings, long clusterIdHigh, long clusterIdLow) {
    KernelFormat.format(storage, settings, clusterIdHigh, clusterIdLow);
  }

  public static boolean isFormatted(FileSystem fileSystem) {
    return KernelFormat.isFormatted(fileSystem);
  }

  /** Opens a formatted volume and starts crash recovery. */
  public static Kernel open(
      FileSystem fileSystem, KernelSettings settings, Environment environment) {
    return open(DatabaseStorage.onVolume(fileSystem), settings, environment, WarmStart.cold());
  }

  /** Starts crash recovery. A promoted node reuses what its replica has in memory. */
  public static Kernel open(
      DatabaseStorage storage, KernelSettings settings, Environment environment, WarmStart warm) {
    FileSystem volume = storage.volume();
    PageSource pages = storage.pages(false);
    PendingRedo pending = settings.newPendingRedo();
    LogStore.Tail tail = null;
    Kernel kernel = null;
    try {
      if (StandbyMarker.read(volume).isPresent()) {
        throw new EngineException.ReadOnly(
            "the volume belongs to a standby; `polarj standby promote` makes it writable");
      }
      Checkpoint checkpoint = CheckpointFile.read(volume);
      RedoScan scan = new RedoScan(pages, pending, warm.pages(), environment.recoveryListener());
      tail = scan.run(storage.log(checkpoint), checkpoint, warm.redo());
      // Make the new epoch durable before writing redo in it, so that blocks which a torn write
      // left beyond the end cannot be mistaken for the continuation.
      Timelines forked = scan.finish().fork(new SecureRandom().nextLong() >>> 1 | 1, tail.lsn());
      long epoch = Math.max(tail.epoch(), checkpoint.epoch()) + 1;
      Checkpoint begun = CheckpointFile.beginEpoch(volume, checkpoint.withTimelines(forked), epoch);
      if (warm.pages().appliedLsn() < checkpoint.lsn()) {
        warm.pages().close(); // Recovery lacks the redo that these pages are missing.
      }
      kernel = new Kernel(storage, settings, environment, pages, pending, begun, tail);
      kernel.pool.inherit(warm.pages());
      return kernel;
    } catch (IOException e) {
      throw new EngineException.StorageFailure(
          "the stored database cannot be read: " + e.getMessage(), e);
    } finally {
      if (kernel == null) {
        pending.close();
        if (tail != null) {
          tail.close();
        }
      }
    }
  }

  private Kernel(
      DatabaseStorage storage,
      KernelSettings settings,
      Environment environment,
      PageSource pages,
      PendingRedo pending,
      Checkpoint checkpoint,
      LogStore.Tail tail) {
    this.storage = storage;
    this.reserve = new SpaceReserve(storage.volume());
    this.pages = pages;
    this.tablespaces = pages.tablespaces();
    this.pending = pending;
    this.recoveredLsn = tail.lsn();
    appender = tail.append(checkpoint.epoch());
    log = new LogWriter(appender, settings.logBufferBytes());
    int frames = (int) Math.max(16, settings.bufferPoolBytes() / PageLayout.PAGE_BYTES);
    pool =
        new BufferPool(
            frames,
            pages,
            new PageVersions(recoveredLsn, log::durableLsn),
            pending,
            checkpoint.lsn());
    cleaner =
        pages.cleaner(
            pool, log, () -> Math.min(environment.flushBound().lsn(), log.remote().confirmedLsn()));

    allocator =
        new SpaceAllocator(
            tablespaces,
            reserve,
            new SizeLimits(storage.volume(), storage.maxBytes()),
            this::innerMtr);
    flusher =
        new Flusher(pool, cleaner, log, settings.maxCheckpointAgeBytes(), settings.dirtyPercent());
    checkpointer =
        new Checkpointer(
            storage.volume(),
            log,
            appender,
            pool,
            pending,
            this::innerMtr,
            environment.participant(),
            environment.initialRedoHold(),
            checkpoint);
    logRecord(LogicalType.TIMELINE, checkpoint.timelines().current().id());
    throttle =
        new WriteThrottle(
            log, appender, pool, flusher, checkpointer, settings.maxCheckpointAgeBytes());
    recovery = new PageRecovery(pool, pending, log.threads(), this::closing);
    spaceMaintenance = new SpaceMaintenance(tablespaces, allocator, reserve, flusher, checkpointer);
    spaceThread =
        log.threads()
            .retrying(
                "space",
                () -> {
                  maintainSpace();
                  return SPACE_CHECK_NANOS;
                });
  }

  private long logRecord(LogicalType type, long value) {
    Mtr mtr = innerMtr();
    mtr.logical(type, LogicalPayload.of(value));
    return mtr.commit();
  }

  /** Reads the page only once, so that it never waits for storage afterwards. */
  public FormatLevel formatLevel() {
    if (formatLevel.get() == null) {
      formatLevel.compareAndSet(null, DatabaseHeader.formatLevel(this));
    }
    return formatLevel.get();
  }

  /** Takes effect once it is durable. */
  public void writeFormatLevel(FormatLevel level) {
    Mtr mtr = begin();
    try {
      DatabaseHeader.FORMAT_LEVEL.write(mtr, level.code());
      log.waitDurable(mtr.commit());
    } finally {
      mtr.close();
    }
    formatLevel.set(level);
  }

  /** The history of the log, including the timeline that this start began. */
  public Timelines timelines() {
    return checkpointer.current().timelines();
  }

  /** Keeps the redo that a replica, a standby or the archive still needs (E4). */
  public void holdRedo(RedoRetention hold) {
    checkpointer.hold(hold);
  }

  /** Removes a hold that was passed to {@link #holdRedo} or in the {@link Environment}. */
  public void releaseRedo(RedoRetention hold) {
    checkpointer.release(hold);
  }

  /** The local log, for shipping redo to standbys. */
  public LogWriter log() {
    return log;
  }

  /**
   * Starts background recovery and checkpoints. Call it once the checkpoint participant is ready.
   * Pages can be used before.
   */
  public void start() {
    recovery.start();
    checkpointer.start();
    spaceThread.start();
  }

  public BackgroundThreads threads() {
    return log.threads();
  }

  public SpaceReserve reserve() {
    return reserve;
  }

  /** Returns unused space to the volume and restores the reserve. A background thread calls it. */
  public void maintainSpace() {
    spaceMaintenance.run();
  }

  /**
   * Call it once. From then on the undo file is truncated when the shrinker has emptied its end.
   */
  public SpaceShrinker newUndoShrinker() {
    spaceMaintenance.includeUndo();
    return new SpaceShrinker(Tablespaces.UNDO, this, allocator);
  }

  /** Why writes currently fail: the engine has stopped, or storage is stalled or out of space. */
  public Optional<String> writeFailure() {
    return Optional.ofNullable(log.failure())
        .map(cause -> "the engine has stopped: " + cause)
        .or(appender::stall)
        .or(throttle::persistentOutOfSpace)
        .or(reserve::refusal);
  }

  /** Begins a mini-transaction that may change pages. Waits briefly if the checkpoint lags. */
  @Override
  public Mtr begin() {
    throttle.awaitCheckpoint();
    return innerMtr();
  }

  @Override
  public Mtr read() {
    return new PageMtr(pool, null, allocator, hooks);
  }

  /**
   * Mini-transactions that never wait for the checkpoint, for callers that hold up other threads.
   */
  public MtrSource nested() {
    return nested;
  }

  public PageHooks hooks() {
    return hooks;
  }

  private PageMtr innerMtr() {
    return new PageMtr(pool, log, allocator, hooks);
  }

  /**
   * New work calls this while it holds no page. When storage is out of space, it waits briefly and
   * then throws {@code NoSpace}, which leaves the remaining space to work in progress.
   */
  public void awaitSpace() {
    throttle.awaitSpaceToBegin();
  }

  @Override
  public void awaitSpaceToContinue() {
    throttle.awaitSpaceToContinue();
  }

  @Override
  public <T> T largeStep(long redoBytes, Supplier<T> step) {
    return throttle.largeStep(redoBytes, step);
  }

  /** Whether {@link #awaitSpace} would wait. */
  public boolean outOfSpace() {
    return throttle.refusesNewWork();
  }

  /** Ends all waits for space and for standbys, because the engine is closing. */
  public void abortSpaceWaits() {
    log.outOfSpaceState().close();
    log.remote().abort();
  }

  /** Whether the engine has failed or is closing, so that waiting for space is pointless. */
  public boolean closing() {
    return closed || log.failure() != null || log.outOfSpaceState().closing();
  }

  /**
   * Returns when redo below the LSN is durable (E2), on synchronous standbys too. Throws {@code
   * StorageFailure}.
   */
  public void waitDurable(long lsn) {
    waitDurable(lsn, () -> false);
  }

  /**
   * Like {@link #waitDurable(long)}, but {@code cancelled} can end a wait for space or for a
   * standby.
   */
  public void waitDurable(long lsn, BooleanSupplier cancelled) {
    log.waitDurable(lsn, cancelled);
    log.remote().await(lsn, cancelled);
  }

  /** The end of all reserved redo, durable or not. */
  public long newestLsn() {
    return log.newestLsn();
  }

  public long durableLsn() {
    return log.remote().durableLsn();
  }

  /** See {@link LogAppender#recentRedo}. */
  public byte[] recentRedo(long fromLsn, long toLsn) {
    return appender.recentRedo(fromLsn, toLsn);
  }

  public long checkpointLsn() {
    return checkpointer.current().lsn();
  }

  public Checkpoint checkpoint() {
    return checkpointer.current();
  }

  /** The end of the log at startup. */
  public long recoveredLsn() {
    return recoveredLsn;
  }

  /** The number of pages that still have pending redo. */
  public long pagesToRecover() {
    return pending.pageCount();
  }

  /**
   * The listener receives each new durable LSN, on the thread that advanced it. It must not block.
   */
  public void onDurable(LongConsumer listener) {
    log.addListener(_ -> listener.accept(durableLsn()));
    log.remote().addListener(listener);
  }

  /** The listener receives the LSN of each checkpoint. */
  public void onCheckpoint(LongConsumer listener) {
    checkpointer.addListener(listener);
  }

  /** Creates an empty tablespace. Its file is durable and its header is logged. Returns the LSN. */
  public long createSpace(int spaceId) {
    tablespaces.create(spaceId);
    logRecord(LogicalType.FILE_CREATE, spaceId);
    try {
      return allocator.format(spaceId);
    } catch (EngineException.NoSpace e) {
      dropSpace(spaceId);
      throw e;
    }
  }

  @Override
  public boolean spaceExists(int spaceId) {
    return tablespaces.exists(spaceId);
  }

  /**
   * Removes a tablespace and its file. The drop must already be durable in the dictionary, and no
   * new user may appear. Ids are never reused.
   */
  public void dropSpace(int spaceId) {
    dropSpaces(List.of(spaceId));
  }

  /** Like {@link #dropSpace}, with one wait for the redo of all. */
  public void dropSpaces(List<Integer> spaceIds) {
    if (spaceIds.isEmpty()) {
      return;
    }
    dropping.writeLock().lock();
    try {
      long lsn = 0;
      for (int spaceId : spaceIds) {
        lsn = logRecord(LogicalType.FILE_DROP, spaceId);
      }
      log.waitDurable(lsn);
      FileTasks.forEach(spaceIds, spaceId -> pool.dropSpace(spaceId, true));
    } finally {
      dropping.writeLock().unlock();
    }
  }

  /** Runs a short step of background work if the tablespace exists, and keeps it meanwhile. */
  public boolean unlessDropped(int spaceId, Runnable step) {
    dropping.readLock().lock();
    try {
      boolean exists = tablespaces.exists(spaceId);
      if (exists) {
        step.run();
      }
      return exists;
    } finally {
      dropping.readLock().unlock();
    }
  }

  /** Sets the content of a page, apart from its LSN, for a database that is being imported. */
  public void importPage(long pageId, byte[] image) {
    tablespaces.of(PageId.space(pageId)).ensurePages(PageId.pageNo(pageId) + 1);
    throttle.awaitCheckpoint();
    int end = image.length;
    while (end > PageLayout.BODY && image[end - 1] == 0) {
      end--;
    }
    PageMtr mtr = innerMtr();
    PageRef page =
        mtr.initialize(
            pageId,
            PageType.of(MemorySegment.ofArray(image).get(PageBytes.SHORT, PageLayout.TYPE)));
    mtr.putBytes(page, PageLayout.PREVIOUS, image, PageLayout.PREVIOUS, end - PageLayout.PREVIOUS);
    mtr.commit();
  }

  /** Frees a page that is neither in use nor on the free list. */
  public void reclaim(long pageId) {
    throttle.awaitCheckpoint();
    allocator.reclaim(pageId);
  }

  public DatabaseStorage storage() {
    return storage;
  }

  public PageSource pages() {
    return pages;
  }

  @Override
  public TreeLatches treeLatches() {
    return treeLatches;
  }

  @Override
  public BufferPool pool() {
    return pool;
  }

  /** False once the log has failed, after which nothing can be written. */
  public boolean healthy() {
    return log.failure() == null;
  }

  /**
   * Throws if the engine has failed. {@link #close} leaves a failed engine to recovery without an
   * error, so a caller that relies on its flush calls this afterwards.
   */
  public void requireHealthy() {
    if (!healthy()) {
      throw new EngineException.StorageFailure(
          "the engine failed before all its changes were stored; retry when storage works again",
          log.failure());
    }
  }

  /** Takes a checkpoint now; returns its LSN. */
  public long takeCheckpoint() {
    return checkpointer.take();
  }

  /** Writes all pages that are dirty now, then takes a checkpoint. */
  public long flushAndCheckpoint() {
    flusher.flushBelow(log.newestLsn());
    return checkpointer.take();
  }

  /** Pages written since the start. */
  public long pagesWritten() {
    return cleaner.pagesWritten();
  }

  /** The size of the changed sectors of those pages. */
  public long changedPageBytesWritten() {
    return cleaner.changedBytesWritten();
  }

  /** Requests that wrote those pages. */
  public long pageWriteRequests() {
    return cleaner.writeRequests();
  }

  /** The number of redo writes. Commits per write measure the effect of group commit. */
  public long logWrites() {
    return log.writes();
  }

  /** Flushes everything and stops, so that the next start needs no recovery. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    abortSpaceWaits();
    spaceThread.close();
    recovery.join();
    try {
      if (log.failure() == null) {
        log.waitDurable(log.newestLsn());
        // Pages that a synchronous standby has not confirmed are left to recovery.
        if (log.remote().confirmedLsn() >= log.newestLsn()) {
          flushAndCheckpoint();
        }
      }
    } finally {
      stop();
    }
  }

  /** Stops immediately and writes nothing more. The next start recovers. */
  public void abandon() {
    if (!closed) {
      log.fail(new IllegalStateException("the engine was stopped"));
      stop();
    }
  }

  private void stop() {
    closed = true;
    spaceThread.close();
    recovery.close();
    pool.stopReadAhead();
    checkpointer.close();
    flusher.close();
    log.close();
    try (pool;
        tablespaces;
        cleaner) {
      appender.close();
    } catch (EngineException.StorageFailure e) {
      if (healthy()) {
        throw e;
      }
      LOG.debug("files of a failed or fenced engine did not close cleanly", e);
    }
  }
}
