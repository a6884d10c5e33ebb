package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.AsOf;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.metadata.variable.BatchMode;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PastTables;
import io.polarj.sql.operator.ValuesNode;
import io.polarj.sql.operator.VirtualRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;

/**
 * State shared while planning one statement: the tables found so far, whose list positions are
 * their ordinals in an {@link Execution}; the known parameter values of the first execution; and
 * the source of table statistics. Single-use.
 */
public final class PlanContext {
  /** No range of a smaller table makes a statement a report. */
  private static final double LARGE_TABLE_ROWS = 10_000;

  private record ColumnOf(long table, int column) {}

  private record Narrowing(RelNode subQuery, List<RexNode> conditions) {}

  private final Execution peek;
  private final boolean parametersKnown;
  private final Function<TableDef, Table> opener;
  private final Function<TableDef, VirtualRows> virtualTables;
  private final List<TableDef> tables = new ArrayList<>();
  private final List<Table> opened = new ArrayList<>();
  private final Map<Integer, TableEstimates> estimates = new HashMap<>();
  private final List<Expr> pastTimes = new ArrayList<>(0);
  private final ScanLocking locking;
  private final Engine engine;
  private final SubQueryPlanner.Factory subQueries;
  private final ValueEstimates.Recorder values;
  private final QueryCost queryCost = new QueryCost();
  private double cost;
  private boolean prefersIndexes;
  private boolean rewrites = true;
  private boolean reusable = true;
  private final Map<ColumnOf, RexNode> generations = new HashMap<>();
  private int slots;
  private long steps;
  private boolean allowsBatches = true;
  private final Feedback feedback;
  private Planned source;
  private final PlanMemo memo = new PlanMemo();
  private final Map<RelNode, SubQueryPlan> subQueryPlans = new LinkedHashMap<>();
  private final Set<RelNode> sortedPages = new HashSet<>(0);
  private final Set<RelNode> joinedSubQueries = new HashSet<>(0);
  private final Map<RelNode, Planned> subQueryEstimates = new HashMap<>();
  private final Map<Narrowing, RelNode> narrowedSubQueries = new HashMap<>();
  private final Map<RelNode, Integer> sharedSlots = new HashMap<>();

  /**
   * {@code peek} is an execution without tables, used to evaluate constants. {@code corrections}
   * hold for this execution's values, so a plan that has any is not cached.
   */
  public PlanContext(
      BoundStatement statement,
      Corrections corrections,
      Execution peek,
      boolean parametersKnown,
      SubQueryPlanner.Factory subQueries,
      ScanLocking locking,
      Engine engine,
      Function<TableDef, Table> opener,
      Function<TableDef, VirtualRows> virtualTables) {
    this.peek = peek;
    this.values = new ValueEstimates.Recorder(peek);
    this.parametersKnown = parametersKnown;
    this.subQueries = subQueries;
    this.locking = locking;
    this.feedback = new Feedback(statement, locking, corrections);
    this.engine = engine;
    this.opener = opener;
    this.virtualTables = virtualTables;
  }

  /** Throws after KILL or the statement's deadline. */
  public void step() {
    steps++;
    peek.session().planning().step();
  }

  /** The work of the planner so far. A step costs about as much as a row of a table scan. */
  public long steps() {
    return steps;
  }

  public PlanMemo memo() {
    return memo;
  }

  public Feedback feedback() {
    return feedback;
  }

  /** Records the plan for the rows that the statement returns or changes. */
  public void recordSource(Planned planned) {
    source = planned;
  }

  /** Null unless the finished plan may be given up while it runs. */
  public Expectation expectation() {
    if (!feedback.isObserved()) {
      return null;
    }
    Planned root = source != null ? source : new Planned(new ValuesNode(List.of()), 1, 1, true);
    double work = queryCost.asPlanned(root, subQueryPlans());
    return new Expectation(
        work,
        feedback.locks() ? work / ScanLocking.LOCKED_TABLE_FACTOR : work,
        steps,
        source != null && !locking.seesOwnWrites(feedback.source(), engine.catalog()),
        !feedback.readsVariables());
  }

  /** The tables that executions open, in the order of their ordinals. */
  public List<TableDef> tables() {
    return List.copyOf(tables);
  }

  /**
   * Adds a table at a past time, before any current table. The plan is valid only for times at
   * which the same indexes can be read.
   */
  public void addPastTable(AsOf past, Expr time) {
    Table table = PastTables.open(opener.apply(past.table()), time, peek);
    tables.add(past.table());
    opened.add(table);
    pastTimes.add(time);
    int ordinal = past.ordinal();
    values.assume(past, unreadableIndexes(table), run -> unreadableIndexes(run.table(ordinal)));
  }

  /** The times of the first {@link #tables}. */
  public List<Expr> pastTimes() {
    return List.copyOf(pastTimes);
  }

  /** The ids of the indexes that were built after the time at which the table is read. */
  public List<Long> unreadableIndexes(PolarTable table) {
    return table.asOf() == null ? List.of() : unreadableIndexes(opened.get(ordinal(table)));
  }

  private static List<Long> unreadableIndexes(Table table) {
    List<Long> ids = new ArrayList<>(0);
    for (IndexDef index : table.def().indexes()) {
      if (!table.canRead(index)) {
        ids.add(index.id());
      }
    }
    return ids;
  }

  /** The ordinal of the table whose rows a reference reads. Estimates use the current table. */
  public int ordinal(PolarTable table) {
    return table.asOf() == null ? ordinal(table.def()) : table.asOf().ordinal();
  }

  /** The ordinal of the current table, added if it is new. */
  public int ordinal(TableDef def) {
    for (int i = pastTimes.size(); i < tables.size(); i++) {
      if (tables.get(i).id() == def.id() && tables.get(i).version() == def.version()) {
        return i;
      }
    }
    tables.add(def);
    opened.add(opener.apply(def));
    return tables.size() - 1;
  }

  public TableEstimates estimates(TableDef def) {
    return estimates.computeIfAbsent(
        ordinal(def),
        ordinal -> new TableEstimates(this, opened.get(ordinal), engine.statistics().of(def)));
  }

  List<Row> sample(Table table) {
    return engine.statistics().sample(table);
  }

  public ValueEstimates.Recorder values() {
    return values;
  }

  public ValueEstimates valueEstimates() {
    return values.finish(
        estimates.values().stream().anyMatch(table -> table.rows() >= LARGE_TABLE_ROWS));
  }

  public QueryCost queryCost() {
    return queryCost;
  }

  /**
   * Records an estimate of the statement's work, in rows of a table scan. The highest one decides
   * whether the statement is a report.
   */
  public void recordCost(double estimate) {
    cost = Math.max(cost, estimate);
  }

  public double cost() {
    return cost;
  }

  public StatisticsUsed statisticsUsed() {
    return new StatisticsUsed(
        engine.statistics(), estimates.values().stream().map(TableEstimates::basis).toList());
  }

  public VirtualRows virtualTable(TableDef def) {
    return virtualTables.apply(def);
  }

  /** The context for evaluating expressions during planning. */
  public Execution peek() {
    return peek;
  }

  public boolean parametersKnown() {
    return parametersKnown;
  }

  /** Whether index access must be preferred to a full scan regardless of cost. */
  public boolean prefersIndexes() {
    return prefersIndexes;
  }

  public void prefersIndexes(boolean wanted) {
    prefersIndexes = wanted;
  }

  /** If false, conditions stay in their query blocks, and subqueries run as they are written. */
  public boolean rewrites() {
    return rewrites;
  }

  public void rewrites(boolean allowed) {
    rewrites = allowed;
  }

  public ScanLocking locking() {
    return locking;
  }

  /** Sampling rows in the session's transaction would open its snapshot too early. */
  Transaction beginSampling() {
    return engine.begin(IsolationLevel.READ_UNCOMMITTED, true);
  }

  SubQueryPlanner subQueryPlanner(Set<Integer> outer) {
    return subQueries.create(this, outer);
  }

  /** Estimates each subquery once, however many access paths and join orders ask for it. */
  public Planned subQueryEstimate(RelNode subQuery, Supplier<Planned> plan) {
    Planned estimate = subQueryEstimates.get(subQuery);
    if (estimate == null) {
      estimate = plan.get();
      subQueryEstimates.put(subQuery, estimate);
    }
    return estimate;
  }

  /** A subquery with more conditions stays one subquery, however often its level is planned. */
  public RelNode narrowed(RelNode subQuery, List<RexNode> conditions, Supplier<RelNode> create) {
    return narrowedSubQueries.computeIfAbsent(
        new Narrowing(subQuery, conditions), _ -> create.get());
  }

  /** Records the latest plans of a subquery. One may be null; see {@link SubQueryPlan}. */
  public void explain(RexSubQuery subQuery, Planned perRow, Planned materialized) {
    joinedSubQueries.remove(subQuery.rel);
    subQueryPlans.put(
        subQuery.rel,
        new SubQueryPlan(
            perRow == null ? null : perRow.node(),
            materialized == null ? null : materialized.node(),
            perRow == null ? Double.POSITIVE_INFINITY : queryCost.work(perRow),
            materialized == null ? Double.POSITIVE_INFINITY : queryCost.work(materialized)));
  }

  /** Omits a subquery that has become a join from the {@link #subQueryPlans()}. */
  public void joined(RexSubQuery subQuery) {
    joinedSubQueries.add(subQuery.rel);
  }

  public List<SubQueryPlan> subQueryPlans() {
    List<SubQueryPlan> plans = new ArrayList<>(subQueryPlans.size());
    subQueryPlans.forEach((rel, plan) -> {
      if (!joinedSubQueries.contains(rel)) {
        plans.add(plan);
      }
    });
    return plans;
  }

  /** The latest plans of those of the subqueries that have one. */
  public List<SubQueryPlan> subQueryPlans(Supplier<Stream<RexSubQuery>> subQueries) {
    return subQueryPlans.isEmpty()
        ? List.of()
        : subQueries
            .get()
            .map(query -> subQueryPlans.get(query.rel))
            .filter(Objects::nonNull)
            .toList();
  }

  /** Whether the statement can change the table while a subquery is still probing it. */
  public boolean mayChange(PolarTable table) {
    return locking.mayChange(table, engine.catalog());
  }

  /** OFF for a statement that changes rows, or allows no rewrites. */
  public BatchMode batchMode() {
    return rewrites && allowsBatches && locking.isQuery()
        ? peek.session().variable(QueryVariables.BATCH_EXECUTION)
        : BatchMode.OFF;
  }

  public void forbidBatches() {
    allowsBatches = false;
  }

  /** Notes that the rows of a join go straight to ORDER BY with LIMIT. */
  public void addSortedPage(RelNode join) {
    sortedPages.add(join);
  }

  public boolean isSortedPage(RelNode join) {
    return sortedPages.contains(join);
  }

  public int newSlot() {
    return slots++;
  }

  /** The slot through which two operators share the rows of a table. */
  public int slotOf(RelNode table) {
    return sharedSlots.computeIfAbsent(table, _ -> newSlot());
  }

  /** The bound expression of a generated column. */
  public RexNode generation(TableDef table, int column) {
    return generations.computeIfAbsent(
        new ColumnOf(table.id(), column),
        _ ->
            TableExpressions.bind(
                table.columns().get(column).generation().sql(),
                table,
                BindInputs.of(peek.session())));
  }

  /** Whether the plan is also correct for other parameter values. */
  public boolean reusable() {
    return reusable && feedback.corrections().isEmpty();
  }

  public void dependsOnParameterValues() {
    reusable = false;
  }
}
