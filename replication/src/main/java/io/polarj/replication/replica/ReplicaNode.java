package io.polarj.replication.replica;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.ReplicaMemory;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.loop.CoalescedTask;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.replication.ReplicationSettings;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read replica. Stays attached to the primary, applies its redo and provides a read-only {@link
 * Engine} that serves reads while the lease is valid. Its mount is read-only (R2). Thread-safe.
 */
public final class ReplicaNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaNode.class);
  private static final long LOOP_TIMEOUT_SECONDS = 5;

  private final EventLoop loop;
  private final long leaseMarginNanos;
  private final ServingGate gate;
  private final ReplicaApplier applier;
  private final ReplicaLink link;
  private final Supplier<Address> primary;
  private final ConsistentReads consistentReads;
  private final LeasedEngine engine;
  private final AtomicBoolean closed = new AtomicBoolean();

  private ReplicaNode(
      DatabaseStorage storage,
      Network network,
      EventLoop loop,
      Supplier<Address> primary,
      ReplicaLink.Identity identity,
      EngineConfig config,
      ReplicationSettings settings) {
    this.loop = loop;
    this.primary = primary;
    leaseMarginNanos = settings.leaseNanos() / 4;
    gate = new ServingGate(loop.clock());
    CoalescedTask reporting = new CoalescedTask(loop::execute, () -> link().appliedLsnAdvanced());
    applier =
        new ReplicaApplier(
            storage,
            config,
            settings.applyStepBytes(),
            gate,
            loop.clock(),
            new ReplicaApplier.Listener() {
              @Override
              public void applied() {
                reporting.request();
              }

              @Override
              public void failed(Throwable error) {
                loop.execute(() -> link().rejoin());
              }
            });
    link = new ReplicaLink(loop, network, primary, settings, identity, applier, gate, applier);
    consistentReads = new ConsistentReads(loop, link.strictReads(), applier);
    engine = new LeasedEngine(gate, applier, consistentReads, this::close);
  }

  private ReplicaLink link() {
    return link;
  }

  /**
   * Starts the replica without waiting for the primary. {@code network} must be bound to {@code
   * loop}. {@code primary} supplies the current address of the primary's {@code
   * PrimaryReplication}, or null if it is unknown.
   */
  public static ReplicaNode start(
      DatabaseStorage storage,
      Network network,
      EventLoop loop,
      Supplier<Address> primary,
      ReplicaLink.Identity identity,
      EngineConfig config,
      ReplicationSettings settings) {
    if (!storage.volume().readOnly()) {
      throw new IllegalArgumentException("a replica needs a read-only mount (R2)");
    }
    ReplicaNode node = new ReplicaNode(storage, network, loop, primary, identity, config, settings);
    node.applier.start();
    loop.execute(node.link::start);
    return node;
  }

  /** The read-only engine. It throws {@code NotServing} while the replica cannot serve reads. */
  public Engine engine() {
    return engine;
  }

  /** Lets strict reads ask the primary directly whenever it is one of these. */
  public void useLocalPrimaries(LocalPrimaries primaries) {
    consistentReads.localPosition(() -> primaries.commitPosition(primary.get()));
  }

  /** Whether the replica currently serves reads. */
  public boolean serving() {
    return gate.open();
  }

  /** Waits until the replica serves reads. Returns false on timeout. */
  public boolean awaitServing(long timeoutNanos) throws InterruptedException {
    return gate.awaitOpen(timeoutNanos);
  }

  /** Sets how long a read waits for a lease, as during a failover. The default is not to wait. */
  public void waitForLease(Duration limit) {
    gate.waitForLease(limit.toNanos(), leaseMarginNanos);
  }

  /** Looks up the primary's address again and attaches without delay. */
  public void redirect() {
    loop.execute(link::redirect);
  }

  /** When the last message from the primary arrived, or 0. Call on the loop. */
  public long heardAtNanos() {
    return link.heardAtNanos();
  }

  /**
   * Lends the cached pages, redo and catalog to a primary that starts on this node, after fencing.
   */
  public ReplicaMemory lend() {
    ReplicaInstance instance = applier.instance();
    if (instance == null || !instance.engine().redo().matchesVolume() || !instance.acquire()) {
      return ReplicaMemory.none();
    }
    return instance.engine().lend(instance::release);
  }

  public long appliedLsn() {
    return applier.appliedLsn();
  }

  /** Waits until redo up to the LSN has been applied. Returns false on timeout. */
  public boolean awaitApplied(long lsn, long timeoutNanos) throws InterruptedException {
    return applier.awaitApplied(lsn, timeoutNanos);
  }

  public ReplicaStatus status() {
    CompletableFuture<ReplicaLink.View> result = new CompletableFuture<>();
    loop.execute(() -> result.complete(link.view()));
    ReplicaLink.View view;
    try {
      view = result.get(LOOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading the replica's status", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the replica's event loop does not respond", e);
    }
    long applied = applier.appliedLsn();
    long durable = Math.max(applied, applier.announcedLsn());
    return new ReplicaStatus(
        gate.open(),
        view.attached(),
        view.primaryAddress(),
        view.primarySqlAddress(),
        view.epoch(),
        view.replicaId(),
        applied,
        durable,
        applier.commitLsn(),
        durable - applied,
        applier.lagNanos() / 1_000_000L,
        gate.leaseRemainingNanos() / 1_000_000L,
        view.attachments(),
        applier.rejoins(),
        view.refusal().isEmpty() ? applier.lastError() : view.refusal());
  }

  /** Stops serving reads and detaches from the primary. Open transactions get errors. */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    gate.shut();
    try {
      CompletableFuture.runAsync(link::stop, loop::execute)
          .get(LOOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("cannot detach: the event loop does not respond; the lease will expire instead");
    }
    applier.close();
  }

  /** Stops without notifying the primary, as in a crash. For tests. */
  public void abandon() {
    if (closed.compareAndSet(false, true)) {
      gate.shut();
      loop.execute(link::abandon);
      applier.close();
    }
  }
}
