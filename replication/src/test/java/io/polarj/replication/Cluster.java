package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.ReplicaMemory;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.replication.primary.PrimaryReplication;
import io.polarj.replication.protocol.ReplicationMessage.RedoCopy;
import io.polarj.replication.replica.ReplicaLink;
import io.polarj.replication.replica.ReplicaNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A primary and replicas in this JVM, all over one directory. */
final class Cluster implements AutoCloseable {
  static final Address PRIMARY = new Address("primary", 1);
  static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** No lease or limit expires unless a test skips time. */
  static final ReplicationSettings PATIENT =
      ReplicationSettings.defaults()
          .withLease(300_000, 10_000, 200)
          .withLimits(TimeUnit.DAYS.toMillis(10_000), 256L << 20);

  private final AtomicLong skippedNanos = new AtomicLong();
  private final Clock clock =
      new Clock() {
        @Override
        public long nanoTime() {
          return SystemClock.INSTANCE.nanoTime() + skippedNanos.get();
        }

        @Override
        public long wallMillis() {
          return SystemClock.INSTANCE.wallMillis();
        }
      };

  private final Path directory;
  private final ReplicationSettings settings;
  private final InProcessHub hub = new InProcessHub();
  private final List<Replica> replicas = new ArrayList<>();
  private long nodeIds;
  private PrimaryEngine engine;
  private PrimaryReplication replication;
  private ThreadLoop loop;
  private InProcessNetwork network;
  private LocalFileSystem files;

  /** A replica with its loop, network and mount. */
  record Replica(ReplicaNode node, ThreadLoop loop, InProcessNetwork network, ReadOnlyGuard files)
      implements AutoCloseable {
    Engine engine() {
      return node.engine();
    }

    /** Stops without notifying the primary, as in a crash. */
    void kill() throws IOException {
      node.abandon();
      end();
    }

    @Override
    public void close() throws IOException {
      node.close();
      end();
    }

    private void end() throws IOException {
      network.close();
      loop.close();
      files.close();
    }
  }

  private record LosingCopies(Network inner) implements Network {
    @Override
    public void listen(Address address, MessageHandler handler) {
      inner.listen(address, handler);
    }

    @Override
    public Link connect(Address peer, MessageHandler answers) {
      return inner.connect(
          peer,
          (from, message) -> {
            if (!(message instanceof RedoCopy)) {
              answers.onMessage(from, message);
            }
          });
    }

    @Override
    public void close() {
      inner.close();
    }
  }

  Cluster(Path directory, ReplicationSettings settings) throws IOException {
    this(directory, settings, FormatLevel.NEWEST);
  }

  Cluster(Path directory, ReplicationSettings settings, FormatLevel level) throws IOException {
    this.directory = directory;
    this.settings = settings;
    files = new LocalFileSystem(directory, false);
    startPrimary(StoredDatabase.create(files, EngineConfig.small(), level), false);
  }

  private void startPrimary(PrimaryEngine started, boolean replicasMayExist) {
    engine = started;
    loop = ThreadLoop.start("primary", IdleMode.BLOCK, clock);
    network = new InProcessNetwork(hub, loop);
    replication =
        PrimaryReplication.start(
            engine.redo(),
            engine.bounds(),
            network,
            loop,
            PRIMARY,
            "primary:3306",
            replicasMayExist,
            settings);
  }

  PrimaryEngine primary() {
    return engine;
  }

  PrimaryReplication replication() {
    return replication;
  }

  /**
   * Kills or stops the primary and starts it again over the same directory, past its grace period.
   */
  void restartPrimary(boolean crash) throws IOException {
    restartPrimary(crash, () -> {});
  }

  /** Also runs an action while there is no primary. */
  void restartPrimary(boolean crash, Runnable meanwhile) throws IOException {
    stopPrimary(crash);
    meanwhile.run();
    files = new LocalFileSystem(directory, false);
    startPrimary(StoredDatabase.openHeld(files, EngineConfig.small()), true);
    skipLeases();
  }

  /** Crashes the primary and recovers from what the replica has in memory. */
  WarmStart promote(Replica replica) throws IOException {
    stopPrimary(true);
    files = new LocalFileSystem(directory, false);
    ReplicaMemory lent = replica.node().lend();
    startPrimary(
        StoredDatabase.openHeld(DatabaseStorage.onVolume(files), EngineConfig.small(), lent), true);
    skipLeases();
    return lent.warmStart();
  }

  private void stopPrimary(boolean crash) throws IOException {
    if (crash) {
      engine.abandon();
    } else {
      engine.close();
    }
    replication.close();
    network.close();
    loop.close();
    files.close();
  }

  /** Adds a replica and waits until it serves. */
  Replica replica() throws Exception {
    return replica(_ -> {});
  }

  /** {@code reads} receives the path of each read of storage, and may delay or fail it. */
  Replica replica(Consumer<String> reads) throws Exception {
    return replica(reads, UnaryOperator.identity());
  }

  /** Like {@link #replica(Consumer)}, but the replica reads all redo from storage. */
  Replica replicaThatMissesCopies(Consumer<String> reads) throws Exception {
    return replica(reads, LosingCopies::new);
  }

  private Replica replica(Consumer<String> reads, UnaryOperator<Network> faults) throws Exception {
    long id = ++nodeIds;
    ReadOnlyGuard guard = new ReadOnlyGuard(new LocalFileSystem(directory, false), reads);
    ThreadLoop own = ThreadLoop.start("replica-" + id, IdleMode.BLOCK, clock);
    InProcessNetwork ownNetwork = new InProcessNetwork(hub, own);
    ReplicaNode node =
        ReplicaNode.start(
            DatabaseStorage.onVolume(guard),
            faults.apply(ownNetwork),
            own,
            () -> PRIMARY,
            new ReplicaLink.Identity(id, "replica-" + id, "replica-" + id + ":3306"),
            // A small pool forces evictions, so pages are read from storage and need pending redo.
            EngineConfig.small().withBufferPoolBytes(1 << 20),
            settings);
    Replica replica = new Replica(node, own, ownNetwork, guard);
    replicas.add(replica);
    assertThat(node.awaitServing(LONG_NANOS)).as("%s", node.status()).isTrue();
    return replica;
  }

  void forget(Replica replica) {
    replicas.remove(replica);
  }

  /** Waits until the replica has applied all current commits. */
  void catchUp(Replica replica) throws InterruptedException {
    engine.kernel().redo().flush();
    long lsn = engine.redo().durableLsn();
    assertThat(replica.node().awaitApplied(lsn, LONG_NANOS))
        .as("%s waits for %s", replica.node().status(), lsn)
        .isTrue();
  }

  /**
   * Skips a heartbeat at a time, and waits for all loops, so that running nodes keep their leases.
   */
  void skipTimeUntil(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      skippedNanos.addAndGet(settings.heartbeatNanos());
      awaitTimers(loop);
      replicas.forEach(replica -> awaitTimers(replica.loop()));
    }
  }

  /** Outlasts the leases of a stopped primary, and the grace period of its successor. */
  void skipLeases() {
    long end = skippedNanos.get() + 2 * settings.leaseNanos();
    skipTimeUntil(() -> skippedNanos.get() >= end);
  }

  /** Runs an action that waits for a lease to expire. */
  void skipTimeDuring(Runnable action) {
    CompletableFuture<Void> result = CompletableFuture.runAsync(action);
    skipTimeUntil(result::isDone);
    result.join();
  }

  private static void awaitTimers(ThreadLoop loop) {
    if (!loop.ended()) {
      CompletableFuture<Void> reached = new CompletableFuture<>();
      loop.schedule(0, () -> reached.complete(null));
      assertThat(reached).succeedsWithin(LONG_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  static Transaction begin(Engine engine) {
    return engine.begin(IsolationLevel.REPEATABLE_READ, false);
  }

  @Override
  public void close() throws Exception {
    for (Replica replica : replicas) {
      replica.close();
      assertThat(replica.files().attempts()).as("attempts of a replica to write (R2)").isZero();
    }
    // A replica that stops while it attaches cannot detach, and its lease holds the final flush.
    skipTimeUntil(() -> replication.replicas().isEmpty());
    stopPrimary(false);
  }
}
