package io.polarj.polarctrl.state;

import io.polarj.platform.clock.Clock;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which replicas to move: first what protects best, the least protected chunk before all
 * others; then what relieves bad and full disks and empties decommissioned nodes; then what spreads
 * replicas over hosts and racks; then what levels the nodes. Looks once a second, and makes a plan
 * only when it can begin at once, so that the next decision is made on what is true then.
 */
final class MovePlanner {
  private static final Logger LOG = LoggerFactory.getLogger(MovePlanner.class);
  private static final long LOOK_NANOS = 1_000_000_000L;
  private static final long FORGIVE_NANOS = 600_000_000_000L;
  private static final int MOST_REFUSED = 8;

  /** Something to be moved; target 0 is still to be chosen unless the kind is TRIM. */
  private record Need(
      PlanKind kind, ChunkHealth.Assessment chunk, int source, int learner, boolean begins) {
    ChunkId id() {
      return chunk.chunk();
    }
  }

  private static final Comparator<Need> URGENCY =
      Comparator.comparing((Need need) -> need.kind().protects() ? PlanKind.REPAIR : need.kind())
          .thenComparingInt(need -> need.chunk().margin())
          .thenComparingInt(need -> need.chunk().sound().size())
          .thenComparing(Need::id);

  private final ControlParts parts;
  private final Clock clock;
  private final PlanTable plans;
  private final Mover mover;
  private final LeftoverTable leftovers;
  private final LeaderLeveller leaders;
  private final DiskRelief relief;
  private final Placement placement;
  private final MoveSettings settings;
  private boolean looked;
  private long lookedNanos;
  private long forgivenNanos;
  private int waiting;
  private int stuck;
  private String message = "";

  MovePlanner(
      ControlParts parts,
      PlanTable plans,
      Mover mover,
      LeftoverTable leftovers,
      LeaderLeveller leaders) {
    this.parts = parts;
    this.clock = parts.clock();
    this.plans = plans;
    this.mover = mover;
    this.leftovers = leftovers;
    this.leaders = leaders;
    this.relief = new DiskRelief(parts, plans);
    this.settings = parts.settings().moves();
    this.placement = new Placement(settings.sharedHosts());
  }

  /** Replicas that are to be moved and have no plan. */
  int waiting() {
    return waiting;
  }

  /** Those of them that can not be begun now. */
  int stuck() {
    return stuck;
  }

  /** Why the most urgent of these can not. */
  String message() {
    return message;
  }

  void tick(long nowNanos) {
    if (looked && nowNanos - lookedNanos < LOOK_NANOS) {
      return;
    }
    if (!looked || nowNanos - forgivenNanos >= FORGIVE_NANOS) {
      forgivenNanos = nowNanos;
      mover.forgive();
    }
    looked = true;
    lookedNanos = nowNanos;
    List<ChunkHealth.Assessment> chunks = new ArrayList<>();
    List<ChunkId> ids = parts.volumes().chunksMade();
    ids.addAll(parts.maker().chunksTooWeak());
    ids.removeAll(parts.maker().chunksBeingCloned());
    ids.forEach(id -> chunks.add(parts.volumes().assess(id, nowNanos)));
    List<Placement.Candidate> targets = targets(nowNanos);
    List<Need> needs = needs(chunks, targets, nowNanos);
    int free = free();
    stuck = 0;
    message = "";
    int begun = 0;
    for (Need need : needs) {
      String why = begun < free ? tryToBegin(need, targets) : possible(need);
      if (why == null) {
        begun += begun < free ? 1 : 0;
      } else {
        stuck++;
        message = message.isEmpty() ? "chunk " + need.id() + ": " + why : message;
      }
    }
    waiting = needs.size() - begun;
    boolean idle = plans.open().isEmpty() && free > 0;
    if (settings.rebalance() && idle && !spread(chunks, targets)) {
      if (needs.stream().allMatch(need -> need.kind().relieves())) {
        rebalance(chunks, targets, nowNanos);
      }
    }
    if (settings.rebalance()) {
      levelLeaders(chunks, targets, nowNanos);
    }
  }

  private void levelLeaders(
      List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets, long nowNanos) {
    Set<Integer> fit = new TreeSet<>();
    targets.forEach(candidate -> fit.add(candidate.node()));
    fit.removeIf(relief::resting);
    leaders.look(chunks, fit, node -> relief.failing(node) || relief.slow(node), nowNanos);
  }

  private List<Placement.Candidate> targets(long nowNanos) {
    return parts.nodes().candidates(parts.volumes().promisedBytes(), nowNanos);
  }

  /** What is to be moved, most urgent first; at most one need for a chunk. */
  private List<Need> needs(
      List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets, long nowNanos) {
    if (settings.rebalance()) {
      relief.look(chunks, nowNanos);
    }
    List<Need> needs = new ArrayList<>();
    List<ChunkHealth.Assessment> content = new ArrayList<>();
    for (ChunkHealth.Assessment chunk : chunks) {
      if (plans.of(chunk.chunk()) == null) {
        int before = needs.size();
        need(chunk, needs);
        leftovers.look(chunk, nowNanos);
        if (needs.size() == before && whole(chunk)) {
          content.add(chunk);
        }
      } else {
        leftovers.overlook(chunk.chunk());
      }
    }
    for (NodeTable.Node node : parts.nodes().all()) {
      if (relief.full(node.number())) {
        Need need = shed(node.number(), content, targets);
        if (need != null) {
          needs.add(need);
          content.remove(need.chunk());
        }
      }
    }
    needs.sort(URGENCY);
    return needs;
  }

  /** Whether all its replicas work: only then is one given up that works too. */
  private static boolean whole(ChunkHealth.Assessment chunk) {
    return chunk.changeable() && chunk.sound().size() == chunk.voters().size();
  }

  /**
   * What a full disk is to give away next: what frees most, and rather what it does not lead. When
   * nothing of it can go anywhere, a need that says so; null when it has nothing to give.
   */
  private Need shed(
      int node, List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets) {
    Comparator<ChunkHealth.Assessment> order =
        Comparator.comparing((ChunkHealth.Assessment chunk) -> chunk.leader().node() == node)
            .thenComparingLong(chunk -> -relief.bytes(chunk.chunk(), node))
            .thenComparing(ChunkHealth.Assessment::chunk);
    List<Need> found =
        chunks.stream()
            .filter(chunk -> chunk.voters().contains(node) && relief.bytes(chunk.chunk(), node) > 0)
            .sorted(order)
            .map(chunk -> new Need(PlanKind.FULL_DISK, chunk, node, 0, true))
            .toList();
    return found.stream()
        .filter(need -> target(need, targets) != 0)
        .findFirst()
        .orElse(found.isEmpty() ? null : found.getFirst());
  }

  private int free() {
    int working = 0;
    int refused = 0;
    for (PlanTable.Plan plan : plans.open()) {
      working += plan.admitted() ? 1 : 0;
      refused += plan.admitted() || plan.waits() ? 0 : 1;
    }
    return refused >= MOST_REFUSED ? 0 : plans.most() - working;
  }

  private void need(ChunkHealth.Assessment chunk, List<Need> needs) {
    boolean begins = chunk.changeable();
    int orphan = chunk.learners().isEmpty() ? 0 : chunk.learners().getFirst();
    if (!chunk.lost().isEmpty()) {
      boolean surplus = chunk.voters().size() > chunk.wanted();
      PlanKind kind = surplus ? PlanKind.TRIM : PlanKind.REPAIR;
      needs.add(new Need(kind, chunk, chunk.lost().getFirst(), 0, begins));
    } else if (orphan != 0) {
      needs.add(new Need(PlanKind.TRIM, chunk, 0, orphan, begins));
    } else if (chunk.voters().size() < chunk.wanted()) {
      needs.add(new Need(PlanKind.REPAIR, chunk, 0, 0, begins));
    } else {
      int draining = voter(chunk, node -> parts.nodes().admin(node) == NodeAdmin.DRAINING);
      int failing = whole(chunk) ? voter(chunk, relief::failing) : 0;
      int slow = whole(chunk) ? voter(chunk, relief::slow) : 0;
      if (chunk.voters().size() > chunk.wanted()) {
        int surplus = draining != 0 ? draining : fullest(chunk.voters());
        needs.add(new Need(PlanKind.TRIM, chunk, surplus, 0, begins));
      } else if (failing != 0) {
        needs.add(new Need(PlanKind.FAILING_DISK, chunk, failing, 0, begins));
      } else if (draining != 0) {
        needs.add(new Need(PlanKind.DRAIN, chunk, draining, 0, begins));
      } else if (slow != 0) {
        needs.add(new Need(PlanKind.SLOW_DISK, chunk, slow, 0, begins));
      }
    }
  }

  /** The first voter of that sort, or 0. */
  private static int voter(ChunkHealth.Assessment chunk, IntPredicate sort) {
    return chunk.voters().stream().mapToInt(node -> node).filter(sort).findFirst().orElse(0);
  }

  private int fullest(List<Integer> voters) {
    TreeMap<Integer, Long> promised = parts.volumes().promisedBytes();
    return voters.stream()
        .max(Comparator.comparingLong(node -> promised.getOrDefault(node, 0L)))
        .orElseThrow();
  }

  private String possible(Need need) {
    if (!need.begins()) {
      return need.chunk().leader() == null
          ? "it has no leader; start the ChunkServers that hold it"
          : "no majority of its replicas is healthy";
    }
    return null;
  }

  /** What can not be stored for one chunk keeps no other from being repaired. */
  private String tryToBegin(Need need, List<Placement.Candidate> targets) {
    try {
      return begin(need, targets);
    } catch (StoreException e) {
      LOG.error("no plan for chunk {}", need.id(), e);
      return e.getMessage();
    }
  }

  /** Why it can not be begun, or null when it was. */
  private String begin(Need need, List<Placement.Candidate> targets) {
    String why = possible(need);
    if (why != null) {
      return why;
    }
    if (need.kind() == PlanKind.TRIM) {
      boolean orphan = need.learner() != 0;
      plans.create(
          need.id(), PlanKind.TRIM, need.source(), need.learner(), orphan, clock.wallMillis());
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
      String reason =
          need.kind().relieves()
              ? "its replica on node " + need.source() + " is to go (" + need.kind() + "), but "
              : "";
      return reason
          + "no other ChunkServer "
          + (settings.sharedHosts() ? "" : "on another host ")
          + "is up and has space for a replica";
    }
    plans.create(need.id(), need.kind(), need.source(), target, false, clock.wallMillis());
    return null;
  }

  /**
   * Whether the lost replica's own node can have it anew: its disk was wiped or swapped. The voter
   * that has forgotten everything goes first, which leaves no smaller majority than there is; then
   * the chunk has too few replicas, and the node is the place for one more.
   */
  private static boolean replaceable(Need need, List<Placement.Candidate> targets) {
    return need.chunk().lost().contains(need.source())
        && targets.stream().anyMatch(candidate -> candidate.node() == need.source());
  }

  /**
   * Where the replica may go, 0 for nowhere. Disks that had trouble lately get one only when there
   * is no other place, and none of what is to relieve another disk.
   */
  private int target(Need need, List<Placement.Candidate> targets) {
    List<Placement.Candidate> well =
        targets.stream()
            .filter(to -> !relief.resting(to.node()))
            .filter(to -> need.kind() != PlanKind.FULL_DISK || winsRoom(need, to))
            .toList();
    int best = target(need.chunk(), need.source(), well);
    return best == 0 && !need.kind().relieves()
        ? target(need.chunk(), need.source(), targets)
        : best;
  }

  private boolean winsRoom(Need need, Placement.Candidate to) {
    long bytes = relief.bytes(need.id(), need.source());
    return relief.pays(need.source(), to, bytes + coming(to.node()));
  }

  /** Where a replica of the chunk may go when the source is left, 0 for nowhere. */
  int target(ChunkHealth.Assessment chunk, int source, long nowNanos) {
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

  /** Whether the node may take the chunk as far as its room and its past with it go. */
  private boolean fits(ChunkHealth.Assessment chunk, Placement.Candidate candidate) {
    int node = candidate.node();
    return !leftovers.has(chunk.chunk(), node)
        && !mover.unwilling(chunk.chunk(), node)
        && parts.reports().replica(chunk.chunk(), node) == null
        && hasRoom(chunk, candidate, 0);
  }

  private boolean hasRoom(
      ChunkHealth.Assessment chunk, Placement.Candidate candidate, long moreBytes) {
    long needed = chunk.leader().report().allocatedBlocks() << 16;
    long reserve = candidate.totalBytes() / 100 * settings.reservePercent();
    return candidate.freeBytes() + moreBytes - coming(candidate.node()) - reserve >= needed;
  }

  /** Whether there is a place for a new replica when the one on that node is deleted first. */
  boolean replaceable(ChunkHealth.Assessment chunk, int node, long nowNanos) {
    List<Placement.Candidate> targets = targets(nowNanos);
    if (target(chunk, node, targets) != 0) {
      return true;
    }
    long freed = relief.bytes(chunk.chunk(), node);
    List<Placement.Candidate> itself =
        targets.stream()
            .filter(candidate -> candidate.node() == node && hasRoom(chunk, candidate, freed))
            .toList();
    return placement.best(itself, List.of(), domains(chunk.voters(), node)) != null;
  }

  /** Bytes that plans are still to bring to a node. */
  private long coming(int node) {
    long bytes = 0;
    for (PlanTable.Plan plan : plans.open()) {
      ReportTable.Leader leader = parts.reports().leader(plan.stored().chunk());
      if (plan.stored().target() == node && leader != null) {
        bytes += (leader.report().allocatedBlocks() << 16) * (100 - plan.percent) / 100;
      }
    }
    return bytes;
  }

  /** Null when the move may be made; the caller has checked that there is no open plan. */
  String wrongWith(ChunkHealth.Assessment chunk, int source, int target, long nowNanos) {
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
      return "node " + target + " is not up, not in service, or its disk is not healthy";
    }
    if (!fits(chunk, found)) {
      return "node " + target + " has no space, or still an old replica of the chunk";
    }
    if (placement.best(List.of(found), List.of(), domains(chunk.voters(), source)) == null) {
      return "another replica is on the same host as node "
          + target
          + " (the setting ctrl.shared.hosts allows that)";
    }
    return null;
  }

  /**
   * One replica from a host or rack that it shares with others to one that it shares with fewer:
   * they came together when places were short. Every such move leaves fewer that are together, and
   * levelling never brings any together, so that this comes to an end. False: there is none.
   */
  private boolean spread(List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets) {
    for (ChunkHealth.Assessment chunk : chunks) {
      if (chunk.leader() != null && chunk.state() == ChunkState.HEALTHY) {
        List<Integer> sources = new ArrayList<>(chunk.voters());
        sources.sort(Comparator.comparing(node -> node == chunk.leader().node()));
        for (int source : sources) {
          int target = freer(chunk, source, targets);
          if (target != 0) {
            plans.create(chunk.chunk(), PlanKind.SPREAD, source, target, false, clock.wallMillis());
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Where the replica shares host and rack with fewer others than now, 0 for nowhere. */
  private int freer(ChunkHealth.Assessment chunk, int source, List<Placement.Candidate> targets) {
    List<FailureDomain> others = domains(chunk.voters(), source);
    Crowding now = Crowding.of(parts.nodes().domain(source), others);
    if (now.inRack() == 0) {
      return 0;
    }
    long bytes = chunk.leader().report().allocatedBlocks() << 16;
    List<Placement.Candidate> better =
        targets.stream()
            .filter(to -> Crowding.of(to.domain(), others).compareTo(now) < 0)
            .filter(to -> !relief.resting(to.node()) && relief.roomy(to, bytes))
            .toList();
    return target(chunk, source, better);
  }

  /** One replica from a node that has more than its share to one that has less. */
  private void rebalance(
      List<ChunkHealth.Assessment> chunks, List<Placement.Candidate> targets, long nowNanos) {
    Comparator<Placement.Candidate> emptiest =
        Comparator.comparingDouble(Placement.Candidate::load)
            .thenComparingInt(Placement.Candidate::node);
    List<Placement.Candidate> sources =
        new ArrayList<>(parts.nodes().sources(parts.volumes().promisedBytes(), nowNanos));
    sources.sort(emptiest.reversed());
    List<Placement.Candidate> rested = new ArrayList<>(targets);
    rested.removeIf(node -> relief.resting(node.node()));
    rested.sort(emptiest);
    for (Placement.Candidate high : sources) {
      for (Placement.Candidate low : rested) {
        if (emptiest.compare(low, high) < 0 && levels(chunks, high, low)) {
          return;
        }
      }
    }
  }

  private boolean levels(
      List<ChunkHealth.Assessment> chunks, Placement.Candidate from, Placement.Candidate to) {
    ChunkHealth.Assessment best = null;
    for (ChunkHealth.Assessment chunk : chunks) {
      long bytes = parts.volumes().find(chunk.chunk().volume()).info.chunkBytes();
      boolean pays = to.with(bytes).load() <= from.with(-bytes).load();
      boolean may =
          pays
              && whole(chunk)
              && chunk.voters().contains(from.node())
              && !chunk.voters().contains(to.node())
              && fits(chunk, to)
              && relief.roomy(to, chunk.leader().report().allocatedBlocks() << 16)
              && placement.best(List.of(to), List.of(), domains(chunk.voters(), from.node()))
                  != null
              && !crowds(chunk, from, to);
      boolean better =
          may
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

  /** Levelling never brings replicas closer together than they are: they would be spread again. */
  private boolean crowds(
      ChunkHealth.Assessment chunk, Placement.Candidate from, Placement.Candidate to) {
    List<FailureDomain> others = domains(chunk.voters(), from.node());
    return Crowding.of(to.domain(), others).compareTo(Crowding.of(from.domain(), others)) > 0;
  }
}
