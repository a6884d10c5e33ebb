package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.config.MoveSettings;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.PlanKind;
import io.polarj.polarctrl.store.PlanState;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoredPlan;
import io.polarj.storage.protocol.ChunkId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The plans. A chunk has at most one open plan, and a limited number of slots lets plans run. */
public final class PlanTable {
  /** An open plan and its progress. */
  public static final class Plan {
    private StoredPlan stored;
    private boolean admitted;
    Attempt attempt;
    PlanStep step = PlanStep.QUEUED;
    boolean created;
    long notBeforeNanos;
    int refusals;
    String message = "";
    int percent;

    private Plan(StoredPlan stored) {
      this.stored = stored;
    }

    public StoredPlan stored() {
      return stored;
    }

    public boolean admitted() {
      return admitted;
    }

    public PlanStep step() {
      return step;
    }

    public int percent() {
      return percent;
    }

    public int refusals() {
      return refusals;
    }

    public String message() {
      return message;
    }

    /** The time until a refused step is retried, or 0. */
    public long retryMillis(long nowNanos) {
      return attempt != null || refusals == 0
          ? 0
          : Math.max(0, (notBeforeNanos - nowNanos) / 1_000_000);
    }

    /** Whether it has yielded its slot because it is blocked. */
    public boolean waits() {
      return !admitted && step.waits();
    }
  }

  /**
   * A plan's request in flight. {@code voters} and {@code learners} are null unless it is a
   * membership change.
   */
  record Attempt(
      long requestId,
      PlanStep step,
      List<Integer> voters,
      List<Integer> learners,
      long basis,
      int node,
      long dueNanos) {
    Attempt again(int newNode, long due) {
      return new Attempt(requestId, step, voters, learners, basis, newNode, due);
    }
  }

  private static final Comparator<Plan> URGENCY =
      Comparator.comparing((Plan plan) -> plan.stored.kind())
          .thenComparingLong(plan -> plan.stored.id());

  private final CtrlStore store;
  private final ReportTable reports;
  private final int maxRunning;
  private final int maxPerDisk;
  private final TreeMap<Long, Plan> open = new TreeMap<>();
  private final TreeMap<ChunkId, Plan> byChunk = new TreeMap<>();
  private final ArrayDeque<StoredPlan> ended = new ArrayDeque<>();
  private long nextId = 1;

  public PlanTable(CtrlStore store, ReportTable reports, MoveSettings settings) {
    this.store = store;
    this.reports = reports;
    this.maxRunning = settings.maxMoves();
    this.maxPerDisk = settings.maxMovesPerDisk();
  }

  public void restore(List<StoredPlan> plans) {
    for (StoredPlan plan : plans) {
      nextId = Math.max(nextId, plan.id() + 1);
      if (plan.state() == PlanState.OPEN) {
        add(new Plan(plan));
      } else {
        remember(plan);
      }
    }
  }

  /** An upper bound on the generation of every existing replica. */
  long newestGeneration() {
    return nextId - 1;
  }

  /**
   * Skips all plan IDs up to this one, because they also serve as replica generations. The skip is
   * stored as a finished plan.
   */
  public void skipTo(long generation, ChunkId chunk, long nowMillis) {
    if (generation < nextId) {
      return;
    }
    StoredPlan mark =
        new StoredPlan(
            generation,
            chunk,
            PlanKind.OPERATOR,
            0,
            1,
            PlanState.CANCELLED,
            true,
            nowMillis,
            nowMillis,
            "the database was rebuilt; earlier numbers may have been used before");
    store.save(new StoreChange().plan(mark));
    nextId = generation + 1;
    remember(mark);
  }

  private void add(Plan plan) {
    open.put(plan.stored.id(), plan);
    byChunk.put(plan.stored.chunk(), plan);
  }

  private void remember(StoredPlan plan) {
    ended.addFirst(plan);
    if (ended.size() > CtrlStore.RETAINED_PLANS) {
      ended.removeLast();
    }
  }

  /** Stores a new plan; there must be no open one for the chunk. */
  public Plan create(
      ChunkId chunk, PlanKind kind, int source, int target, boolean cancelled, long nowMillis) {
    if (byChunk.containsKey(chunk)) {
      throw new IllegalStateException("chunk " + chunk + " has an open plan");
    }
    StoredPlan stored =
        new StoredPlan(
            nextId, chunk, kind, source, target, PlanState.OPEN, cancelled, nowMillis, 0, "");
    store.save(new StoreChange().plan(stored));
    nextId++;
    Plan plan = new Plan(stored);
    add(plan);
    return plan;
  }

  /** Null when there is no open plan for the chunk. */
  public Plan of(ChunkId chunk) {
    return byChunk.get(chunk);
  }

  /** Null when there is no such open plan. */
  public Plan find(long id) {
    return open.get(id);
  }

  public Collection<Plan> open() {
    return open.values();
  }

  /** Newest first. */
  public Collection<StoredPlan> ended() {
    return ended;
  }

  public int maxRunning() {
    return maxRunning;
  }

  boolean full() {
    return open.values().stream().filter(plan -> !plan.waits()).count() >= maxRunning;
  }

  /** Whether a new plan for the chunk would have to wait for other copies to the target. */
  boolean diskBusy(ChunkId chunk, int target) {
    return diskBusy(chunk, target, plan -> plan.admitted || plan.step == PlanStep.QUEUED);
  }

  private boolean diskBusy(ChunkId chunk, int target, Predicate<Plan> running) {
    return target != 0
        && hasData(chunk)
        && open.values().stream()
                .filter(plan -> plan.stored.target() == target && running.test(plan))
                .filter(plan -> hasData(plan.stored.chunk()))
                .count()
            >= maxPerDisk;
  }

  private boolean hasData(ChunkId chunk) {
    ReportTable.Leader leader = reports.leader(chunk);
    return leader == null
        || leader.report().allocatedBlocks() > 0
        || leader.report().snapshots().origin().present();
  }

  /** The plans that have a slot. */
  List<Plan> working() {
    return open.values().stream().filter(Plan::admitted).toList();
  }

  /** Gives a free slot to the most urgent plan whose pause is over; null when there is none. */
  Plan admit(long nowNanos) {
    if (working().size() >= maxRunning) {
      return null;
    }
    Plan next =
        open.values().stream()
            .filter(plan -> !plan.admitted && nowNanos - plan.notBeforeNanos >= 0)
            .filter(plan -> !diskBusy(plan.stored.chunk(), plan.stored.target(), Plan::admitted))
            .min(URGENCY)
            .orElse(null);
    if (next != null) {
      next.admitted = true;
    }
    return next;
  }

  /** Frees the plan's slot. The plan queues again when its pause is over. */
  void release(Plan plan) {
    plan.admitted = false;
  }

  void update(Plan plan, StoredPlan changed) {
    store.save(new StoreChange().plan(changed));
    plan.stored = changed;
  }

  /** Saves the plan's end atomically with the accompanying change. */
  void end(Plan plan, StoredPlan end, StoreChange change) {
    store.save(change.plan(end));
    open.remove(end.id());
    byChunk.remove(end.chunk());
    remember(end);
  }
}
