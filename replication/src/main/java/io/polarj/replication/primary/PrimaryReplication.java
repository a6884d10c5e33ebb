package io.polarj.replication.primary;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.DdlBarrier;
import io.polarj.engine.instance.EngineBounds;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.CoalescedTask;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.replication.ReplicationSettings;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Connects an {@link Announcer} to the primary's engine. Engine threads read the bounds that the
 * announcer published last.
 *
 * <p>Close the engine first: its final flush needs the replicas to keep following.
 */
public final class PrimaryReplication implements AutoCloseable {
  private static final long STATUS_TIMEOUT_SECONDS = 5;

  private final EventLoop loop;
  private final Announcer announcer;
  private final CoalescedTask announcing;
  private final CoalescedTask hurrying;
  private final CoalescedTask forcing;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition boundsChanged = lock.newCondition();
  private volatile ReplicationBounds bounds = ReplicationBounds.HOLD;
  private volatile int waiters;
  private volatile boolean closed;

  private record EngineLog(
      RedoFeed redo, EngineBounds engineBounds, Checkpoint opened, BooleanSupplier awaited)
      implements PrimaryLog {
    @Override
    public long epoch() {
      return opened.epoch();
    }

    @Override
    public long clusterIdHigh() {
      return opened.clusterIdHigh();
    }

    @Override
    public long clusterIdLow() {
      return opened.clusterIdLow();
    }

    @Override
    public long durableLsn() {
      return redo.durableLsn();
    }

    @Override
    public byte[] recentRedo(long fromLsn, long toLsn) {
      return redo.formatLevel().atLeast(FormatLevel.V0_3)
          ? redo.recentRedo(fromLsn, toLsn)
          : new byte[0];
    }

    @Override
    public boolean acceptsIdleReplicas() {
      return redo.formatLevel().atLeast(FormatLevel.V0_5);
    }

    @Override
    public boolean awaitsReplicas() {
      return awaited.getAsBoolean() || engineBounds.statementsAwaitFrames();
    }

    @Override
    public boolean awaitsCheckpoint() {
      return engineBounds.writersAwaitCheckpoint();
    }

    @Override
    public long commitLsn() {
      return Math.max(0, engineBounds.durableCommitLsn());
    }

    @Override
    public void readPosition(LongConsumer reply) {
      reply.accept(commitLsn());
    }

    @Override
    public long checkpointLsn() {
      return redo.checkpoint().lsn();
    }
  }

  private PrimaryReplication(
      RedoFeed redo,
      EngineBounds engineBounds,
      EventLoop loop,
      ReplicationSettings settings,
      String sqlAddress) {
    this.loop = loop;
    announcer =
        new Announcer(
            loop,
            new EngineLog(redo, engineBounds, redo.checkpoint(), () -> waiters > 0),
            settings,
            sqlAddress,
            this::publish);
    announcing = new CoalescedTask(loop::execute, announcer::durableLsnAdvanced);
    hurrying = new CoalescedTask(loop::execute, announcer::hurry);
    forcing = new CoalescedTask(loop::execute, announcer::announceNow);
  }

  /**
   * Installs the bounds in the engine and starts to accept replicas.
   *
   * @param engineBounds of an engine opened with {@code openHeld} unless the volume is new, because
   *     replicas may still be reading under the previous primary's leases
   * @param network bound to {@code loop}
   * @param listen the address at which replicas attach
   * @param sqlAddress this primary's client address, which is passed on to the replicas
   * @param replicasMayExist false for a newly created volume; if true, nothing is flushed or purged
   *     until the previous primary's leases have expired
   */
  public static PrimaryReplication start(
      RedoFeed redo,
      EngineBounds engineBounds,
      Network network,
      EventLoop loop,
      Address listen,
      String sqlAddress,
      boolean replicasMayExist,
      ReplicationSettings settings) {
    PrimaryReplication replication =
        new PrimaryReplication(redo, engineBounds, loop, settings, sqlAddress);
    engineBounds.flushBound(() -> {
      long flushLsn = replication.bounds.flushLsn();
      if (flushLsn < redo.durableLsn()) {
        replication.hurry();
      }
      return flushLsn;
    });
    engineBounds.paceWriters(() -> replication.bounds.pacedLsn(), settings.maxLagBytes());
    redo.hold(() -> replication.bounds.retainLsn());
    engineBounds.releaseStartupRedoHold();
    engineBounds.purgeHorizon().addRemoteHold(() -> replication.bounds.purgeHold());
    engineBounds.purgeHorizon(() -> replication.bounds.flushLsn());
    engineBounds.ddlBarrier(replication.new ReplicaDdlBarrier());
    redo.onDurable(_ -> replication.scheduleAnnouncement());
    loop.execute(() -> replication.announcer.start(replicasMayExist));
    network.listen(listen, replication.announcer::onMessage);
    return replication;
  }

  /** Called by the thread that wrote the log. Calls are coalesced into one task on the loop. */
  private void scheduleAnnouncement() {
    if (!closed) {
      announcing.request();
    }
  }

  /** See {@link Announcer#announceNow}. Thread-safe. */
  public void announceNow() {
    if (!closed) {
      forcing.request();
    }
  }

  private void hurry() {
    if (!closed) {
      hurrying.request();
    }
  }

  private void publish(ReplicationBounds next) {
    bounds = next;
    if (waiters > 0) {
      lock.lock();
      try {
        boundsChanged.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }

  /** See {@link Announcer#inheritLeases}. */
  public void inheritLeases(Set<String> holders) {
    loop.execute(() -> announcer.inheritLeases(holders));
  }

  public ReplicationBounds bounds() {
    return bounds;
  }

  /**
   * Waits until every replica has applied redo up to the LSN or has been evicted. Returns false on
   * timeout. After startup, this includes waiting for the previous primary's leases.
   */
  public boolean awaitReplicas(long lsn, long timeoutNanos) throws InterruptedException {
    return awaitBounds(now -> now.appliedLsn() >= lsn, timeoutNanos);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Updated under the lock.
  private boolean awaitBounds(Predicate<ReplicationBounds> reached, long timeoutNanos)
      throws InterruptedException {
    hurry();
    lock.lock();
    try {
      waiters++;
      long left = timeoutNanos;
      while (!reached.test(bounds) && left > 0) {
        left = boundsChanged.awaitNanos(left);
      }
      return reached.test(bounds);
    } finally {
      waiters--;
      lock.unlock();
    }
  }

  /**
   * Waits until no replica can serve a catalog older than the LSN (R6). By then each replica has
   * applied that LSN, will not serve before it has, or has been evicted. The wait needs no timeout,
   * because a replica that stops responding or making progress loses its lease.
   */
  @SuppressWarnings("NonAtomicVolatileUpdate") // Updated under the lock.
  private void awaitDdlApplied(long lsn) {
    hurry();
    lock.lock();
    try {
      waiters++;
      while (bounds.flushLsn() < lsn) {
        if (closed) {
          throw new EngineException.NotServing(
              "the change is durable, but this primary stopped before every replica had applied it");
        }
        boundsChanged.awaitUninterruptibly();
      }
    } finally {
      waiters--;
      lock.unlock();
    }
  }

  private final class ReplicaDdlBarrier implements DdlBarrier {
    @Override
    public LockState awaitLock(long lockId, long lsn, long timeoutNanos) {
      if (closed) {
        throw new EngineException.NotServing("this primary stopped while DDL waited for replicas");
      }
      try {
        awaitBounds(now -> now.lockState(lockId, lsn).granted(), timeoutNanos);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new EngineException.Interrupted();
      }
      return bounds.lockState(lockId, lsn);
    }

    @Override
    public void await(long lsn) {
      awaitDdlApplied(lsn);
    }
  }

  /** The replicas that are currently attached. */
  public List<AttachedReplica> replicas() {
    CompletableFuture<List<AttachedReplica>> result = new CompletableFuture<>();
    loop.execute(() -> result.complete(announcer.replicas()));
    try {
      return result.get(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while listing the replicas", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the replication event loop does not respond", e);
    }
  }

  /** The bounds stay in force, so close the engine first. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      boundsChanged.signalAll();
    } finally {
      lock.unlock();
    }
    loop.execute(announcer::stop);
  }
}
