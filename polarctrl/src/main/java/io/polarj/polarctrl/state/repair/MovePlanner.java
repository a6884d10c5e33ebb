package io.polarj.polarctrl.state.repair;

import io.polarj.platform.clock.Clock;
import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.placement.DomainOverlap;
import io.polarj.polarctrl.state.placement.FailureDomain;
import io.polarj.polarctrl.state.placement.Placement;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DiskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which replicas to move. The priorities are repairs, least protected chunk first;
 * evacuation of bad and full disks and of decommissioned nodes; spreading over hosts and racks; and
 * rebalancing.
 *
 * <p>It checks at most once per second, and creates a plan only if the plan can start at once. So
 * every decision is based on current reports.
 */
public final class MovePlanner {
  private static final Logger LOG = LoggerFactory.getLogger(MovePlanner.class);
  private static final long REFUSAL_MEMORY_NANOS = 600_000_000_000L;
  private static final int MAX_REFUSED_PLANS = 8;

  /** Saving a plan blocks the loop, which also renews leases. */
  private static final long MAX_PLANNING_NANOS = 200_000_000L;

  /** A move that is needed. Its target is chosen when it starts, and a TRIM has none. */
  private record Need(
      PlanKind kind, ChunkHealth.Assessment chunk, int source, int learner, boolean startable) {
    ChunkId id() {
      return chunk.chunk();
    }
  }

  /** {@code disk} is null unless the node is live. */
  private record NodeCondition(NodeAdmin admin, DiskState disk) {}

  private static final Comparator<Need> URGENCY =
      Comparator.comparing((Need need) -> need.kind().protects() ? PlanKind.REPAIR : need.kind())
          .thenComparingInt(need -> need.chunk().margin())
          .thenComparingInt(need -> need.chunk().healthy().size());

  private final ControlParts parts;
  private final Clock clock;
  private final PlanTable plans;
  private final Mover mover;
  private final OrphanTable orphans;
  private final LeaderBalancer leaders;
  private final DiskEvacuation evacuation;
  private final CopySizes copies;
  private final Placement placement;
  private final MoveSettings settings;
  private final CheckSchedule schedule = new CheckSchedule();
  private long refusalsClearedNanos;
  private List<NodeCondition> conditions = List.of();
  private int waiting;
  private int stuck;
  private String message = "";

  public MovePlanner(
      ControlParts parts,
      PlanTable plans,
      Mover mover,
      OrphanTable orphans,
      LeaderBalancer leaders) {
    this.parts = parts;
    this.clock = parts.clock();
    this.refusalsClearedNanos = clock.nanoTime();
    this.plans = plans;
    this.mover = mover;
    this.orphans = orphans;
    this.leaders = leaders;
    this.evacuation = new DiskEvacuation(parts, plans);
    this.copies = new CopySizes(parts);
    this.settings = parts.settings().moves();
    this.placement = new Placement(settings.sharedHosts());
  }

  /** The number of needed moves without a plan. */
  public int waiting() {
    return waiting;
  }

  /** The number of those moves that cannot start now. */
  public int stuck() {
    return stuck;
  }

  /** Why the most urgent of them cannot start. */
  public String message() {
    return message;
  }

  /** Brings the next check forward, after a change of a chunk's leader, members or use. */
  public void expedite() {
    schedule.expedite();
  }

  private void expediteIfNodesChanged(long nowNanos) {
    List<NodeCondition> current = new ArrayList<>();
    for (NodeTable.Node node : parts.nodes().all()) {
      boolean live = parts.nodes().live(node, nowNanos);
      current.add(new NodeCondition(node.stored().admin(), live ? node.beat().disk() : null));
    }
    if (!current.equals(conditions)) {
      conditions = current;
      expedite();
    }
  }

  public void tick(long nowNanos) {
    expediteIfNodesChanged(nowNanos);
    if (!schedule.begin(nowNanos)) {
      return;
    }
    if (nowNanos - refusalsClearedNanos >= REFUSAL_MEMORY_NANOS) {
      refusalsClearedNanos = nowNanos;
      mover.clearRefusals();
    }

    List<ChunkHealth.Assessment> chunks = new ArrayList<>();
    List<ChunkId> ids = parts.volumes().createdChunks();
    ids.addAll(parts.creator().chunksLackingReplicas());
    ids.removeAll(parts.creator().chunksBeingCloned());
    ids.forEach(id -> chunks.add(parts.volumes().assess(id, nowNanos)));
    List<Placement.Candidate> targets = targets(nowNanos);
    List<Need> needs = needs(chunks, targets, nowNanos);
    int freeSlots = freeSlots();
    stuck = 0;
    message = "";
    int begun = 0;
    long planningNanos = clock.nanoTime();
    for (Need need : needs) {
      boolean late = begun > 0 && clock.nanoTime() - planningNanos > MAX_PLANNING_NANOS;
      String reason = begun < freeSlots && !late ? tryToBegin(need, targets) : obstacle(need);
      if (reason == null) {
        begun += plans.of(need.id()) == null ? 0 : 1;
      } else {
        stuck++;
        message = message.isEmpty() ? "chunk " + need.id() + ": " + reason : message;
      }
    }
    waiting = needs.size() - begun;
    boolean idle = plans.open().isEmpty() && freeSlots > 0;
    if (settings.rebalance() && idle && !spread(chunks, targets)) {
      if (needs.stream().allMatch(need -> need.kind().evacuates())) {
        rebalance(chunks, targets, nowNanos);
      }
    }
    boolean leadersFollow = settings.rebalance() && placeLeaders(chunks, targets, nowNanos);
    if (!leadersFollow
        && needs.isEmpty()
        && plans.open().isEmpty()
        && chunks.stream().allMatch(MovePlanner::allHealthy)) {
      schedule.idle(chunks.size());
    }
  }

  private boolean placeLeaders(
      List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets, long nowNanos) {
    Set<Integer> eligible = new TreeSet<>();
    targets.forEach(candidate -> eligible.add(candidate.node()));
    eligible.removeIf(evacuation::coolingDown);
    return leaders.check(
        chunks, eligible, node -> evacuation.failing(node) || evacuation.slow(node), nowNanos);
  }

  private List<Placement.Candidate> targets(long nowNanos) {
    return parts.nodes().candidates(parts.volumes().provisionedBytes(), nowNanos);
  }

  /** The needed moves, most urgent first, with at most one per chunk. */
  private List<Need> needs(
      List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets, long nowNanos) {
    if (settings.rebalance()) {
      evacuation.update(chunks, nowNanos);
    }
    List<Need> needs = new ArrayList<>();
    List<ChunkHealth.Assessment> movable = new ArrayList<>();
    for (ChunkHealth.Assessment chunk : chunks) {
      if (plans.of(chunk.chunk()) == null) {
        int before = needs.size();
        need(chunk, needs);
        orphans.findStrays(chunk, nowNanos);
        if (needs.size() == before && allHealthy(chunk) && !copies.expands(chunk.chunk())) {
          movable.add(chunk);
        }
      } else {
        orphans.forgetStrays(chunk.chunk());
      }
    }
    for (NodeTable.Node node : parts.nodes().all()) {
      boolean full = evacuation.full(node.number());
      if (full || evacuation.crowded(node.number())) {
        Need need = shed(node.number(), movable, targets);
        if (need != null && (full || target(need, targets) != 0)) {
          needs.add(need);
          movable.remove(need.chunk());
        }
      }
    }
    needs.sort(URGENCY.thenComparing(need -> copies.expands(need.id())).thenComparing(Need::id));
    return needs;
  }

  /** Whether all replicas are healthy. Only then may a healthy one be removed. */
  private static boolean allHealthy(ChunkHealth.Assessment chunk) {
    return chunk.changeable() && chunk.healthy().size() == chunk.voters().size();
  }

  /**
   * The next replica to move off a full disk: preferably one that it does not lead, then the
   * largest. If none has a target, the result is a need that will be reported as stuck. Null if the
   * disk has no movable replica.
   */
  private Need shed(
      int node, List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets) {
    Comparator<ChunkHealth.Assessment> order =
        Comparator.comparing((ChunkHealth.Assessment chunk) -> chunk.leader().node() == node)
            .thenComparingLong(chunk -> -evacuation.bytes(chunk.chunk(), node))
            .thenComparing(ChunkHealth.Assessment::chunk);
    List<Need> found =
        chunks.stream()
            .filter(
                chunk -> chunk.voters().contains(node) && evacuation.bytes(chunk.chunk(), node) > 0)
            .sorted(order)
            .map(chunk -> new Need(PlanKind.FULL_DISK, chunk, node, 0, true))
            .toList();
    return found.stream()
        .filter(need -> target(need, targets) != 0)
        .findFirst()
        .orElse(found.isEmpty() ? null : found.getFirst());
  }

  private int freeSlots() {
    int working = 0;
    int refused = 0;
    for (PlanTable.Plan plan : plans.open()) {
      working += plan.admitted() ? 1 : 0;
      refused += plan.admitted() || plan.waits() ? 0 : 1;
    }
    return refused >= MAX_REFUSED_PLANS ? 0 : plans.maxRunning() - working;
  }

  private void need(ChunkHealth.Assessment chunk, List<Need> needs) {
    boolean startable = chunk.changeable();
    int learner = chunk.learners().isEmpty() ? 0 : chunk.learners().getFirst();
    if (!chunk.lost().isEmpty()) {
      boolean surplus = chunk.voters().size() > chunk.wanted();
      PlanKind kind = surplus ? PlanKind.TRIM : PlanKind.REPAIR;
      needs.add(new Need(kind, chunk, chunk.lost().getFirst(), 0, startable));
    } else if (learner != 0) {
      needs.add(new Need(PlanKind.TRIM, chunk, 0, learner, startable));
    } else if (chunk.voters().size() < chunk.wanted()) {
      needs.add(new Need(PlanKind.REPAIR, chunk, 0, 0, startable));
    } else {
      int draining = voter(chunk, node -> parts.nodes().admin(node) == NodeAdmin.DRAINING);
      int failing = allHealthy(chunk) ? voter(chunk, evacuation::failing) : 0;
      int slow = allHealthy(chunk) ? voter(chunk, evacuation::slow) : 0;
      if (chunk.voters().size() > chunk.wanted()) {
        int surplus = draining != 0 ? draining : fullest(chunk.voters());
        needs.add(new Need(PlanKind.TRIM, chunk, surplus, 0, startable));
      } else if (failing != 0) {
        needs.add(new Need(PlanKind.FAILING_DISK, chunk, failing, 0, startable));
      } else if (draining != 0) {
        needs.add(new Need(PlanKind.DRAIN, chunk, draining, 0, startable));
      } else if (slow != 0) {
        needs.add(new Need(PlanKind.SLOW_DISK, chunk, slow, 0, startable));
      }
    }
  }

  /** The first matching voter, or 0. */
  private static int voter(ChunkHealth.Assessment chunk, IntPredicate test) {
    return chunk.voters().stream().mapToInt(node -> node).filter(test).findFirst().orElse(0);
  }

  private int fullest(List<Integer> voters) {
    SortedMap<Integer, Long> provisioned = parts.volumes().provisionedBytes();
    return voters.stream()
        .max(Comparator.comparingLong(node -> provisioned.getOrDefault(node, 0L)))
        .orElseThrow();
  }

  private String obstacle(Need need) {
    if (!need.startable()) {
      return need.chunk().leader() == null
          ? "it has no leader; start the ChunkServers that hold it"
          : "no majority of its replicas is healthy";
    }
    return null;
  }

  /** A plan that cannot be saved must not delay the repair of other chunks. */
  private String tryToBegin(Need need, List<Placement.Candidate> targets) {
    try {
      return begin(need, targets);
    } catch (StoreException e) {
      LOG.error("cannot save a plan for chunk {}", need.id(), e);
      return e.getMessage();
    }
  }

  /** Returns why the move cannot start, or null if it has started or waits for a busy disk. */
  private String begin(Need need, List<Placement.Candidate> targets) {
    String reason = obstacle(need);
    if (reason != null) {
      return reason;
    }
    if (need.kind() == PlanKind.TRIM) {
      boolean learner = need.learner() != 0;
      plans.create(
          need.id(), PlanKind.TRIM, need.source(), need.learner(), learner, clock.wallMillis());
      return null;
    }
    int target = target(need, targets);
    if (target == 0 && replaceable(need, targets)) {
      LOG.info(
          "chunk {}: no spare node; its replica on node {} is rebuilt in place",
          need.id(),
          need.source());
      plans.create(need.id(), need.kind(), need.source(), 0, false, clock.wallMillis());
      return null;
    }
    if (target == 0) {
      String context =
          need.kind().evacuates()
              ? "its replica on node " + need.source() + " must move (" + need.kind() + "), but "
              : "";
      return context
          + "no other ChunkServer "
          + (settings.sharedHosts() ? "" : "on another host ")
          + "can take a replica"
          + parts.nodes().obstacles(clock.nanoTime());
    }
    if (plans.diskBusy(need.id(), target)) {
      target = target(need, idleAlternatives(need, target, targets));
    }
    if (target != 0) {
      plans.create(need.id(), need.kind(), need.source(), target, false, clock.wallMillis());
    }
    return null;
  }

  /** The disks that can start a copy now, and separate the replicas as well as the busy one. */
  private List<Placement.Candidate> idleAlternatives(
      Need need, int busy, List<Placement.Candidate> targets) {
    List<FailureDomain> others = domains(need.chunk().voters(), need.source());
    DomainOverlap best = DomainOverlap.of(parts.nodes().domain(busy), others);
    return targets.stream()
        .filter(to -> !plans.diskBusy(need.id(), to.node()) && !evacuation.coolingDown(to.node()))
        .filter(to -> DomainOverlap.of(to.domain(), others).compareTo(best) <= 0)
        .toList();
  }

  /**
   * Whether the lost replica can be rebuilt on its own node, whose disk was wiped or replaced. The
   * empty voter is removed first, which does not reduce the healthy majority. The chunk then lacks
   * a replica, and the node is a candidate for it.
   */
  private static boolean replaceable(Need need, List<Placement.Candidate> targets) {
    return need.chunk().lost().contains(need.source())
        && targets.stream().anyMatch(candidate -> candidate.node() == need.source());
  }

  /**
   * The target, or 0 if there is none. A disk with recent problems is the last choice, and is never
   * used to evacuate another disk.
   */
  private int target(Need need, List<Placement.Candidate> targets) {
    List<Placement.Candidate> preferred =
        targets.stream()
            .filter(to -> !evacuation.coolingDown(to.node()))
            .filter(to -> need.kind() != PlanKind.FULL_DISK || improvesFreeSpace(need, to))
            .toList();
    int best = target(need.chunk(), need.source(), preferred);
    return best == 0 && !need.kind().evacuates()
        ? target(need.chunk(), need.source(), targets)
        : best;
  }

  private boolean improvesFreeSpace(Need need, Placement.Candidate to) {
    long bytes = evacuation.bytes(need.id(), need.source());
    return evacuation.improves(need.source(), to, bytes + incomingBytes(to.node()));
  }

  /** The target for a replica that replaces the source, or 0 if there is none. */
  public int target(ChunkHealth.Assessment chunk, int source, long nowNanos) {
    return target(chunk, source, targets(nowNanos));
  }

  private int target(
      ChunkHealth.Assessment chunk, int source, List<Placement.Candidate> candidates) {
    Placement.Candidate best =
        placement.best(fitting(chunk, candidates), chunk.voters(), domains(chunk.voters(), source));
    return best == null ? 0 : best.node();
  }

  private List<FailureDomain> domains(List<Integer> voters, int without) {
    return voters.stream()
        .filter(node ->
            node != without && parts.nodes().state(node, clock.nanoTime()) != NodeState.LOST)
        .map(node -> parts.nodes().domain(node))
        .toList();
  }

  private List<Placement.Candidate> fitting(
      ChunkHealth.Assessment chunk, List<Placement.Candidate> candidates) {
    return candidates.stream().filter(candidate -> fits(chunk, candidate)).toList();
  }

  /** Whether the node has enough space, and no earlier replica or refusal of this chunk. */
  private boolean fits(ChunkHealth.Assessment chunk, Placement.Candidate candidate) {
    int node = candidate.node();
    return !orphans.has(chunk.chunk(), node)
        && !mover.refusedBy(chunk.chunk(), node)
        && parts.reports().replica(chunk.chunk(), node) == null
        && hasSpace(chunk, candidate, 0);
  }

  private boolean hasSpace(
      ChunkHealth.Assessment chunk, Placement.Candidate candidate, long moreBytes) {
    long needed = copies.bytes(chunk.chunk()) + incomingBytes(candidate.node()) - moreBytes;
    long reserve = candidate.totalBytes() / 100 * settings.reservePercent();
    return candidate.freeBytes() - reserve >= needed
        && (!copies.expands(chunk.chunk()) || evacuation.keepsShares(candidate, needed));
  }

  /** Whether a target exists if the replica on that node is deleted first. */
  boolean replaceable(ChunkHealth.Assessment chunk, int node, long nowNanos) {
    List<Placement.Candidate> targets = targets(nowNanos);
    if (target(chunk, node, targets) != 0) {
      return true;
    }
    long freed = evacuation.bytes(chunk.chunk(), node);
    List<Placement.Candidate> itself =
        targets.stream()
            .filter(candidate -> candidate.node() == node && hasSpace(chunk, candidate, freed))
            .toList();
    return placement.best(itself, List.of(), domains(chunk.voters(), node)) != null;
  }

  /** The bytes that open plans have yet to copy to a node. */
  private long incomingBytes(int node) {
    long bytes = 0;
    for (PlanTable.Plan plan : plans.open()) {
      if (plan.stored().target() == node) {
        bytes += copies.bytes(plan.stored().chunk()) * (100 - plan.percent) / 100;
      }
    }
    return bytes;
  }

  /** Returns why the move is not allowed, or null. The chunk must have no open plan. */
  public String validate(ChunkHealth.Assessment chunk, int source, int target, long nowNanos) {
    if (!chunk.changeable()) {
      return "the chunk has no leader or no majority now";
    }
    if (!chunk.voters().contains(source)) {
      return "node " + source + " has no voting replica; the voters are " + chunk.voters();
    }
    if (chunk.voters().contains(target)) {
      return "node " + target + " has a replica already";
    }
    Placement.Candidate found = null;
    for (Placement.Candidate candidate : targets(nowNanos)) {
      found = candidate.node() == target ? candidate : found;
    }
    if (found == null) {
      return parts.nodes().obstacle(target, nowNanos);
    }
    if (!fits(chunk, found)) {
      return "node " + target + " is out of space, or still holds an old replica of the chunk";
    }
    if (placement.best(List.of(found), List.of(), domains(chunk.voters(), source)) == null) {
      return "another replica is on the same host as node "
          + target
          + " (the setting ctrl.shared.hosts allows that)";
    }
    return null;
  }

  /**
   * Moves one replica to reduce a failure-domain overlap that arose while hosts or racks were
   * missing. Every such move reduces the overlap, and rebalancing never increases it, so this
   * terminates. Returns false if there is no such move.
   */
  private boolean spread(List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets) {
    for (ChunkHealth.Assessment chunk : chunks) {
      if (chunk.leader() != null && chunk.state() == ChunkState.HEALTHY) {
        List<Integer> sources = new ArrayList<>(chunk.voters());
        sources.sort(Comparator.comparing(node -> node == chunk.leader().node()));
        for (int source : sources) {
          int target = lessOverlappingTarget(chunk, source, targets);
          if (target != 0) {
            plans.create(chunk.chunk(), PlanKind.SPREAD, source, target, false, clock.wallMillis());
            return true;
          }
        }
      }
    }
    return false;
  }

  /** A target with less overlap than the source, or 0. */
  private int lessOverlappingTarget(
      ChunkHealth.Assessment chunk, int source, List<Placement.Candidate> targets) {
    List<FailureDomain> others = domains(chunk.voters(), source);
    DomainOverlap now = DomainOverlap.of(parts.nodes().domain(source), others);
    if (now.inRack() == 0) {
      return 0;
    }
    long bytes = chunk.leader().report().allocatedBlocks() << 16;
    List<Placement.Candidate> better =
        targets.stream()
            .filter(to -> DomainOverlap.of(to.domain(), others).compareTo(now) < 0)
            .filter(to -> !evacuation.coolingDown(to.node()) && evacuation.hasHeadroom(to, bytes))
            .toList();
    return target(chunk, source, better);
  }

  /** Moves one replica from a fuller node to an emptier one. */
  private void rebalance(
      List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets, long nowNanos) {
    Comparator<Placement.Candidate> emptiest =
        Comparator.comparingDouble(Placement.Candidate::load)
            .thenComparingInt(Placement.Candidate::node);
    List<Placement.Candidate> sources =
        new ArrayList<>(parts.nodes().sources(parts.volumes().provisionedBytes(), nowNanos));
    sources.sort(emptiest.reversed());
    List<Placement.Candidate> eligibleTargets = new ArrayList<>(targets);
    eligibleTargets.removeIf(node -> evacuation.coolingDown(node.node()));
    eligibleTargets.sort(emptiest);
    for (Placement.Candidate high : sources) {
      for (Placement.Candidate low : eligibleTargets) {
        if (emptiest.compare(low, high) < 0 && planRebalance(chunks, high, low)) {
          return;
        }
      }
    }
  }

  private boolean planRebalance(
      List<ChunkHealth.Assessment> chunks, Placement.Candidate from, Placement.Candidate to) {
    ChunkHealth.Assessment best = null;
    for (ChunkHealth.Assessment chunk : chunks) {
      long bytes = parts.volumes().find(chunk.chunk().volume()).info().chunkBytes();
      boolean improves = to.with(bytes).load() <= from.with(-bytes).load();
      boolean allowed =
          improves
              && allHealthy(chunk)
              && chunk.voters().contains(from.node())
              && !chunk.voters().contains(to.node())
              && !copies.expands(chunk.chunk())
              && fits(chunk, to)
              && evacuation.hasHeadroom(to, chunk.leader().report().allocatedBlocks() << 16)
              && placement.best(List.of(to), List.of(), domains(chunk.voters(), from.node()))
                  != null
              && !increasesOverlap(chunk, from, to);
      boolean better =
          allowed
              && (best == null
                  || (best.leader().node() == from.node() && chunk.leader().node() != from.node()));
      best = better ? chunk : best;
    }
    if (best == null) {
      return false;
    }
    plans.create(
        best.chunk(), PlanKind.REBALANCE, from.node(), to.node(), false, clock.wallMillis());
    return true;
  }

  /** Rebalancing must not increase the overlap, because spreading would undo the move. */
  private boolean increasesOverlap(
      ChunkHealth.Assessment chunk, Placement.Candidate from, Placement.Candidate to) {
    List<FailureDomain> others = domains(chunk.voters(), from.node());
    return DomainOverlap.of(to.domain(), others).compareTo(DomainOverlap.of(from.domain(), others))
        > 0;
  }
}
