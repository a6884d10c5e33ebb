package io.polarj.server.node;

import io.polarj.binlog.follow.BinlogFollower;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.recovery.FenceProbe;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.replication.failover.PrimaryLease;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.Instance;
import io.polarj.server.config.StartException;
import io.polarj.server.config.StopProgress;
import io.polarj.server.role.VolumeAccess;
import io.polarj.sql.exec.ReplicationSource;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.scheduler.EventScheduler;
import io.polarj.sql.session.DetachedBranches;
import io.polarj.sql.session.UserLocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The resources of one term as the volume's writer: the mount, the service and its clients. */
final class WriterTerm {

  /** Less freed space is not worth delaying a stop; the next start discards it. */
  private static final long MIN_BYTES_TO_DISCARD_AT_STOP = 8 << 20;

  /** The time that proxied sessions get to reclaim their user locks on a new primary. */
  private static final Duration USER_LOCK_GRACE = Duration.ofSeconds(3);

  /** A switchover leaves a longer rollback of the applier to the next primary. */
  private static final Duration APPLIER_STOP_LIMIT = Duration.ofSeconds(1);

  private static final Duration APPLIER_CLOSE_LIMIT = Duration.ofSeconds(10);

  private final WriterContext context;
  private final WriterService service;
  private final MySqlServer server;
  private final EventScheduler events;
  private final Optional<BinlogFollower> follower;
  private final ColdRegistration coldRegistration;
  private volatile boolean serving;
  private volatile Long probeStartNanos;

  WriterTerm(WriterContext context, SqlFront front) {
    this.context = context;
    coldRegistration = new ColdRegistration(context);
    service = openService(context, coldRegistration);
    coldRegistration.start(service.engine());
    long waitNanos = context.node().settings().get(FailoverKeys.FAILOVER_READ_WAIT).toNanos();
    server =
        front.serve(
            service.engine(),
            () -> context.lease().await(waitNanos),
            service::source,
            service.standbyRequests(),
            service
                .source()
                .map(ReplicationSource::address)
                .orElse(context.node().primarySqlAddress()));
    events = new EventScheduler(server);
    ClusterIdentity cluster = context.node().cluster();
    follower =
        service.engine().readOnly()
            ? Optional.empty()
            : Optional.of(
                BinlogFollower.open(
                    server.context().services(), server.context().engine(), followerName(cluster)));
  }

  /**
   * A copy must not resume its original's replication, even under the original's name. A branch
   * always comes from the default instance, and keeps the form that release 0.5 has stored.
   */
  private static String followerName(ClusterIdentity cluster) {
    boolean branch = cluster.volume().startsWith(Instance.BRANCH_PREFIX);
    return Long.toHexString(branch ? cluster.clusterId() : cluster.instanceId())
        + "/"
        + cluster.volume();
  }

  private static WriterService openService(WriterContext context, ColdRegistration cold) {
    try {
      Optional<StandbyMarker> marker = StandbyMarker.read(context.access().fileSystem());
      return marker.isPresent()
          ? new StandbyService(context, Address.parse(marker.get().source()))
          : new PrimaryService(context, cold);
    } catch (IOException | EngineException e) {
      throw new StartException("cannot open the database: " + e.getMessage(), e);
    }
  }

  WriterService service() {
    return service;
  }

  VolumeAccess access() {
    return context.access();
  }

  PrimaryLease lease() {
    return context.lease();
  }

  void serve(Set<String> leaseHolders) {
    service.inheritLeases(leaseHolders);
    if (context.replica().started()) {
      userLocks().beginGrace(USER_LOCK_GRACE);
    }
    if (!service.engine().readOnly()) {
      detachedBranches().adopt(service.engine().xaBranches());
    }
    serving = true;
    if (!service.engine().readOnly()) {
      events.start();
    }
    follower.ifPresent(BinlogFollower::resume);
  }

  private DetachedBranches detachedBranches() {
    return server.context().services().sessions().detachedBranches();
  }

  private UserLocks userLocks() {
    return server.context().services().sessions().userLocks();
  }

  /** The server for new clients; null before the promotion has ended and after a demotion. */
  MySqlServer server() {
    return serving ? server : null;
  }

  /** Writes one block under this term's epoch. Returns false if storage has fenced it. */
  boolean probe() {
    probeStartNanos = System.nanoTime();
    try {
      return !FenceProbe.isFenced(context.access().fileSystem());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      probeStartNanos = null;
    }
  }

  /** See {@link WriterService#idleUntilMillis}. */
  long idleUntilMillis() {
    return !serving || events.hasWork() || follower.filter(BinlogFollower::running).isPresent()
        ? 0
        : service.idleUntilMillis();
  }

  NodeReport report() {
    NodeReport report = service.report();
    Long since = probeStartNanos;
    return since != null && System.nanoTime() - since > CommitStall.LIMIT_NANOS
        ? report.waitingForStorage()
        : report;
  }

  /** Disconnects the clients and stops writing. Call {@link #abandon} next. */
  void halt(boolean drain) {
    serving = false;
    events.close();
    boolean applierEnded = stopFollowing(drain ? APPLIER_STOP_LIMIT : Duration.ZERO);
    boolean idle = drain && drainClients() && applierEnded;
    server.disconnect();
    stopWaitingForStorage();
    service.halt(idle);
  }

  /** A cluster that becomes a standby has no primary that could continue a transaction. */
  private boolean drainClients() {
    Duration limit = context.node().settings().get(FailoverKeys.DRAIN_TIMEOUT);
    return service.standbyRequests().changesRole() ? server.drain(limit) : server.handOver(limit);
  }

  private boolean stopFollowing(Duration limit) {
    return follower.map(running -> running.close(limit)).orElse(true);
  }

  void stopWaitingForStorage() {
    context.access().restoreTimeout();
  }

  void abandon() {
    end(service::abandon);
  }

  void close() {
    end(() -> {
      reporting(service::stopProgress, service::close);
      context.access().fileSystem().awaitRest(MIN_BYTES_TO_DISCARD_AT_STOP);
    });
  }

  private void reporting(Supplier<String> state, Runnable work) {
    try (StopProgress _ =
        StopProgress.report(context.node().dataDirectory().resolve("log"), state)) {
      work.run();
    }
  }

  /** Ends the sessions at shutdown, while the engines that they use are still open. */
  void closeClients() {
    serving = false;
    events.close();
    service.abortCommitWaits();
    reporting(() -> "ending client sessions", server::closeClients);
    reporting(() -> "stopping replication from MySQL", () -> stopFollowing(APPLIER_CLOSE_LIMIT));
  }

  private void end(Runnable stopService) {
    try (VolumeAccess _ = context.access();
        Network _ = context.network();
        coldRegistration;
        server) {
      closeClients();
      userLocks().forgetMoved();
      detachedBranches().clear();
      stopService.run();
    }
  }
}
