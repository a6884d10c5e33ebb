package io.polarj.server.node;

import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.polarj.backup.repository.KnownStores;
import io.polarj.engine.api.LogPosition;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.WriterLease;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.topology.Member;
import io.polarj.replication.failover.NodeAgent;
import io.polarj.replication.failover.NodeHost;
import io.polarj.replication.failover.PrimaryLease;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.monitor.MonitorService;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.role.Await;
import io.polarj.server.role.Reporter;
import io.polarj.server.role.ShortCircuit;
import io.polarj.server.role.VolumeAccess;
import io.polarj.server.route.ClientAcceptor;
import io.polarj.server.route.Endpoint;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.proxied.LinkServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database node. It starts as a follower, and its {@link NodeAgent} promotes and demotes it as
 * PolarCtrl directs. The agent runs on the node's loop; the blocking steps run in order on one
 * worker thread.
 */
public final class DatabaseNode implements ClientAcceptor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseNode.class);
  private static final Duration START_LIMIT = Duration.ofMinutes(5);
  private static final long MAINTENANCE_MILLIS = 500;
  private static final long CLEANUP_DELAY_MILLIS = 500;

  private final NodeEnvironment node;
  private final String name;
  private final Network network;
  private final PolarCtrlClient polarCtrl;
  private final long volumeId;
  private final ReplicationPort port;
  private final AuditSetup audit;
  private final SqlFront front;
  private final IdleWatch idle;
  private final LocalReplica replica;
  private final NodeAgent agent;
  private final Reporter reporter;
  private final NodeCaches caches;
  private final ScheduledExecutorService worker;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private volatile Runnable stopLinks = () -> {};
  private volatile WriterTerm term;
  private volatile boolean following;
  private volatile boolean stopping;
  private volatile boolean closed;

  /** The epoch of the promotion in progress, until its mount takes it over. */
  private volatile WriterLease granted;

  private volatile PromotionTimes times;

  /** Completes when the cleanup of the last term may begin. */
  private volatile CompletableFuture<Void> cleanupDue = CompletableFuture.completedFuture(null);

  private DatabaseNode(NodeEnvironment node, Network network) {
    this.node = node;
    this.network = network;
    name = node.spec().name();
    ClusterIdentity cluster = node.cluster();
    Settings settings = node.settings();
    polarCtrl = new PolarCtrlClient(node.loop(), network, cluster.polarCtrl());
    VolumeInfo volume =
        node.spec().number() == 0
            ? VolumeAccess.findOrCreate(polarCtrl, cluster, settings)
            : VolumeAccess.find(polarCtrl, cluster);
    volumeId = volume.id();
    audit = new AuditSetup(node);
    front = new SqlFront(node, audit.log());
    idle = new IdleWatch(node, front.sessions());
    replica = new LocalReplica(node, front);
    port = new ReplicationPort(network);
    if (cluster.instance().hasNodePorts()) {
      port.listen(
          node.replicationAddress(),
          new MonitorService(node.loop(), this::currentServer, this::writtenVolume));
    }

    Member self =
        new Member(
            name,
            Member.Phase.RUNNING,
            System.currentTimeMillis(),
            ProcessHandle.current().pid(),
            node.sqlAddress(),
            node.replicationAddress());
    agent =
        new NodeAgent(
            node.loop(),
            network,
            cluster.polarCtrl(),
            new NodeAgent.Candidacy(
                cluster.instance().election(),
                self,
                node.spec().promotable(),
                settings.get(FailoverKeys.FAILOVER_TIMEOUT).toMillis()),
            node.replication(),
            new Host());
    worker =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("node-" + name).factory());
    reporter = new Reporter(node.loop(), polarCtrl, cluster.clusterId(), this::report);
    front
        .globals()
        .limitCaches((current, wanted) ->
            CacheBudget.now(settings, agent.hostMembers()).refusal(current, wanted));
    caches =
        new NodeCaches(
            front.globals(),
            node.dataDirectory().resolve("hot-pages").resolve(name),
            this::servingEngines);
  }

  /** Creates a node, and the volume if this is node 0 of a new cluster. */
  public static DatabaseNode create(NodeEnvironment node) {
    Network network = node.networks().forNode(node.loop());
    try {
      return new DatabaseNode(node, network);
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
  }

  /** Joins the cluster and waits until the node serves in either role. */
  public void join() {
    audit.start();
    if (node.cluster().instance().hasNodePorts() && Epoll.isAvailable()) {
      LinkServer links =
          new LinkServer(
              () -> accepts(Endpoint.PRIMARY) ? server(Endpoint.PRIMARY) : null,
              replica::server,
              () ->
                  node.networks()
                      .localPrimaries()
                      .commitPosition(node.replicationAddress())
                      .orElse(LogPosition.NONE));
      stopLinks =
          ProxyRole.acceptLinks(node.cluster(), node.networks(), node.replicationAddress(), links);
    }
    node.loop().execute(agent::start);
    PeriodicTask.start(
        worker, this::maintain, MAINTENANCE_MILLIS, MAINTENANCE_MILLIS, TimeUnit.MILLISECONDS);
    Await.done("starting " + name, ready, START_LIMIT);
    caches.start();
  }

  /** The LSN that the node's replica has applied, while it serves. */
  OptionalLong replicaLsn() {
    NodeHost.Progress progress = replica.progress();
    return progress.serving() ? OptionalLong.of(progress.appliedLsn()) : OptionalLong.empty();
  }

  Address sqlAddress() {
    return agent.self().sqlAddress();
  }

  @Override
  public boolean accepts(Endpoint endpoint) {
    WriterTerm now = term;
    // Without its lease a primary may have a successor, which the client should reach instead.
    return server(endpoint) != null
        && (endpoint == Endpoint.REPLICA
            ? server(Endpoint.PRIMARY) == null
            : now != null && now.lease().held());
  }

  @Override
  public void accept(Endpoint endpoint, Channel client, Runnable onClose) {
    MySqlServer server = server(endpoint);
    if (server == null) {
      client.unsafe().closeForcibly();
      onClose.run();
    } else {
      server.adopt(client, endpoint != Endpoint.PRIMARY, onClose);
    }
  }

  private MySqlServer server(Endpoint endpoint) {
    if (endpoint == Endpoint.REPLICA) {
      return replica.server();
    }
    WriterTerm now = term;
    return now == null ? null : now.server();
  }

  private Optional<MySqlServer> currentServer() {
    return Optional.ofNullable(server(Endpoint.PRIMARY))
        .or(() -> Optional.ofNullable(replica.server()));
  }

  private List<NodeCaches.Serving> servingEngines() {
    Optional<NodeCaches.Serving> writer =
        Optional.ofNullable(term)
            .filter(now -> now.server() != null)
            .map(now -> new NodeCaches.Serving(now.service().engine(), now.access().fileSystem()));
    return Stream.concat(writer.stream(), replica.serving().stream()).toList();
  }

  private Optional<PfsVolume> writtenVolume() {
    return Optional.ofNullable(term).map(now -> now.access().fileSystem());
  }

  private List<ServiceInfo> report() {
    if (node.cluster().instance().isLocal()) {
      return List.of();
    }
    WriterTerm now = term;
    if (now == null) {
      return List.of(
          describe(idle.addTo(replica.report(), ready.isDone(), () -> InstanceRecord.NEVER)));
    }
    List<ServiceInfo> services = new ArrayList<>(now.service().standbyRequests().report());
    String domain = node.cluster().hosts().self().failureDomain();
    NodeReport report = idle.addTo(now.report(), ready.isDone(), now::idleUntilMillis);
    services.add(describe(report.with(ServiceInfo.WRITER_DOMAIN, domain)));
    return services;
  }

  private ServiceInfo describe(NodeReport ofRole) {
    NodeReport report = audit.addFailure(front.addConnectionLimit(ofRole));
    return Stream.concat(
            node.networks().certificateExpiry().stream(), front.certificateExpiry().stream())
        .min(Comparator.naturalOrder())
        .map(report::withCertificate)
        .orElse(report)
        .of(agent.self(), volumeId)
        .withName(node.cluster().instance().serviceName(name));
  }

  /** Starts or stops the replica to match the role, and resigns if the writer has failed. */
  private void maintain() {
    if (stopping) {
      return;
    }
    try {
      if (term == null && following) {
        replica.start();
        replica.followFormatLevel();
      } else if (term != null && !term.service().healthy()) {
        resign(term.lease(), false, "it can no longer write to the volume");
      } else if (term != null && term.server() != null) {
        replica.stopIfUnused();
        term.access().checkGrowth();
      }
    } catch (RuntimeException e) {
      LOG.warn("{} cannot maintain its replica or volume and will retry: {}", name, e.toString());
    }
  }

  private void resign(PrimaryLease lease, boolean drain, String reason) {
    node.loop().execute(() -> agent.resign(lease, drain, reason));
  }

  private void beginTerm(PrimaryLease lease) {
    VolumeAccess access =
        VolumeAccess.readWrite(
            name,
            node.cluster(),
            node.networks(),
            node.loop(),
            node.settings(),
            granted,
            ShortCircuit.forWriter(node.dataDirectory(), node.cluster(), node.settings()),
            replica.access());
    granted = null;
    times.ended("mount");
    try {
      term =
          new WriterTerm(
              new WriterContext(
                  node,
                  access,
                  KnownStores.on(access.fileSystem()),
                  port.forTerm(lease),
                  lease,
                  replica,
                  () -> resign(lease, true, "its role is changing"),
                  times),
              front);
      times.ended("services");
    } catch (RuntimeException e) {
      try (access) {
        throw e;
      }
    }
  }

  /**
   * Completes {@code halted} before the cleanup, which the successor need not wait for. After a
   * switchover, the cleanup would take processors from a successor on this host while the writers
   * wait. It is therefore delayed, unless this node stops or is appointed again.
   */
  private void endTerm(boolean drain, CompletableFuture<Void> halted) {
    WriterTerm old = term;
    if (granted != null) {
      var _ = granted.release();
      granted = null;
    }
    if (old != null) {
      attempt("stop writing", () -> old.halt(drain));
    }
    term = null;
    cleanupDue = new CompletableFuture<>();
    halted.complete(null);
    if (drain && !stopping && agent.hostMembers().size() > 1) {
      cleanupDue.completeOnTimeout(null, CLEANUP_DELAY_MILLIS, TimeUnit.MILLISECONDS).join();
    }
    if (old != null) {
      attempt("release the volume", old::abandon);
    }
    replica.termEnded();
    maintain();
  }

  /**
   * Fencing protects the data if a step of a demotion or stop fails, so the remaining steps still
   * run.
   */
  private void attempt(String step, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      LOG.warn("{} could not {} cleanly: {}", name, step, e.toString());
    }
  }

  private final class Host implements NodeHost {
    @Override
    public Progress progress() {
      Progress progress = replica.progress();
      if (progress.serving() && following) {
        ready.complete(null);
      }
      return stopping ? Progress.NONE : progress;
    }

    @Override
    public void follow(Member primary) {
      front.follow(primary, agent.self().sqlAddress().port());
      replica.follow(primary);
      following = !primary.name().equals(name);
      if (following) {
        worker.execute(DatabaseNode.this::maintain);
      }
    }

    @Override
    public CompletableFuture<Long> fence(long afterEpoch) {
      if (stopping) {
        return CompletableFuture.failedFuture(new IllegalStateException("the node is stopping"));
      }
      cleanupDue.complete(null);
      times = new PromotionTimes(node.loop().clock(), replica.progress().heardAtNanos());
      return WriterLease.acquire(node.loop(), polarCtrl, volumeId, name, true, afterEpoch, () -> {})
          .thenApply(lease -> {
            granted = lease;
            times.ended("fencing");
            return lease.epoch();
          });
    }

    @Override
    public CompletableFuture<Void> recover(PrimaryLease lease) {
      return CompletableFuture.runAsync(
              () -> {
                if (stopping) {
                  throw new IllegalStateException("the node is stopping");
                }
                beginTerm(lease);
              },
              worker)
          .whenComplete((_, error) -> {
            if (error != null) {
              ready.completeExceptionally(error);
            }
          });
    }

    @Override
    public void serve(Set<String> leaseHolders) {
      Set<String> holders = new TreeSet<>(leaseHolders);
      if (!replica.started()) {
        holders.remove(name);
      }
      term.serve(holders);
      times.ended("lease wait");
      LOG.info("the promotion of {} took {}", name, times);
      ready.complete(null);
    }

    @Override
    public CompletableFuture<Boolean> probe() {
      WriterTerm now = term;
      return CompletableFuture.supplyAsync(
          () -> now != null && now.probe(), Thread::startVirtualThread);
    }

    @Override
    public CompletableFuture<Void> stepDown(boolean drain) {
      CompletableFuture<Void> halted = new CompletableFuture<>();
      worker.execute(() -> {
        if (!closed) {
          endTerm(drain, halted);
        }
      });
      return halted;
    }
  }

  /** The agent runs until the end: flushing needs the lease to hear the replicas. */
  @Override
  public void close() {
    stopping = true;
    cleanupDue.complete(null);
    caches.close();
    if (ready.state() == Future.State.SUCCESS) {
      attempt(
          "move its clients away",
          () ->
              new PlannedStop(node, network, agent)
                  .run(() -> server(Endpoint.PRIMARY), replica::server));
    }
    closed = true;
    reporter.close();
    replica.stopWaitingForStorage();
    WriterTerm now = term;
    if (now != null) {
      now.stopWaitingForStorage();
    }
    try {
      CompletableFuture.runAsync(this::stopServices, worker).join();
    } finally {
      audit.stop();
      CompletableFuture.runAsync(agent::stop, node.loop()::execute).join();
      worker.shutdown();
      stopLinks.run();
      network.close();
    }
  }

  private void stopServices() {
    if (term != null) {
      term.closeClients();
    }
    attempt("stop its replica", replica::stop);
    if (term != null) {
      term.close();
    }
  }
}
