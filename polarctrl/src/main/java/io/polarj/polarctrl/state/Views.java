package io.polarj.polarctrl.state;

import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.IoTable;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.placement.Placement;
import io.polarj.polarctrl.state.repair.MovePlanner;
import io.polarj.polarctrl.state.repair.OrphanTable;
import io.polarj.polarctrl.state.repair.PlanStep;
import io.polarj.polarctrl.state.repair.PlanTable;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.Recovery;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.state.volume.VolumeCreator;
import io.polarj.polarctrl.state.volume.VolumeOrders;
import io.polarj.polarctrl.store.PlanState;
import io.polarj.polarctrl.store.StoredPlan;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.polarctrl.view.ChunkView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.IoView;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.PlanView;
import io.polarj.polarctrl.view.RedundancyView;
import io.polarj.polarctrl.view.RedundancyView.Group;
import io.polarj.polarctrl.view.RedundancyView.Replicas;
import io.polarj.polarctrl.view.ReplicaView;
import io.polarj.polarctrl.view.VolumeView;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeMetrics;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** Builds the views that operators see. Changes nothing. */
final class Views {
  private final ControlParts parts;
  private final PlanTable plans;
  private final MovePlanner planner;
  private final OrphanTable orphans;
  private final VolumeOrders orders;
  private final IoTable io;

  Views(
      ControlParts parts,
      PlanTable plans,
      MovePlanner planner,
      OrphanTable orphans,
      VolumeOrders orders,
      IoTable io) {
    this.parts = parts;
    this.plans = plans;
    this.planner = planner;
    this.orphans = orphans;
    this.orders = orders;
    this.io = io;
  }

  ClusterView cluster(long nowNanos) {
    EnumMap<NodeState, Integer> nodes = new EnumMap<>(NodeState.class);
    int known = 0;
    long diskBytes = 0;
    long usedBytes = 0;
    for (NodeTable.Node node : parts.nodes().all()) {
      known++;
      NodeState state = parts.nodes().state(node.number(), nowNanos);
      nodes.merge(state, 1, Integer::sum);
      if (state != NodeState.LOST && node.beat() != null) {
        diskBytes += node.beat().totalBlocks() << 16;
        usedBytes += (node.beat().totalBlocks() - node.beat().freeBlocks()) << 16;
      }
    }
    EnumMap<ChunkState, Integer> chunks = new EnumMap<>(ChunkState.class);
    List<ChunkId> created = parts.volumes().createdChunks();
    int differing = 0;
    for (ChunkId chunk : created) {
      ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
      chunks.merge(state(found), 1, Integer::sum);
      boolean differs = found.leader() != null && found.leader().report().health().divergent() > 0;
      differing += differs ? 1 : 0;
    }
    int unknown = parts.volumes().unknownChunks().size();
    int deleting = orders.toDelete().values().stream().mapToInt(Integer::intValue).sum();
    return new ClusterView(
        parts.settings().clusterId(),
        known,
        nodes.getOrDefault(NodeState.UP, 0),
        nodes.getOrDefault(NodeState.SUSPECT, 0),
        nodes.getOrDefault(NodeState.LOST, 0),
        parts.volumes().infos().size(),
        created.size(),
        chunks.getOrDefault(ChunkState.HEALTHY, 0),
        chunks.getOrDefault(ChunkState.DEGRADED, 0),
        chunks.getOrDefault(ChunkState.UNDER_REPLICATED, 0),
        chunks.getOrDefault(ChunkState.UNAVAILABLE, 0),
        differing,
        diskBytes,
        usedBytes,
        parts.volumes().provisionedBytes().values().stream().mapToLong(Long::longValue).sum(),
        plans.open().size(),
        plans.maxRunning(),
        planner.waiting(),
        planner.stuck(),
        orphans.count() + deleting,
        unknown,
        unknown > 0
            ? "the database does not know " + unknown + " chunks; see `polarj ctl recover`"
            : planner.message());
  }

  RedundancyView redundancy(long nowNanos) {
    Map<Replicas, Group> groups = new LinkedHashMap<>();
    for (ChunkId chunk : parts.volumes().chunksNeedingMajority(nowNanos)) {
      ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
      Replicas replicas =
          new Replicas(
              found.wanted(),
              sorted(found.voters()),
              sorted(found.healthy()),
              sorted(found.lost()));
      groups.merge(
          replicas,
          new Group(chunk.toString(), 1, replicas),
          (known, _) -> new Group(known.firstChunk(), known.chunks() + 1, replicas));
    }
    boolean reportsDue = false;
    for (NodeTable.Node node : parts.nodes().all()) {
      reportsDue |= parts.volumes().reportIsDue(node.number(), nowNanos);
    }
    Recovery recovery = new Recovery(parts, Map.of(), Set.of(), nowNanos);
    recovery.analyze();
    return new RedundancyView(reportsDue, List.copyOf(groups.values()), recovery.lackingReplicas());
  }

  private static List<Integer> sorted(List<Integer> nodes) {
    return nodes.stream().sorted().toList();
  }

  List<NodeView> nodes(long nowNanos) {
    SortedMap<Integer, Integer> replicas = parts.volumes().replicasOfNodes();
    SortedMap<Integer, Long> provisioned = parts.volumes().provisionedBytes();
    SortedMap<Integer, Integer> led = parts.reports().ledBy();
    SortedMap<Integer, Integer> deleting = orders.toDelete();
    SortedMap<Integer, Integer> behind = parts.reports().behindByNode();
    List<NodeView> views = new ArrayList<>();
    for (NodeTable.Node node : parts.nodes().all()) {
      int number = node.number();
      NodeHeartbeat beat = node.beat();
      views.add(
          new NodeView(
              number,
              node.stored().address().toString(),
              node.stored().failureDomain(),
              parts.nodes().state(number, nowNanos),
              node.stored().admin().name(),
              beat == null ? -1 : (nowNanos - node.heardNanos()) / 1_000_000,
              beat == null ? "UNKNOWN" : beat.disk().name(),
              nodeMessage(beat, behind.getOrDefault(number, 0)),
              beat == null ? 0 : beat.totalBlocks() << 16,
              beat == null ? 0 : beat.freeBlocks() << 16,
              provisioned.getOrDefault(number, 0L),
              replicas.getOrDefault(number, 0),
              led.getOrDefault(number, 0),
              node.stored().drainTotal(),
              orphans.countOn(number) + deleting.getOrDefault(number, 0),
              io.on(number, nowNanos).view(),
              beat == null ? NodeMetrics.NONE : beat.metrics()));
    }
    return views;
  }

  List<VolumeView> volumes(long nowNanos) {
    List<VolumeView> views = new ArrayList<>();
    List<Placement.Candidate> disks = parts.creator().disks();
    for (Volume volume : parts.volumes().all()) {
      EnumMap<ChunkState, Integer> states = new EnumMap<>(ChunkState.class);
      IoTable.Rates rates = new IoTable.Rates();
      long allocated = 0;
      for (int index = 0; index < volume.info().chunks(); index++) {
        ChunkId chunk = new ChunkId(volume.info().id(), index);
        ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
        states.merge(state(found), 1, Integer::sum);
        rates.add(io.of(chunk, nowNanos));
        allocated += found.leader() == null ? 0 : found.leader().report().allocatedBlocks() << 16;
      }
      views.add(
          new VolumeView(
              volume.info().id(),
              volume.info().name(),
              volume.info().sizeBytes(),
              volume.info().targetBytes(),
              volume.info().chunkBytes(),
              volume.info().replicas(),
              volume.info().epoch(),
              volume.info().writer(),
              volume.info().chunks(),
              states.getOrDefault(ChunkState.HEALTHY, 0),
              states.getOrDefault(ChunkState.DEGRADED, 0),
              states.getOrDefault(ChunkState.UNDER_REPLICATED, 0),
              states.getOrDefault(ChunkState.UNAVAILABLE, 0),
              allocated,
              parentOf(volume),
              volume.info().parentSnapshot(),
              orders.attached(volume),
              volume.replicasToCreate(),
              VolumeCreator.problem(volume),
              VolumeCreator.warning(volume, disks),
              rates.view()));
    }
    return views;
  }

  /** A voter that is behind protects no recent write, although it needs no repair. */
  private ChunkState state(ChunkHealth.Assessment chunk) {
    boolean behind =
        chunk.voters().stream().anyMatch(node -> parts.reports().behind(chunk.chunk(), node));
    return behind && chunk.state() == ChunkState.HEALTHY ? ChunkState.DEGRADED : chunk.state();
  }

  /** The disk's own message, and how many of the node's replicas are behind. */
  static String nodeMessage(NodeHeartbeat beat, int behind) {
    String disk = beat == null ? "" : beat.diskMessage();
    if (behind == 0) {
      return disk;
    }
    String lag = behind == 1 ? "1 copy is behind" : behind + " copies are behind";
    return disk.isEmpty() ? lag : disk + "; " + lag;
  }

  private String parentOf(Volume volume) {
    long parent = volume.info().parent();
    Volume known = parts.volumes().find(parent);
    return known != null ? known.info().name() : parent == 0 ? "" : "number " + parent;
  }

  /** The chunks of one volume, or of all if it is null. */
  List<ChunkView> chunks(Volume only, long nowNanos) {
    List<ChunkView> views = new ArrayList<>();
    for (Volume volume : parts.volumes().all()) {
      if (only == null || only == volume) {
        for (int index = 0; index < volume.chunks().size(); index++) {
          views.add(chunk(volume, index, nowNanos));
        }
      }
    }
    return views;
  }

  private ChunkView chunk(Volume volume, int index, long nowNanos) {
    ChunkId id = new ChunkId(volume.info().id(), index);
    ChunkHealth.Assessment found = parts.volumes().assess(id, nowNanos);
    List<Integer> members = new ArrayList<>(found.voters());
    members.addAll(found.learners());
    List<ReplicaView> replicas = new ArrayList<>();
    for (int node : members) {
      replicas.add(replica(id, node, found, nowNanos));
    }
    PlanTable.Plan plan = plans.of(id);
    IoView rates = io.of(id, nowNanos).view();
    boolean created = index < volume.info().chunks();
    return new ChunkView(
        id.toString(),
        created ? state(found) : ChunkState.CREATING,
        found.leader() == null ? 0 : found.leader().node(),
        found.leader() == null ? 0 : found.leader().report().term(),
        found.leader() == null ? 0 : found.leader().report().epoch(),
        replicas,
        plan == null ? 0 : plan.stored().id(),
        rates);
  }

  private ReplicaView replica(ChunkId id, int node, ChunkHealth.Assessment chunk, long nowNanos) {
    ReportTable.Replica replica = parts.reports().replica(id, node);
    ChunkReport report = replica == null ? null : replica.report();
    ChunkReport.Health health = report == null ? ChunkReport.Health.HEALTHY : report.health();
    return new ReplicaView(
        node,
        report == null ? "VOTER" : report.role().name(),
        parts.nodes().state(node, nowNanos),
        chunk.lost().contains(node),
        parts.reports().caughtUp(id, node),
        parts.reports().behind(id, node),
        report == null ? 0 : report.appliedIndex(),
        report == null ? 0 : report.allocatedBlocks() << 16,
        health.open(),
        health.repaired(),
        health.divergent(),
        health.outlier(),
        health.passes());
  }

  /** The open plans, oldest first, and then the finished ones, newest first. */
  List<PlanView> plans(boolean all, long nowNanos) {
    List<PlanView> views = new ArrayList<>();
    plans.open().forEach(plan -> views.add(plan(plan, nowNanos)));
    if (all) {
      plans.ended().forEach(plan -> views.add(ended(plan)));
    }
    return views;
  }

  PlanView plan(PlanTable.Plan plan, long nowNanos) {
    StoredPlan stored = plan.stored();
    PlanStep step = plan.admitted() || plan.waits() ? plan.step() : PlanStep.QUEUED;
    return view(
        stored,
        stored.cancelled() ? "CANCELLING" : stored.state().name(),
        step.text(),
        plan.percent(),
        plan.refusals(),
        plan.message(),
        plan.retryMillis(nowNanos));
  }

  private static PlanView ended(StoredPlan plan) {
    int percent = plan.state() == PlanState.DONE ? 100 : 0;
    return view(plan, plan.state().name(), "", percent, 0, plan.outcome(), 0);
  }

  private static PlanView view(
      StoredPlan plan,
      String state,
      String step,
      int percent,
      int refusals,
      String message,
      long retryMillis) {
    return new PlanView(
        plan.id(),
        plan.chunk().toString(),
        plan.kind().name(),
        plan.source(),
        plan.target(),
        state,
        step,
        percent,
        refusals,
        message,
        retryMillis,
        plan.createdMillis(),
        plan.endedMillis());
  }
}
