package io.polarj.engine.kernel;

import io.polarj.engine.background.BackgroundThreads;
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
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.Checkpointer;
import io.polarj.engine.recovery.FenceProbe;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.recovery.RedoScan;
import io.polarj.engine.recovery.ScanCost;
import io.polarj.engine.redo.LogAppender;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.redo.LogWriter;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.engine.space.SizeLimits;
import io.polarj.engine.space.SpaceAllocator;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assembles, starts and stops the parts that store the primary's pages and redo, and begins
 * mini-transactions on them. Thread-safe.
 *
 * <p>{@link #open} scans the log from the checkpoint, delivers its logical records to the listener
 * and returns. A page receives its redo when it is first loaded, and a background task loads the
 * remaining ones.
 */
public final class Kernel implements PageStore, MtrSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Kernel.class);

  /**
   * Recovery normally yields to the writers. Primaries that change often would then never advance
   * the checkpoint, from which each former one must replay to rejoin.
   */
  private static final long MAX_INHERITED_AGAIN_BYTES = 1 << 20;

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
  private final AtomicReference<FormatLevel> formatLevel = new AtomicReference<>();
  private final ScanCost scanCost;
  private final PageRecovery recovery;
  private final SpaceMaintenance spaceMaintenance;
  private final RedoLog redo;
  private final Spaces spaces;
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
      kernel = new Kernel(storage, settings, environment, pages, pending, begun, tail, scan.cost());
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
      LogStore.Tail tail,
      ScanCost scanCost) {
    this.scanCost = scanCost;
    this.reserve = new SpaceReserve(storage.volume());
    this.pages = pages;
    this.tablespaces = pages.tablespaces();
    this.pending = pending;
    long recoveredLsn = tail.lsn();
    appender = tail.append(checkpoint.epoch());
    log = new LogWriter(appender, settings.logBufferBytes());
    int frames = BufferPool.framesFor(settings.bufferPoolBytes());
    pool =
        new BufferPool(
            frames,
            pages,
            new PageVersions(recoveredLsn, log::durableLsn),
            pending,
            checkpoint.lsn());
    pool.onRead(pageLsn -> {
      if (pageLsn > log.durableLsn()) {
        requireStillPrimary(storage.volume());
      }
    });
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
    if (unflushedByPredecessor(checkpoint) > MAX_INHERITED_AGAIN_BYTES) {
      flusher.requestBelow(recoveredLsn);
    }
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
    redo = new RedoLog(storage, log, appender, checkpointer, recoveredLsn, this::formatLevel);
    Mtr fork = innerMtr();
    fork.logical(LogicalType.TIMELINE, LogicalPayload.of(checkpoint.timelines().current().id()));
    fork.commit();
    throttle =
        new WriteThrottle(
            log,
            appender,
            pool,
            flusher,
            environment.flushBound(),
            checkpointer,
            reserve,
            settings.maxCheckpointAgeBytes());
    recovery =
        new PageRecovery(
            pool, pending, flusher, environment.flushBound(), log, recoveredLsn, redo::closing);
    spaces = new Spaces(tablespaces, allocator, pool, log, throttle, this::innerMtr);
    spaceMaintenance =
        new SpaceMaintenance(tablespaces, allocator, reserve, flusher, checkpointer, log.threads());
  }

  /** The redo that the previous primary had itself inherited, and has left to this one. */
  private static long unflushedByPredecessor(Checkpoint checkpoint) {
    Timelines all = checkpoint.timelines();
    List<Timelines.Timeline> earlier = all.upTo(all.current().forkLsn()).entries();
    return earlier.isEmpty() ? 0 : earlier.getLast().forkLsn() - checkpoint.lsn();
  }

  public RedoLog redo() {
    return redo;
  }

  public Checkpointer checkpointer() {
    return checkpointer;
  }

  public WriteThrottle throttle() {
    return throttle;
  }

  public Spaces spaces() {
    return spaces;
  }

  public SpaceMaintenance spaceMaintenance() {
    return spaceMaintenance;
  }

  public PageCleaner cleaner() {
    return cleaner;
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
    try (Mtr mtr = begin()) {
      DatabaseHeader.FORMAT_LEVEL.write(mtr, level.code());
      log.waitDurable(mtr.commit());
    }
    formatLevel.set(level);
  }

  /** The local log, whose waits ignore synchronous standbys. */
  public LogWriter log() {
    return log;
  }

  /**
   * Starts background recovery and checkpoints. Call it once the checkpoint participant is ready.
   * Pages can be used before.
   */
  public void start() {
    start(Duration.ZERO);
  }

  /** Like {@link #start()}, but background recovery may begin after a delay. */
  public void start(Duration recoveryDelay) {
    recovery.startAfter(recoveryDelay);
    checkpointer.start();
    spaceMaintenance.start();
  }

  /**
   * Fencing stops only writes, so a deposed primary can read its successor's pages (H4). Those are
   * newer than its own log, or seem damaged. An accepted loss of redo can leave such pages too.
   */
  private void requireStillPrimary(FileSystem volume) {
    try {
      if (FenceProbe.isFenced(volume)) {
        IOException deposed = new IOException("another node has become the primary; reconnect");
        log.fail(deposed);
        throw deposed;
      }
    } catch (IOException e) {
      throw new EngineException.StorageFailure(
          "a stored page is not as this node wrote it: " + e.getMessage(), e);
    }
  }

  public BackgroundThreads threads() {
    return log.threads();
  }

  /** Why writes currently fail: the engine has stopped, or storage is stalled or out of space. */
  public Optional<String> writeFailure() {
    return Optional.ofNullable(log.failure())
        .map(cause -> "the engine has stopped: " + cause)
        .or(appender::stall)
        .or(throttle::persistentOutOfSpace)
        .or(reserve::refusal);
  }

  /**
   * Begins a mini-transaction that may change pages. Waits briefly if the checkpoint or the
   * replicas lag.
   */
  @Override
  public Mtr begin() {
    throttle.awaitCheckpointAndReplicas();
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

  @Override
  public void awaitSpaceToContinue() {
    throttle.awaitSpaceToContinue();
  }

  @Override
  public <T> T largeStep(long redoBytes, Supplier<T> step) {
    return throttle.largeStep(redoBytes, step);
  }

  public ScanCost scanCost() {
    return scanCost;
  }

  /** An upper bound on the number of pages that still have pending redo. */
  public long pagesToRecover() {
    return pending.pageCount();
  }

  public PageSource pages() {
    return pages;
  }

  public TreeLatches treeLatches() {
    return treeLatches;
  }

  @Override
  public BufferPool pool() {
    return pool;
  }

  /** Writes all pages that are dirty now, then takes a checkpoint. */
  public long flushAndCheckpoint() {
    flusher.flushBelow(log.newestLsn());
    return checkpointer.take();
  }

  /** Flushes everything and stops, so that the next start needs no recovery. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    redo.abortWaits();
    spaceMaintenance.close();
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
    spaceMaintenance.close();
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
      if (redo.healthy()) {
        throw e;
      }
      LOG.debug("files of a failed or fenced engine did not close cleanly", e);
    }
  }
}
