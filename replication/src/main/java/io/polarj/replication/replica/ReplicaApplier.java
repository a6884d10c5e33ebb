package io.polarj.replication.replica;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.ReplicaEngine;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RecentRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.Invariant;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.linux.TimeSlice;
import io.polarj.replication.protocol.ReaderReport;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replica's apply thread. Applies redo up to the announced durable LSN in steps of {@code
 * stepBytes}, and reports the applied LSN after each step. It reads the redo from shared storage,
 * unless the primary has sent a copy.
 *
 * <p>The link hands over attachments and announcements under {@code lock}. Only the newest target
 * and one merged attachment are kept, so the link never waits for the applier.
 *
 * <p>States and transitions:
 *
 * <pre>
 * From         To           When
 * NO ENGINE    CATCHING UP  an attachment arrives; an engine is opened at the checkpoint
 * CATCHING UP  SERVING      the attachment's serve LSN is applied and the set of active
 *                           transactions is known; the gate is marked ready
 * SERVING      SERVING      a continuous attachment arrives
 * SERVING      CATCHING UP  any other attachment arrives; the engine is suspended
 * any          NO ENGINE    applying fails; the gate closes and the link attaches again
 * </pre>
 *
 * <p>An attachment replaces the engine with a new one at the checkpoint in two cases. Either it is
 * not continuous and the applied LSN is below its checkpoint, so the redo may be gone, or it comes
 * from a new writer whose log does not match the redo applied here. Otherwise the engine and its
 * cache are kept.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Redo is applied only up to a durable LSN announced in the current attachment. A new
 *       primary's log can end below an LSN that its predecessor announced, so an attachment also
 *       discards the copies of redo.
 *   <li>The applied LSN is the end of a redo group and is published only after that group has been
 *       applied (R1). It never decreases while the engine is kept.
 *   <li>The gate becomes ready for a generation only when no stored page can be newer than the
 *       applied LSN (R3). The lease is checked separately, by {@link ServingGate}.
 *   <li>Pending redo is released only below both the primary's checkpoint and the applied LSN.
 *   <li>A replaced engine is closed by its last reader ({@link ReplicaInstance}).
 * </ul>
 *
 * <p>Memory holds the groups of one step and the pending redo since the primary's checkpoint.
 */
final class ReplicaApplier implements ReplicaPosition, LinkEvents, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaApplier.class);

  /** Called on the applier's thread. */
  interface Listener {
    /** A new applied LSN has been published, or an acknowledgement is due. */
    void applied();

    /** The redo or the pages are unusable. The link must attach again from the checkpoint. */
    void failed(Throwable error);
  }

  private final DatabaseStorage storage;
  private final EngineConfig config;
  private final long stepBytes;
  private final ServingGate gate;
  private final Clock clock;
  private final Listener listener;
  private final AppliedLsn applied = new AppliedLsn();
  private final BackgroundThread thread;
  private final RedoRelease releases = new RedoRelease();

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition work = lock.newCondition();
  // Guarded by the lock.
  private Attachment pendingAttachment;
  private long targetLsn;
  private long releaseLsn;
  private boolean closed;

  private volatile ReplicaInstance instance;
  private volatile Checkpoint startCheckpoint;
  private volatile long announcedLsn;
  private volatile long commitLsn;
  private volatile long behindSinceNanos;
  private volatile boolean behind;
  private volatile long rejoins;
  private volatile String lastError = "";

  // Confined to the applier's thread.
  private Attachment current;
  private long releasedLsn;
  private long redoFile;

  ReplicaApplier(
      DatabaseStorage storage,
      EngineConfig config,
      long stepBytes,
      ServingGate gate,
      Clock clock,
      Listener listener) {
    this.storage = storage;
    this.config = config;
    this.stepBytes = stepBytes;
    this.gate = gate;
    this.clock = clock;
    this.listener = listener;
    this.thread = new BackgroundThreads().retrying("replica-applier", this::step);
  }

  void start() {
    releases.start();
    thread.start();
  }

  // Called by the link.

  @Override
  public void attached(Attachment attachment) {
    received().ifPresent(RecentRedo::clear);
    lock.lock();
    try {
      pendingAttachment =
          pendingAttachment == null ? attachment : attachment.after(pendingAttachment);
      targetLsn = 0; // A new primary's log may end below the last announced LSN.
      work.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void redoCopied(long fromLsn, byte[] redo) {
    received().ifPresent(received -> received.add(fromLsn, MemorySegment.ofArray(redo)));
  }

  private Optional<RecentRedo> received() {
    return Optional.ofNullable(instance).map(now -> now.engine().redo().received());
  }

  @Override
  public void announced(long durableLsn, long newCommitLsn, long newReleaseLsn) {
    if (durableLsn > applied.lsn() && !behind) {
      behindSinceNanos = clock.nanoTime();
      behind = true;
    }
    announcedLsn = durableLsn;
    commitLsn = newCommitLsn;
    lock.lock();
    try {
      targetLsn = durableLsn;
      releaseLsn = Math.max(releaseLsn, newReleaseLsn);
      work.signal();
    } finally {
      lock.unlock();
    }
  }

  // Thread-safe accessors.

  @Override
  public long appliedLsn() {
    return applied.lsn();
  }

  @Override
  public long oldestSnapshotLsn() {
    ReplicaInstance now = instance;
    return now == null ? 0 : now.engine().oldestSnapshot();
  }

  @Override
  public ReaderReport readers(long oldestSnapshotLsn) {
    ReplicaInstance now = instance;
    return now == null
        ? ReaderReport.NONE
        : new ReaderReport(
            now.engine().readerAt(oldestSnapshotLsn), now.engine().blockedDdlLocks());
  }

  @Override
  public long neededLsn() {
    return applied.lsn();
  }

  @Override
  public long clusterIdHigh() {
    Checkpoint known = startCheckpoint;
    return known == null ? 0 : known.clusterIdHigh();
  }

  @Override
  public long clusterIdLow() {
    Checkpoint known = startCheckpoint;
    return known == null ? 0 : known.clusterIdLow();
  }

  boolean awaitApplied(long lsn, long timeoutNanos) throws InterruptedException {
    return applied.await(lsn, timeoutNanos);
  }

  /** The current engine, or null if none is open. */
  ReplicaInstance instance() {
    return instance;
  }

  long announcedLsn() {
    return announcedLsn;
  }

  long commitLsn() {
    return commitLsn;
  }

  /** How long announced redo has been waiting to be applied. */
  long lagNanos() {
    return behind ? Math.max(0, clock.nanoTime() - behindSinceNanos) : 0;
  }

  long rejoins() {
    return rejoins;
  }

  String lastError() {
    return thread.error().orElse(lastError);
  }

  // The applier's thread.

  private record Work(Attachment attachment, long targetLsn, long releaseLsn) {}

  private Work awaitWork() {
    lock.lock();
    try {
      while (true) {
        if (closed) {
          return null;
        }
        boolean hasWork =
            instance != null
                && current != null
                && ((targetLsn > applied.lsn() && targetLsn > reachedLsn)
                    || Math.min(releaseLsn, applied.lsn()) > releasedLsn);
        if (pendingAttachment != null || hasWork) {
          Work next = new Work(pendingAttachment, targetLsn, releaseLsn);
          pendingAttachment = null;
          return next;
        }
        work.awaitUninterruptibly();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * The target of the last {@link #apply}. The applied LSN stays below it if it is inside a group.
   */
  private long reachedLsn;

  private long step() {
    Work next = awaitWork();
    if (next == null) {
      return BackgroundThread.FINISHED;
    }
    try {
      if (next.attachment != null) {
        adopt(next.attachment);
      }
      if (next.releaseLsn > releasedLsn) {
        releasedLsn = Math.min(next.releaseLsn, applied.lsn());
        releases.request(instance, releasedLsn);
      }
      apply(next.targetLsn);
    } catch (Throwable e) { // Even an Error: a new attachment discards all of the replica's state.
      discardState(e);
    }
    return 0;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the apply thread updates it.
  private void adopt(Attachment attachment) {
    if (current == null && !TimeSlice.shorten()) {
      LOG.debug("the applier keeps the default time slice, so its lag is higher on a busy host");
    }
    boolean newWriter = current != null && current.epoch() != attachment.epoch();
    current = attachment;
    boolean usable =
        instance != null
            && (attachment.continuous() || applied.lsn() >= attachment.checkpointLsn())
            && (!newWriter || instance.engine().redo().matchesVolume());
    if (!usable) {
      if (instance != null) {
        rejoins = rejoins + 1;
        LOG.warn(
            "the redo from LSN {} was removed or replaced; restarting from the checkpoint",
            applied.lsn());
        retire();
      }
      ReplicaEngine engine = ReplicaEngine.open(storage, config);
      startCheckpoint = engine.redo().startCheckpoint();
      instance = new ReplicaInstance(engine);
      reachedLsn = 0;
      releasedLsn = 0;
      redoFile = -1;
      publish(engine.appliedLsn());
      return;
    }
    ReplicaEngine engine = instance.engine();
    if (!attachment.continuous()) {
      engine.suspend();
    }
    if (newWriter) {
      engine.writerChanged();
    } else if (!attachment.continuous()) {
      engine.abortReaders(); // The primary has evicted this replica and released its snapshots.
    }
  }

  private void retire() {
    ReplicaInstance old = instance;
    instance = null;
    if (old != null) {
      old.retire();
    }
  }

  private void apply(long targetLsn) {
    ReplicaEngine engine = instance.engine();
    long before = -1;
    long limit = engine.appliedLsn();
    while (true) {
      openGate(engine);
      long at = engine.appliedLsn();
      if (at >= targetLsn || limit >= targetLsn || stopRequested()) {
        break;
      }
      // If the last step applied nothing, a group is larger than a step. Extend the limit until it
      // fits.
      limit = at == before ? limit + stepBytes : at + stepBytes;
      limit = Math.min(limit, targetLsn);
      before = at;
      refreshAtNewFile(limit);
      long reached = engine.applyTo(limit);
      Invariant.check(
          at <= reached && reached <= limit,
          "R1",
          "the applied LSN moved backwards or past the announced LSN");
      publish(engine.appliedLsn());
    }
    reachedLsn = targetLsn;
    if (applied.lsn() >= announcedLsn || reachedLsn >= announcedLsn) {
      behind = false;
    } else {
      behindSinceNanos = clock.nanoTime();
    }
    if (before < 0) {
      listener.applied(); // Nothing was applied, but the primary expects an acknowledgement.
    }
  }

  private boolean stopRequested() {
    lock.lock();
    try {
      return closed || pendingAttachment != null;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Marks the gate ready once reads are consistent. A checkpoint taken after the attachment can lie
   * at the serve LSN but before its TRX_STATE record, so that record must be awaited too.
   */
  private void openGate(ReplicaEngine engine) {
    if (current != null
        && engine.appliedLsn() >= current.serveLsn()
        && engine.knowsTransactions()
        && !gateOpened()) {
      if (!engine.ready()) {
        engine.serve();
      }
      gate.ready(current.generation());
    }
  }

  private boolean gateOpened() {
    return gate.ready() && gate.generation() == current.generation();
  }

  private void publish(long lsn) {
    applied.publish(lsn);
    listener.applied();
  }

  /** Refreshes the mount, which may not list the next redo file yet. */
  private void refreshAtNewFile(long limitLsn) {
    long number = limitLsn / startCheckpoint.redoFileBytes();
    if (number == redoFile) {
      return;
    }
    try {
      storage.volume().refresh();
      redoFile = number;
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the mount cannot be refreshed", e);
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only the apply thread updates it.
  private void discardState(Throwable e) {
    gate.shut();
    current = null;
    rejoins = rejoins + 1;
    try {
      retire();
    } catch (RuntimeException unclosed) {
      e.addSuppressed(unclosed);
    }
    lastError = e.toString();
    LOG.error("applying redo at LSN {} failed; restarting from the checkpoint", applied.lsn(), e);
    publish(0);
    listener.failed(e);
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      work.signal();
    } finally {
      lock.unlock();
    }
    thread.close();
    releases.close();
    retire();
  }
}
