package io.polarj.polarctrl.state;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.CreateVolume;
import io.polarj.polarctrl.protocol.CtrlReply;
import io.polarj.polarctrl.protocol.CtrlRequest;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.FilesChanged;
import io.polarj.polarctrl.protocol.FindVolume;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.polarctrl.protocol.ReadLogGrant;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.protocol.ReleaseWriter;
import io.polarj.polarctrl.protocol.RenewWriter;
import io.polarj.polarctrl.protocol.ReplaceLogGrant;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.ServiceHeartbeat;
import io.polarj.polarctrl.protocol.ServiceHeartbeatReply;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.polarctrl.protocol.StatusRequest;
import io.polarj.polarctrl.protocol.WatchRoutes;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.IoTable;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.node.ServiceTable;
import io.polarj.polarctrl.state.node.ShareTable;
import io.polarj.polarctrl.state.placement.Placement;
import io.polarj.polarctrl.state.repair.ChunkLoss;
import io.polarj.polarctrl.state.repair.DivergentReplicas;
import io.polarj.polarctrl.state.repair.LeaderBalancer;
import io.polarj.polarctrl.state.repair.MovePlanner;
import io.polarj.polarctrl.state.repair.Mover;
import io.polarj.polarctrl.state.repair.OrphanTable;
import io.polarj.polarctrl.state.repair.PartialChunks;
import io.polarj.polarctrl.state.repair.PlanTable;
import io.polarj.polarctrl.state.repair.ReplicaRebuild;
import io.polarj.polarctrl.state.repair.SurvivorMerge;
import io.polarj.polarctrl.state.repair.WriterAffinity;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.ElectionStorage;
import io.polarj.polarctrl.state.volume.InstanceTable;
import io.polarj.polarctrl.state.volume.LogGrants;
import io.polarj.polarctrl.state.volume.RouteWatchers;
import io.polarj.polarctrl.state.volume.SnapshotNames;
import io.polarj.polarctrl.state.volume.SnapshotTable;
import io.polarj.polarctrl.state.volume.TemporarySnapshots;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.state.volume.VolumeCreator;
import io.polarj.polarctrl.state.volume.VolumeOrders;
import io.polarj.polarctrl.state.volume.VolumeTable;
import io.polarj.polarctrl.state.volume.WriterTable;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredNode;
import io.polarj.polarctrl.store.StoredState;
import io.polarj.polarctrl.topology.Coordinator;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.DiskShares;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeHeartbeatReply;
import io.polarj.storage.protocol.StorageMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * PolarCtrl's state machine: it receives messages and ticks, and sends messages. Confined to one
 * loop.
 *
 * <p>Durable state is saved before any reply reveals it. After a restart, heartbeats restore the
 * rest.
 */
public final class ControlPlane {
  private static final Logger LOG = LoggerFactory.getLogger(ControlPlane.class);
  private static final int MAX_STATE_CHARS = 200;

  private final CtrlSettings settings;
  private final Clock clock;
  private final CtrlStore store;
  private final ServiceTable services;
  private final NodeTable nodes;
  private final ReportTable reports;
  private final ShareTable shares;
  private final ControlCalls calls;
  private final VolumeTable volumes;
  private final VolumeCreator creator;
  private final WriterTable writers;
  private final SnapshotTable snapshots;
  private final SnapshotNames names;
  private final TemporarySnapshots temporary;
  private final IoTable io = new IoTable();
  private final RouteWatchers watchers;
  private final OrphanTable orphans;
  private final VolumeOrders orders;
  private final PlanTable plans;
  private final Mover mover;
  private final MovePlanner planner;
  private final WriterAffinity affinity;
  private final DivergentReplicas divergent;
  private final ChunkLoss losses;
  private final SurvivorMerge survivors;
  private final PartialChunks partial;
  private final LogGrants logGrants;
  private final InstanceTable instances;
  private final InstanceVolumes instanceVolumes;
  private final InstanceRequests instanceRequests;
  private final InstanceSleep instanceSleep;
  private final InstanceRelocation instanceRelocation;
  private final Operator operator;
  private final Coordinator coordinator;

  /** {@code toNode} sends to the ChunkServer at that address. */
  public ControlPlane(
      CtrlSettings settings,
      Clock clock,
      CtrlStore store,
      BiConsumer<Address, StorageMessage> toNode) {
    this.settings = settings;
    this.clock = clock;
    this.store = store;
    long timeoutNanos = settings.requestTimeoutMillis() * 1_000_000L;
    long lossNanos = settings.moves().lossMillis() * 1_000_000L;
    nodes = new NodeTable(settings.nodeTimeoutMillis() * 1_000_000L, lossNanos);
    nodes.requestsBy(node -> io.on(node, clock.nanoTime()).requests());
    reports = new ReportTable();
    shares = new ShareTable(settings.nodeTimeoutMillis() * 1_000_000L);
    services = new ServiceTable(settings.serviceLeaseMillis() * 1_000_000L);
    calls =
        new ControlCalls(
            nodes,
            toNode,
            settings.retryMillis() * 1_000_000L,
            settings.callsInFlight(),
            clock.wallMillis() << 20);
    ChunkHealth health = new ChunkHealth(nodes, reports, lossNanos);
    Placement placement =
        new Placement(settings.moves().sharedHosts(), settings.moves().overcommit());
    volumes = new VolumeTable(nodes, reports, health, store);
    creator = new VolumeCreator(volumes, nodes, reports, calls, store, placement, timeoutNanos);
    writers = new WriterTable(volumes, reports, calls, store, settings);
    snapshots = new SnapshotTable(volumes, reports, calls, store);
    writers.rejectWhile(snapshots::restoring);
    watchers = new RouteWatchers(WatchRoutes.LEASE_MILLIS * 1_000_000L);
    ControlParts parts =
        new ControlParts(
            settings, clock, store, nodes, reports, shares, health, calls, volumes, creator);
    names = new SnapshotNames(parts, snapshots, toNode);
    temporary = new TemporarySnapshots(parts, snapshots, services);
    orphans = new OrphanTable(parts, toNode);
    orders = new VolumeOrders(parts, toNode);
    plans = new PlanTable(store, reports, settings.moves());
    mover = new Mover(parts, plans, orphans, toNode);
    affinity = new WriterAffinity(parts, io);
    LeaderBalancer leaders = new LeaderBalancer(parts, plans, affinity, toNode);
    planner = new MovePlanner(parts, plans, mover, orphans, leaders);
    divergent = new DivergentReplicas(parts, plans, new ReplicaRebuild(parts, plans, planner));
    Views views = new Views(parts, plans, planner, orphans, orders, io);
    VolumeDeletion deletion = new VolumeDeletion(parts, orders, mover, orphans, snapshots, writers);
    losses = new ChunkLoss(parts, plans, orphans, toNode);
    survivors = new SurvivorMerge(parts, losses, toNode);
    partial = new PartialChunks(parts, losses);
    logGrants = new LogGrants(volumes, nodes, store);
    instances = new InstanceTable(store);
    operator =
        new Operator(
            parts, plans, mover, planner, views, snapshots, orders, deletion, losses, survivors,
            services, logGrants, instances);
    instanceVolumes = new InstanceVolumes(instances, volumes, operator, deletion);
    HostPresence hosts = new HostPresence();
    instanceSleep = new InstanceSleep(instances, services, hosts);
    instanceRelocation = new InstanceRelocation(instances, services, hosts);
    instanceRequests =
        new InstanceRequests(instances, volumes, instanceVolumes, hosts, instanceSleep);
    coordinator = new Coordinator(new ElectionStorage(volumes, instances, store, clock));
  }

  /** Loads the store. Must be called once, before any other method. */
  public void start() {
    StoredState state = store.load();
    long now = clock.nanoTime();
    state.nodes().forEach(node -> nodes.restore(node, now));
    volumes.restore(state);
    creator.resume(now);
    writers.restored(now);
    plans.restore(state.plans());
    orphans.restore(state.orphans());
    orders.restore(state.orders());
    snapshots.restore(state.snapshots(), now);
    store.loadTopologies().forEach(coordinator::restore);
  }

  /** Must be called about ten times per second. */
  public void tick() {
    long now = clock.nanoTime();
    markTimedOutNodesLost(now);
    calls.tick(now);
    creator.tick(now);
    snapshots.tick(now);
    writers.tick(now);
    services.tick(now);
    shares.tick(now);
    partial.tick(now);
    mover.tick(now);
    planner.tick(now);
    divergent.tick(now);
    orphans.tick(now);
    orders.tick(now);
    names.tick(now);
    temporary.tick(now);
    watchers.tick(volumes, now);
    coordinator.tick();
    instanceVolumes.tick(now);
    instanceSleep.tick(now, clock.wallMillis());
    instanceRelocation.tick(now);
  }

  /** Elects the primaries of databases. */
  public Coordinator coordinator() {
    return coordinator;
  }

  /** The queries and commands of operators. */
  public Operator operator() {
    return operator;
  }

  /** The level of the database on that volume, if a running node reports one. */
  public Optional<FormatLevel> formatLevel(String volumeName) {
    Volume volume = volumes.find(volumeName);
    return services.status(clock.nanoTime()).stream()
        .filter(ServiceStatus::live)
        .map(ServiceStatus::service)
        .filter(service -> volume != null && service.volume() == volume.info().id())
        .flatMap(service -> Stream.ofNullable(service.details().get(ServiceInfo.FORMAT_LEVEL)))
        .map(code -> FormatLevel.ofCode(Integer.parseInt(code)).orElse(FormatLevel.NEWEST))
        .max(Comparator.naturalOrder());
  }

  private void markTimedOutNodesLost(long nowNanos) {
    for (StoredNode lost : nodes.tick(nowNanos)) {
      store.saveNode(lost);
      nodes.saved(lost);
      LOG.warn(
          "ChunkServer {} sent no heartbeat for {} s and is lost; its replicas are rebuilt",
          lost.node(),
          settings.moves().lossMillis() / 1_000);
    }
  }

  public void heartbeat(NodeHeartbeat beat, Consumer<StorageMessage> reply) {
    if (beat.clusterId() != settings.clusterId()) {
      LOG.warn(
          "ChunkServer {} at {} belongs to cluster {}, not to {}, and is ignored",
          beat.node(),
          beat.address(),
          beat.clusterId(),
          settings.clusterId());
      return;
    }
    StoredNode changed = nodes.toSave(beat);
    if (changed != null) {
      store.saveNode(changed);
      LOG.info("ChunkServer {} is at {}", beat.node(), beat.address());
    }
    long now = clock.nanoTime();
    nodes.heard(beat, changed, now);
    if (io.onHeartbeat(beat, now)) {
      planner.expedite();
    }
    for (ChunkId chunk : reports.onHeartbeat(beat, now)) {
      watchers.changed(chunk);
      mover.changed(chunk, now);
      planner.expedite();
      if (plans.of(chunk) == null) {
        volumes.follow(chunk);
      }
    }
    beat.reports().forEach(writers::onReport);
    reply.accept(
        new NodeHeartbeatReply(
            settings.clusterId(), beat.beat(), nodes.addresses(), !instances.all().isEmpty()));
  }

  public void diskShares(DiskShares report) {
    shares.heard(report, clock.nanoTime());
  }

  public void controlReply(ControlReply reply) {
    long now = clock.nanoTime();
    if (!mover.replied(reply, now)
        && !orphans.replied(reply)
        && !losses.replied(reply)
        && !survivors.replied(reply)) {
      calls.replied(reply, now);
    }
  }

  /** The reply may be sent during the call or later. */
  public void request(CtrlRequest request, Consumer<CtrlReply> reply) {
    try {
      dispatch(request, reply);
    } catch (RefusedException e) {
      reply.accept(new Refusal(request.requestId(), e.status(), e.getMessage()));
    } catch (StoreException e) {
      LOG.error("request {} failed", request, e);
      reply.accept(new Refusal(request.requestId(), CtrlStatus.ERROR, e.getMessage()));
    }
  }

  private void dispatch(CtrlRequest request, Consumer<CtrlReply> reply) {
    long now = clock.nanoTime();
    writers.extendLeasesAfterPause(now);
    switch (request) {
      case CreateVolume m -> {
        instances.requireUnclaimed(m.name(), "choose another name");
        creator.create(m, reply, now);
      }
      case InstanceRequest m -> reply.accept(instanceRequests.answer(m, now));
      case GrowVolume m -> creator.grow(m, reply, now);
      case FindVolume m -> volumes.find(m, reply);
      case RouteRequest m -> volumes.route(m, reply);
      case WatchRoutes m -> watchers.watch(m, reply, now);
      case FilesChanged m -> watchers.filesChanged(volumes.find(m.volume()));
      case AcquireWriter m -> writers.acquire(m, reply, now);
      case RenewWriter m -> writers.renew(m, reply, now);
      case ReleaseWriter m -> writers.release(m, reply);
      case ServiceHeartbeat m -> serviceHeartbeat(m, reply, now);
      case ReadLogGrant m -> reply.accept(logGrants.read(m));
      case ReplaceLogGrant m -> reply.accept(logGrants.replace(m, now));
      case StatusRequest m -> reply.accept(status(m, now));
    }
  }

  private void serviceHeartbeat(ServiceHeartbeat request, Consumer<CtrlReply> reply, long now) {
    if (request.clusterId() != settings.clusterId()) {
      reply.accept(
          new Refusal(
              request.requestId(),
              CtrlStatus.INVALID,
              "this is cluster " + settings.clusterId() + ", not " + request.clusterId()));
      return;
    }
    services.onHeartbeat(request.service(), now);
    instanceSleep.onReport(request, now, clock.wallMillis());
    if (affinity.onHeartbeat(request.service())) {
      planner.expedite();
    }
    reply.accept(new ServiceHeartbeatReply(request.requestId(), settings.serviceLeaseMillis()));
  }

  private StatusReply status(StatusRequest request, long now) {
    return new StatusReply(
        request.requestId(),
        settings.clusterId(),
        nodeStatus(now),
        Stream.concat(
                services.status(request.scope(), now).stream().map(shares::withSpareBytes),
                store.failure().map(ControlPlane::failing).stream())
            .toList(),
        volumes.infos());
  }

  private static ServiceStatus failing(String reason) {
    String state = "cannot write to its database: " + reason.lines().findFirst().orElse("");
    ServiceInfo self =
        new ServiceInfo(
            "polarctrl",
            ServiceKind.POLARCTRL,
            0,
            new Address("", 0),
            0,
            0,
            0,
            0,
            0,
            state.substring(0, Math.min(state.length(), MAX_STATE_CHARS)),
            Map.of());
    return new ServiceStatus(self, true, 0);
  }

  private List<NodeStatus> nodeStatus(long nowNanos) {
    SortedMap<Integer, Integer> replicas = volumes.replicasOfNodes();
    SortedMap<Integer, Integer> led = reports.ledBy();
    SortedMap<Integer, Integer> behind = reports.behindByNode();
    List<NodeStatus> status = new ArrayList<>();
    for (NodeTable.Node node : nodes.all()) {
      NodeHeartbeat beat = node.beat();
      status.add(
          new NodeStatus(
              node.number(),
              node.stored().address(),
              node.stored().failureDomain(),
              nodes.heard(node, nowNanos),
              beat == null ? -1 : (nowNanos - node.heardNanos()) / 1_000_000,
              beat == null ? DiskState.RECOVERING : beat.disk(),
              Views.nodeMessage(beat, behind.getOrDefault(node.number(), 0)),
              beat == null ? 0 : beat.totalBlocks(),
              beat == null ? 0 : beat.freeBlocks(),
              replicas.getOrDefault(node.number(), 0),
              led.getOrDefault(node.number(), 0)));
    }
    return status;
  }
}
