package io.polarj.polarctrl.state.repair;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.repair.PlanTable.Attempt;
import io.polarj.polarctrl.state.repair.PlanTable.Plan;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.polarctrl.state.volume.VolumeTable;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.store.OrphanedReplica;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.polarctrl.store.PlanState;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredPlan;
import io.polarj.polarctrl.view.NodeState;
import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.VolumeLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes plans by sending the request for each {@link PlanStep}. A plan has one request in flight
 * until it is answered or the reports show its effect, so a chunk never has two concurrent
 * membership changes. A refused step is retried with exponential backoff. A blocked plan yields its
 * slot and checks again after a pause.
 */
public final class Mover {
  private static final Logger LOG = LoggerFactory.getLogger(Mover.class);

  /** The time after which an unanswered request is resent. */
  private static final long REPLY_TIMEOUT_NANOS = 5_000_000_000L;

  /** The time without heartbeats after which a repair chooses another target. */
  private static final long TARGET_TIMEOUT_NANOS = 60_000_000_000L;

  /** The number of refusals after which the target is replaced, or a busy node is logged. */
  private static final int MAX_REFUSALS = 5;

  private final PlanTable plans;
  private final VolumeTable volumes;
  private final NodeTable nodes;
  private final ReportTable reports;
  private final ChunkHealth health;
  private final OrphanTable orphans;
  private final ControlCalls calls;
  private final BiConsumer<Address, StorageMessage> send;
  private final Clock clock;
  private final MoveSettings settings;
  private final TreeMap<Long, Plan> requests = new TreeMap<>();
  private final TreeMap<ChunkId, TreeSet<Integer>> refusedBy = new TreeMap<>();

  public Mover(
      ControlParts parts,
      PlanTable plans,
      OrphanTable orphans,
      BiConsumer<Address, StorageMessage> send) {
    this.plans = plans;
    this.volumes = parts.volumes();
    this.nodes = parts.nodes();
    this.reports = parts.reports();
    this.health = parts.health();
    this.orphans = orphans;
    this.calls = parts.calls();
    this.send = send;
    this.clock = parts.clock();
    this.settings = parts.settings().moves();
  }

  public void tick(long nowNanos) {
    plans.working().forEach(plan -> tryToWork(plan, nowNanos));
    for (Plan next = plans.admit(nowNanos); next != null; next = plans.admit(nowNanos)) {
      tryToWork(next, nowNanos);
    }
  }

  private void tryToWork(Plan plan, long nowNanos) {
    try {
      work(plan, nowNanos);
    } catch (StoreException e) {
      LOG.error("plan {} is stalled", plan.stored().id(), e);
      refused(plan, e.getMessage(), false, nowNanos);
    }
  }

  /** Wakes the chunk's plan after a change of the leader or the members. */
  public void changed(ChunkId chunk, long nowNanos) {
    Plan plan = plans.of(chunk);
    if (plan != null && plan.refusals == 0) {
      plan.notBeforeNanos = nowNanos;
    }
  }

  /** Whether the node has refused this chunk since {@link #clearRefusals}. */
  boolean refusedBy(ChunkId chunk, int node) {
    TreeSet<Integer> ofChunk = refusedBy.get(chunk);
    return ofChunk != null && ofChunk.contains(node);
  }

  /** Makes all nodes eligible as targets again. Called periodically. */
  void clearRefusals() {
    refusedBy.clear();
  }

  /** Returns why the plan cannot be cancelled, or null if it is being undone. */
  public String cancel(Plan plan, String reason) {
    ReportTable.Leader leader = reports.leader(plan.stored().chunk());
    int target = plan.stored().target();
    boolean votes =
        target == 0
            ? plan.step == PlanStep.REMOVE
            : leader != null && leader.report().voters().contains(target);
    if (votes || plan.step == PlanStep.REMOVE) {
      return "node "
          + target
          + " already votes, so the plan must finish; move the replica back afterwards";
    }
    if (!plan.stored().cancelled()) {
      plans.update(plan, plan.stored().cancel(reason));
      plan.refusals = 0;
      plan.notBeforeNanos = clock.nanoTime();
    }
    return null;
  }

  private void work(Plan plan, long nowNanos) {
    StoredPlan stored = plan.stored();
    ChunkHealth.Assessment chunk = volumes.assess(stored.chunk(), nowNanos);
    int worse = worseThanSource(plan, chunk);
    if (worse != 0) {
      end(plan, PlanState.DONE, "node " + worse + " was lost and is removed instead", chunk, 0);
      return;
    }
    cancelIfUnnecessary(plan, chunk, nowNanos);
    stored = plan.stored();
    plan.step = PlanStep.next(stored, situation(plan, chunk, nowNanos));
    plan.percent = percent(stored, chunk);
    boolean asking = plan.attempt != null && !settled(plan, chunk);
    if (asking && nowNanos - plan.attempt.dueNanos() >= 0) {
      repeat(plan, chunk, nowNanos);
    }
    if (nowNanos - plan.notBeforeNanos < 0) {
      return;
    }
    if (plan.step.waits()) {
      plan.notBeforeNanos = nowNanos + settings.stepRetryMillis() * 1_000_000L;
      plans.release(plan);
    } else if (!asking) {
      takeStep(plan, chunk, nowNanos);
    }
  }

  private void takeStep(Plan plan, ChunkHealth.Assessment chunk, long nowNanos) {
    StoredPlan stored = plan.stored();
    switch (plan.step) {
      case FINISH -> finish(plan, chunk);
      case ABANDON -> abandon(plan);
      case CREATE -> begin(plan, null, null, 0, stored.target(), nowNanos);
      case ADD_LEARNER ->
          change(plan, chunk, chunk.voters(), with(chunk.learners(), stored.target()), nowNanos);
      case PROMOTE ->
          change(
              plan,
              chunk,
              with(chunk.voters(), stored.target()),
              without(chunk.learners(), stored.target()),
              nowNanos);
      case REMOVE ->
          change(plan, chunk, without(chunk.voters(), stored.source()), chunk.learners(), nowNanos);
      case DROP_LEARNER ->
          change(plan, chunk, chunk.voters(), without(chunk.learners(), stored.target()), nowNanos);
      default -> {
        // The target is catching up.
      }
    }
  }

  private PlanStep.Situation situation(Plan plan, ChunkHealth.Assessment chunk, long nowNanos) {
    StoredPlan stored = plan.stored();
    ReportTable.Replica replica = reports.replica(stored.chunk(), stored.target());
    boolean targetCreated =
        plan.created || (replica != null && replica.report().generation() == stored.id());
    List<Integer> others = without(chunk.healthy(), stored.source());
    return new PlanStep.Situation(
        chunk.leader() != null,
        chunk.voters(),
        chunk.learners(),
        others.size(),
        chunk.healthy().contains(stored.source()),
        nodes.up(stored.target(), nowNanos),
        targetCreated,
        health.healthy(stored.chunk(), stored.target(), nowNanos)
            && reports.caughtUp(stored.chunk(), stored.target()));
  }

  /**
   * When only the removal is left, returns a voter that must be removed instead of the source: the
   * target if it is lost, or another lost voter while the source is not lost. A separate plan
   * removes it. Returns 0 if there is none.
   */
  private static int worseThanSource(Plan plan, ChunkHealth.Assessment chunk) {
    StoredPlan stored = plan.stored();
    boolean removalLeft =
        chunk.leader() != null
            && plan.attempt == null
            && chunk.voters().contains(stored.source())
            && (stored.target() == 0 || chunk.voters().contains(stored.target()));
    if (!removalLeft || chunk.lost().isEmpty()) {
      return 0;
    }
    if (chunk.lost().contains(stored.target())) {
      return stored.target();
    }
    return chunk.lost().contains(stored.source()) ? 0 : chunk.lost().getFirst();
  }

  /** Cancels a plan that has become unnecessary, if it can still be undone. */
  private void cancelIfUnnecessary(Plan plan, ChunkHealth.Assessment chunk, long nowNanos) {
    StoredPlan stored = plan.stored();
    int target = stored.target();
    if (chunk.leader() == null) {
      return;
    }
    if (target != 0 && chunk.voters().contains(target)) {
      if (stored.cancelled()) {
        plans.update(plan, stored.uncancel());
      }
      return;
    }
    if (stored.cancelled()) {
      return;
    }
    String reason = null;
    if (target != 0 && nodes.state(target, nowNanos) == NodeState.LOST) {
      reason = "node " + target + " is lost";
    } else if (target != 0 && nodes.admin(target) == NodeAdmin.DRAINING) {
      reason = "node " + target + " is decommissioned";
    } else if (chunk.learners().contains(target) && health.lost(stored.chunk(), target, nowNanos)) {
      reason = "node " + target + " has lost the new replica";
    } else if (stored.kind() == PlanKind.REPAIR
        && target != 0
        && nodes.silentNanos(target, nowNanos) >= TARGET_TIMEOUT_NANOS) {
      reason = "node " + target + " sends no heartbeats";
    } else if (stored.kind() == PlanKind.REPAIR
        && stored.source() != 0
        && chunk.healthy().contains(stored.source())
        && !chunk.lost().contains(stored.source())) {
      reason = "node " + stored.source() + " is back";
    } else if (stored.kind() == PlanKind.DRAIN
        && nodes.admin(stored.source()) == NodeAdmin.IN_SERVICE) {
      reason = "node " + stored.source() + " is in service again";
    }
    if (reason != null && (plan.attempt == null || plan.attempt.step() != PlanStep.PROMOTE)) {
      LOG.info("plan {} for chunk {} is undone: {}", stored.id(), stored.chunk(), reason);
      plans.update(plan, stored.cancel(reason));
      plan.refusals = 0;
      plan.notBeforeNanos = nowNanos;
    }
  }

  private void change(
      Plan plan,
      ChunkHealth.Assessment chunk,
      List<Integer> voters,
      List<Integer> learners,
      long nowNanos) {
    long basis = chunk.leader().report().configIndex();
    begin(plan, voters, learners, basis, chunk.leader().node(), nowNanos);
  }

  private void begin(
      Plan plan,
      List<Integer> voters,
      List<Integer> learners,
      long basis,
      int node,
      long nowNanos) {
    long id = calls.newId();
    plan.attempt =
        new Attempt(id, plan.step, voters, learners, basis, node, nowNanos + REPLY_TIMEOUT_NANOS);
    requests.put(id, plan);
    transmit(plan);
  }

  private void repeat(Plan plan, ChunkHealth.Assessment chunk, long nowNanos) {
    Attempt attempt = plan.attempt;
    boolean toLeader = attempt.voters() != null;
    int node = toLeader && chunk.leader() != null ? chunk.leader().node() : attempt.node();
    plan.attempt = attempt.again(node, nowNanos + REPLY_TIMEOUT_NANOS);
    transmit(plan);
  }

  private void transmit(Plan plan) {
    Attempt attempt = plan.attempt;
    Address address = nodes.address(attempt.node());
    if (address == null) {
      return;
    }
    StoredPlan stored = plan.stored();
    if (attempt.voters() == null) {
      Volume volume = volumes.find(stored.chunk().volume());
      send.accept(
          address,
          new CreateChunk(
              attempt.requestId(),
              stored.chunk(),
              volume.info().chunkBytes(),
              volume.info().epoch(),
              List.of(),
              new VolumeLabel(volume.info().name(), volume.info().replicas()),
              stored.id(),
              CreateChunk.Origin.NONE));
    } else {
      send.accept(
          address,
          new ChangeMembers(
              attempt.requestId(),
              stored.chunk(),
              nodes.members(attempt.voters()),
              nodes.members(attempt.learners()),
              attempt.basis()));
    }
  }

  /** Whether the reports show the outcome of the request in flight, so that no reply is needed. */
  private boolean settled(Plan plan, ChunkHealth.Assessment chunk) {
    Attempt attempt = plan.attempt;
    boolean done;
    if (attempt.voters() == null) {
      done = plan.step != PlanStep.CREATE;
    } else {
      done =
          chunk.leader() != null
              && (chunk.leader().report().configIndex() > attempt.basis()
                  || (sameNodes(chunk.voters(), attempt.voters())
                      && sameNodes(chunk.learners(), attempt.learners())));
    }
    if (done) {
      answered(plan);
    }
    return done;
  }

  private void answered(Plan plan) {
    requests.remove(plan.attempt.requestId());
    plan.attempt = null;
    plan.refusals = 0;
    plan.message = "";
    plan.notBeforeNanos = clock.nanoTime();
  }

  /** Returns false if the reply is not for a plan. */
  public boolean replied(ControlReply reply, long nowNanos) {
    Plan plan = requests.get(reply.requestId());
    if (plan == null) {
      return false;
    }
    boolean ours =
        plan.attempt != null
            && plan.attempt.requestId() == reply.requestId()
            && plan.stored().chunk().equals(reply.chunk());
    if (!ours) {
      return true;
    }
    Attempt attempt = plan.attempt;
    switch (reply.status()) {
      case OK -> {
        answered(plan);
        plan.created |= attempt.step() == PlanStep.CREATE;
        // The report of the change ends this pause. Without one, the step is repeated.
        plan.notBeforeNanos = attempt.voters() == null ? nowNanos : nowNanos + REPLY_TIMEOUT_NANOS;
      }
      case IN_DOUBT ->
          plan.attempt =
              attempt.again(attempt.node(), nowNanos + settings.stepRetryMillis() * 1_000_000L);
      default -> {
        requests.remove(attempt.requestId());
        plan.attempt = null;
        String text = "node " + reply.node() + " answers " + reply.status();
        refused(
            plan,
            reply.message().isEmpty() ? text : text + ": " + reply.message(),
            reply.status() == Status.BUSY,
            nowNanos);
        abandonTarget(plan, attempt, reply.status());
      }
    }
    return true;
  }

  /** BUSY is routine, so it is logged only if it persists. */
  private void refused(Plan plan, String message, boolean busy, long nowNanos) {
    plan.refusals++;
    boolean log = busy ? plan.refusals == MAX_REFUSALS : !message.equals(plan.message);
    plan.message = message;
    long pause =
        Math.min(
            (long) settings.stepRetryMillis() << Math.min(plan.refusals - 1, 20),
            settings.longestRetryMillis());
    plan.notBeforeNanos = nowNanos + pause * 1_000_000L;
    if (log) {
      LOG.warn(
          "plan {} for chunk {}, {}: {}",
          plan.stored().id(),
          plan.stored().chunk(),
          plan.step.text(),
          message);
    }
  }

  /** Abandons a target that refuses the chunk. A plan that cannot start yields its slot. */
  private void abandonTarget(Plan plan, Attempt attempt, Status status) {
    if (plan.refusals < MAX_REFUSALS || plan.stored().cancelled()) {
      return;
    }
    boolean automatic = plan.stored().kind() != PlanKind.OPERATOR;
    if (attempt.step() == PlanStep.CREATE && automatic && status != Status.ERROR) {
      ChunkId chunk = plan.stored().chunk();
      refusedBy.computeIfAbsent(chunk, id -> new TreeSet<>()).add(plan.stored().target());
      plans.update(plan, plan.stored().cancel(plan.message));
    } else if (attempt.step() == PlanStep.CREATE || attempt.step() == PlanStep.ADD_LEARNER) {
      plans.release(plan);
    }
  }

  private void finish(Plan plan, ChunkHealth.Assessment chunk) {
    StoredPlan stored = plan.stored();
    end(plan, PlanState.DONE, "", chunk, stored.source());
    LOG.info(
        "chunk {}: {} from {} to {} is done",
        stored.chunk(),
        stored.kind(),
        stored.source(),
        stored.target());
  }

  private void end(
      Plan plan, PlanState state, String outcome, ChunkHealth.Assessment chunk, int removed) {
    StoredPlan stored = plan.stored();
    List<Integer> placed = volumes.placed(stored.chunk(), chunk.voters());
    StoreChange change = new StoreChange().placement(new StoredChunk(stored.chunk(), placed));
    OrphanedReplica orphan =
        removed == 0 ? null : new OrphanedReplica(stored.chunk(), removed, stored.id());
    if (orphan != null) {
      change.orphan(orphan);
    }
    plans.end(plan, stored.ended(state, clock.wallMillis(), outcome), change);
    volumes.place(stored.chunk(), placed);
    if (orphan != null) {
      orphans.add(orphan);
    }
    forget(plan);
  }

  private void abandon(Plan plan) {
    StoredPlan stored = plan.stored();
    StoreChange change = new StoreChange();
    OrphanedReplica orphan = null;
    if (stored.target() != 0) {
      orphan = new OrphanedReplica(stored.chunk(), stored.target(), stored.id());
      change.orphan(orphan);
    }
    plans.end(
        plan, stored.ended(PlanState.CANCELLED, clock.wallMillis(), stored.outcome()), change);
    if (orphan != null) {
      orphans.add(orphan);
    }
    forget(plan);
  }

  /** Ends the plans for a volume that is being deleted. */
  public void deleted(long volume) {
    for (Plan plan : new ArrayList<>(plans.open())) {
      if (plan.stored().chunk().volume() == volume) {
        String reason = "the volume was deleted";
        StoredPlan end = plan.stored().ended(PlanState.CANCELLED, clock.wallMillis(), reason);
        plans.end(plan, end, new StoreChange());
        forget(plan);
      }
    }
  }

  private void forget(Plan plan) {
    if (plan.attempt != null) {
      requests.remove(plan.attempt.requestId());
      plan.attempt = null;
    }
  }

  private int percent(StoredPlan stored, ChunkHealth.Assessment chunk) {
    if (chunk.voters().contains(stored.target())) {
      return 100;
    }
    ReportTable.Replica replica = reports.replica(stored.chunk(), stored.target());
    if (chunk.leader() == null || replica == null) {
      return 0;
    }
    if (reports.caughtUp(stored.chunk(), stored.target())) {
      return 100;
    }
    long all = Math.max(1, chunk.leader().report().allocatedBlocks());
    return (int) Math.min(99, 100 * replica.report().allocatedBlocks() / all);
  }

  private static boolean sameNodes(List<Integer> some, List<Integer> others) {
    return new TreeSet<>(some).equals(new TreeSet<>(others));
  }

  private static List<Integer> with(List<Integer> nodes, int node) {
    List<Integer> more = new ArrayList<>(nodes);
    if (!more.contains(node)) {
      more.add(node);
    }
    return more;
  }

  private static List<Integer> without(List<Integer> nodes, int node) {
    return nodes.stream().filter(other -> other != node).toList();
  }
}
