package io.polarj.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.polarctrl.topology.Member;
import io.polarj.replication.failover.NodeAgent;
import io.polarj.replication.failover.NodeHost;
import io.polarj.replication.failover.PrimaryLease;
import io.polarj.replication.primary.Announcer;
import io.polarj.replication.primary.PrimaryLog;
import io.polarj.replication.primary.ReplicationBounds;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** One run of a database node: the production agent, announcer and link over a modelled engine. */
final class SimNode implements NodeHost {
  final Member member;
  final SimLoop loop;
  final SimReplica replica;
  boolean reachesStorage = true;

  private final FailoverWorld world;
  private final SimVolume volume;
  private final SimNetwork network;
  private Address primary;
  private long epoch;
  private long durableLsn;
  private boolean serving;
  private PrimaryLease lease;
  private Announcer announcer;
  private ReplicationBounds bounds = ReplicationBounds.HOLD;

  SimNode(FailoverWorld world, int number, long incarnation) {
    this.world = world;
    volume = world.volume;
    String name = "node-" + number;
    Address address = new Address(name, 1);
    member =
        new Member(
            name,
            Member.Phase.RUNNING,
            incarnation,
            incarnation,
            new Address("sql", number),
            address);
    loop = world.scheduler.newLoop(name, world.random.nextInt(101) - 50);
    replica =
        new SimReplica(
            incarnation,
            address,
            () -> primary,
            volume,
            loop,
            world.fabric,
            FailoverWorld.SETTINGS,
            world.random.split("replica" + incarnation));
    network = replica.network;
    NodeAgent agent =
        new NodeAgent(
            loop,
            network,
            FailoverWorld.CTRL,
            new NodeAgent.Candidacy(FailoverWorld.VOLUME, member, true, 3_000),
            FailoverWorld.SETTINGS,
            this);
    loop.execute(agent::start);
    loop.execute(this::runClients);
  }

  /** Whether the node would serve a client as the primary, even if its loop is paused. */
  boolean serves() {
    return !loop.dead() && serving && lease.held();
  }

  private boolean canWrite() {
    return !loop.dead()
        && announcer != null
        && reachesStorage
        && world.storageUp
        && epoch == volume.epoch;
  }

  private void runClients() {
    loop.schedule(world.random.nextLong(100_000_000L), this::runClients);
    if (serves() && canWrite()) {
      assertThat(durableLsn).as("a commit continues the log").isEqualTo(volume.durable);
      volume.durable = ++durableLsn;
      announcer.durableLsnAdvanced();
    }
    if (world.random.chance(0.3)) {
      replica.readStrictly();
      replica.readers.clear();
      replica.read();
    }
  }

  /** Flushes and purges all that the bounds allow. */
  void advanceToBounds() {
    if (canWrite()) {
      volume.flushed = Math.max(volume.flushed, Math.min(bounds.flushLsn(), durableLsn));
      volume.purged = Math.max(volume.purged, Math.min(bounds.purgeLsn(), durableLsn));
      volume.checkpoint = volume.flushed;
    }
  }

  void check() {
    if (serves() && durableLsn != volume.durable) {
      throw new AssertionError(member.name() + " serves as the primary but misses commits");
    }
    if (!loop.dead() && replica.gate.open() && volume.flushed > replica.applied) {
      throw new AssertionError(member.name() + " serves as a replica but can read future pages");
    }
  }

  @Override
  public Progress progress() {
    return new Progress(replica.gate.open(), replica.applied, replica.link.heardAtNanos());
  }

  @Override
  public void follow(Member next) {
    primary = next.replicationAddress();
    replica.link.redirect();
  }

  @Override
  public CompletableFuture<Long> fence(long afterEpoch) {
    return delay()
        .thenApply(_ -> world.issueEpoch(afterEpoch))
        .thenCompose(issued ->
            io(() -> {
              volume.epoch = Math.max(volume.epoch, issued);
              epoch = issued;
              return issued;
            }));
  }

  @Override
  public CompletableFuture<Void> recover(PrimaryLease granted) {
    CompletableFuture<Void> replayed = new CompletableFuture<>();
    loop.schedule(world.recoveryNanos, () -> replayed.complete(null));
    return replayed.thenCompose(_ -> startAnnouncing(granted));
  }

  private CompletableFuture<Void> startAnnouncing(PrimaryLease granted) {
    return io(() -> {
      if (epoch != volume.epoch || world.random.chance(world.recoveryFailureRate)) {
        throw new IllegalStateException("recovery failed");
      }
      lease = granted;
      durableLsn = volume.durable;
      announcer =
          new Announcer(loop, new Log(), FailoverWorld.SETTINGS, "sql:0", next -> bounds = next);
      announcer.start(true);
      network.listen(member.replicationAddress(), lease.guard(announcer::onMessage));
      return null;
    });
  }

  @Override
  public void serve(Set<String> leaseHolders) {
    announcer.inheritLeases(leaseHolders);
    serving = true;
  }

  @Override
  public CompletableFuture<Boolean> probe() {
    long probed = epoch;
    return io(() -> probed == volume.epoch);
  }

  @Override
  public CompletableFuture<Void> stepDown(boolean drain) {
    return delay()
        .thenRun(() -> {
          serving = false;
          if (announcer != null) {
            announcer.stop();
            announcer = null;
          }
        });
  }

  /** Runs a request once storage is reachable; both the request and its reply take time. */
  private <T> CompletableFuture<T> io(Supplier<T> request) {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    awaitStorage(reached);
    return reached
        .thenApply(_ -> request.get())
        .thenCompose(result -> delay().thenApply(_ -> result));
  }

  private void awaitStorage(CompletableFuture<Void> reached) {
    var _ =
        delay()
            .thenRun(() -> {
              if (reachesStorage && world.storageUp) {
                reached.complete(null);
              } else {
                awaitStorage(reached);
              }
            });
  }

  private CompletableFuture<Void> delay() {
    CompletableFuture<Void> elapsed = new CompletableFuture<>();
    loop.schedule(world.random.nextLong(world.maxStepNanos), () -> elapsed.complete(null));
    return elapsed;
  }

  private final class Log implements PrimaryLog {
    @Override
    public boolean awaitsReplicas() {
      return false;
    }

    @Override
    public boolean acceptsIdleReplicas() {
      return true;
    }

    @Override
    public long epoch() {
      return epoch;
    }

    @Override
    public long clusterIdHigh() {
      return 7;
    }

    @Override
    public long clusterIdLow() {
      return 8;
    }

    @Override
    public long durableLsn() {
      return durableLsn;
    }

    @Override
    public long commitLsn() {
      return durableLsn;
    }

    @Override
    public void readPosition(LongConsumer reply) {
      reply.accept(commitLsn());
    }

    @Override
    public long checkpointLsn() {
      return Math.min(volume.checkpoint, durableLsn);
    }
  }
}
