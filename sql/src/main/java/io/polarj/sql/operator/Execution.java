package io.polarj.sql.operator;

import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.context.StatusCounter;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.context.TableActivity;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.value.fulltext.FullTextSearch;
import io.polarj.sql.value.fulltext.SearchContext;
import io.polarj.sql.value.fulltext.SearchRequest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * One execution of a plan: its parameters, open tables, outer rows, and operator state that lasts
 * for the whole execution, such as subquery results. Not thread-safe.
 */
public final class Execution extends EvalContext implements SearchContext {
  /** The input row for expressions that read no columns. */
  public static final Object[] NO_ROW = new Object[0];

  /** Opening the operators and cursors of a subquery costs about as much as this many rows. */
  private static final int SUBQUERY_RUN_WORK = 8;

  /** Descending an index for one row of a join. */
  private static final int LOOKUP_WORK = 2;

  private static final int BATCHED_ROWS_PER_ROW = 16;
  private static final int MAX_TICKS_PER_CHECK = 256;
  private static final long CHECK_PERIOD_NANOS = 500_000;
  private static final StatusCounter[] COUNTERS = StatusCounter.values();

  private final Transaction transaction;
  private final Table[] tables;

  /** The rows that a worker has counted, by counter. Null on the session's thread. */
  private final long[] workerCounts;

  private TableActivity activity;
  private PlanMonitor monitor;
  private int pastTables;
  private boolean parallelScans;
  private Object[] slots = NO_ROW;
  private long ticks;
  private int ticksPerCheck = 1;
  private long nextCheckTick = 2;
  private long lastCheckNanos;
  private long workOfSearches;
  private long batchedRows;
  private Map<SearchRequest, FullTextSearch> searches;

  public Execution(
      Object[] parameters, QueryContext session, Transaction transaction, Table[] tables) {
    super(parameters, session);
    this.transaction = transaction;
    this.tables = tables;
    this.workerCounts = null;
  }

  private Execution(Execution parent, WorkerSettings settings) {
    super(settings, parent);
    this.transaction = parent.transaction;
    this.tables = parent.tables;
    this.activity = parent.activity;
    this.monitor = parent.monitor;
    this.workerCounts = new long[COUNTERS.length];
  }

  /** Replaces the first tables with their state at these times, before any row is read. */
  public void openPastTables(List<Expr> times) {
    pastTables = times.size();
    for (int i = 0; i < pastTables; i++) {
      tables[i] = PastTables.open(tables[i], times.get(i), this);
    }
  }

  /**
   * An execution of another plan of the statement, on the same snapshot. {@code ordinals} gives the
   * position here of each of that plan's tables.
   */
  public Execution successor(Object[] parameters, int[] ordinals) {
    Table[] same = Arrays.stream(ordinals).mapToObj(this::table).toArray(Table[]::new);
    Execution next = new Execution(parameters, session(), transaction, same);
    next.pastTables = pastTables;
    return next;
  }

  /** See {@link PlanMonitor}. */
  public PlanMonitor startMonitor(long dueWork, LongConsumer checkpoint) {
    monitor = new PlanMonitor(this, dueWork, checkpoint);
    return monitor;
  }

  /** Null unless the statement may be planned again while it runs. */
  public PlanMonitor monitor() {
    return monitor;
  }

  /** Call it before the first effect that a second run would repeat. */
  public void stopMonitor() {
    if (monitor != null) {
      monitor.stop();
      monitor = null;
    }
  }

  /** For a statement that changes no rows, since workers read through its transaction. */
  public void allowParallelScans() {
    parallelScans = true;
  }

  public boolean allowsParallelScans() {
    return parallelScans;
  }

  /** The execution of one part of a parallel scan. The caller closes its memory. */
  public Execution fork(BooleanSupplier cancelled) {
    return new Execution(this, new WorkerSettings(settings(), cancelled));
  }

  @Override
  public void requireSessionThread() {
    if (workerCounts != null) {
      throw new NeedsSessionThread("state of the statement");
    }
  }

  public void count(StatusCounter counter) {
    if (workerCounts == null) {
      session().statistics().increment(counter);
    } else {
      workerCounts[counter.ordinal()]++;
    }
  }

  void count(StatusCounter counter, long amount) {
    if (workerCounts == null) {
      session().statistics().add(counter, amount);
      batchedRows += counter == StatusCounter.POLARJ_ROWS_EXAMINED ? amount : 0;
    } else {
      workerCounts[counter.ordinal()] += amount;
    }
  }

  public void countRowsIn(TableActivity nodeActivity) {
    activity = nodeActivity;
  }

  /** The counts of a table. Those of the planner's own reads are not reported. */
  public TableActivity.Counts activity(TableDef table) {
    if (activity == null) {
      return new TableActivity.Counts();
    }
    return Store.of(table).has(Capability.STATISTICS) ? activity.of(table) : activity.unreported();
  }

  public void addCounts(Execution worker) {
    for (int i = 0; i < COUNTERS.length; i++) {
      count(COUNTERS[i], worker.workerCounts[i]);
    }
  }

  @Override
  public Transaction transaction() {
    return transaction;
  }

  @Override
  public boolean withoutTables() {
    return tables != null && tables.length == 0;
  }

  /** The table with that ordinal in the plan's list. */
  public Table table(int ordinal) {
    return tables[ordinal];
  }

  /** Checks for KILL and counts locks. Operators that read many rows call it once per row. */
  @Override
  public void tick() {
    if (++ticks == nextCheckTick) {
      check();
      if (transaction != null && workerCounts == null) {
        session().countLocks();
      }
      // The counts at a checkpoint, and so the next plan, must not depend on the time.
      if (monitor != null && workerCounts == null && ticks % MAX_TICKS_PER_CHECK == 0) {
        monitor.check();
      }
    }
  }

  /** A row may take nanoseconds or seconds, so the distance between checks follows the time. */
  private void check() {
    long now = System.nanoTime();
    boolean fast = now - lastCheckNanos < CHECK_PERIOD_NANOS;
    ticksPerCheck =
        Math.clamp(fast ? 4L * ticksPerCheck : ticksPerCheck / 2, 1, MAX_TICKS_PER_CHECK);
    nextCheckTick =
        ticks + Math.min(ticksPerCheck, MAX_TICKS_PER_CHECK - ticks % MAX_TICKS_PER_CHECK);
    lastCheckNanos = now;
    settings().checkInterrupted();
  }

  public void countSubQueryRun() {
    workOfSearches += SUBQUERY_RUN_WORK;
  }

  public void countLookup() {
    workOfSearches += LOOKUP_WORK;
  }

  /** The work done so far, in rows. */
  public long work() {
    return ticks + workOfSearches + batchedRows / BATCHED_ROWS_PER_ROW;
  }

  public Object slot(int number) {
    requireSessionThread();
    return number < slots.length ? slots[number] : null;
  }

  public void slot(int number, Object value) {
    if (number >= slots.length) {
      slots = java.util.Arrays.copyOf(slots, number + 4);
    }
    slots[number] = value;
  }

  @Override
  public FullTextSearch search(SearchRequest request) {
    requireSessionThread();
    if (searches == null) {
      searches = new HashMap<>();
    }
    return searches.computeIfAbsent(
        request, _ -> new FullTextSearch(request, searchedTable(request), this));
  }

  /** Expressions in definitions, such as CHECK, run without tables and cannot search. */
  private Table searchedTable(SearchRequest request) {
    return Stream.ofNullable(tables)
        .flatMap(Arrays::stream)
        .skip(request.past() == SearchRequest.CURRENT ? pastTables : request.past())
        .filter(table -> table.def().id() == request.tableId())
        .findFirst()
        .orElseThrow(() -> SqlError.WRONG_ARGUMENTS.with("MATCH"));
  }
}
