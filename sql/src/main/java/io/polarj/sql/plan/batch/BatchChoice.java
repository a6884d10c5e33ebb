package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.batch.BatchScan;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchProfile;
import io.polarj.sql.metadata.variable.BatchMode;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowWiseNode;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.DistinctValues;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.estimate.QueryCost;
import io.polarj.sql.plan.estimate.SubQueryPlan;
import io.polarj.sql.plan.join.JoinFeedback;
import io.polarj.sql.plan.rewrite.LateSelectList;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the parts of one query level whether they run on rows or on batches. A part is an
 * aggregation, a sort with a limit, or a largest tree of scans, filters and joins. An operator
 * without a batch form ends a part, and its inputs are parts of their own. Single-use.
 */
@NullMarked
public final class BatchChoice {
  /** A row plan that costs less ends within milliseconds, and is not worth a second plan. */
  private static final double MIN_ROW_COST = 20_000;

  private static final double STARTUP_COST = 2000;

  /**
   * Rows that only pass from a table to the client need not be decoded, unlike those of batches.
   */
  private static final double PASSED_ROW_COST = 2;

  private static final double BOXED_FIELD_COST = 0.03;

  private record Key(RelNode rel, Request request, boolean enclosed) {}

  private final LevelPlanner level;
  private final BiFunction<RelNode, Request, Planned> byRows;

  /** Whether a part that contains the current one is being compared. */
  private boolean enclosed;

  public BatchChoice(LevelPlanner level, BiFunction<RelNode, Request, Planned> byRows) {
    this.level = level;
    this.byRows = byRows;
  }

  /** Whether a plan is large enough to try another form of its query that suits batches better. */
  public static boolean isWorthBatches(Planned planned, PlanContext context) {
    return switch (context.batchMode()) {
      case OFF -> false;
      case ON -> context.queryCost().work(planned) >= MIN_ROW_COST;
      case FORCED -> true;
    };
  }

  public Planned plan(RelNode rel, Request request) {
    return isMemoized(rel, request)
        ? level
            .context()
            .memo()
            .get(new Key(rel, request, enclosed), Planned.class, () -> choose(rel, request))
        : choose(rel, request);
  }

  /** Every level of nesting has an operator other than these, which cost little to plan again. */
  private boolean isMemoized(RelNode rel, Request request) {
    return !(rel instanceof Filter || rel instanceof Project || rel.getInputs().isEmpty())
        && !level.returnsStoredRows()
        && request.conditions().stream().allMatch(LogicalRewrites::plain);
  }

  private Planned choose(RelNode rel, Request request) {
    boolean wasEnclosed = enclosed;
    boolean part = isPart(rel, request);
    boolean readsAll =
        rel instanceof Aggregate || rel instanceof Sort || Double.isInfinite(request.rowsRead());
    enclosed =
        (part && readsAll)
            || (enclosed && BatchPlanner.hasBatchForm(rel))
            || FloatingSums.areIn(rel);
    try {
      Planned rows = byRows.apply(rel, request);
      return part ? cheaper(rel, request, rows) : rows;
    } finally {
      enclosed = wasEnclosed;
    }
  }

  private boolean isPart(RelNode rel, Request request) {
    return switch (rel) {
      case Aggregate _ -> BatchPlanner.hasBatchForm(rel);
      case Sort sort -> BatchPlanner.isTop(sort) && LateSelectList.ifCheaper(sort) == null;
      case Filter _, Join _, TableScan _ ->
          !enclosed && (Double.isInfinite(request.rowsRead()) || request.order().isEmpty());
      default -> false;
    };
  }

  private static boolean mayReplace(RelNode rel, Request request) {
    return !FloatingSums.areBelow(rel)
        && Subtree.allowsChoice(rel)
        && Subtree.hasNoEffects(rel)
        && References.freeVariables(rel).isEmpty()
        && request.conditions().stream().allMatch(BatchChoice::isIndependent);
  }

  private static boolean isIndependent(RexNode condition) {
    References references = References.of(condition, Set.of());
    return Subtree.allowsChoice(condition)
        && !references.readsOuterRow()
        && !references.correlated();
  }

  /** The share of the row plan that runs before its consumer stops reading. */
  private double shareRead(RelNode rel, Request request, Planned rows) {
    PlanNode top = rows.node();
    while (top instanceof RowWiseNode step) {
      top = step.input();
    }
    if (top instanceof AggregateNode || top instanceof SortNode) {
      return 1;
    }
    if (rel instanceof Sort) {
      // The order of an index suits every value of a cached plan's filter.
      return beginsWithSort(top) ? 1 : 0;
    }
    if (Double.isInfinite(request.rowsRead()) || !(request.order().isEmpty() || rows.ordered())) {
      return 1;
    }
    double groups =
        rel instanceof Aggregate aggregate
            ? DistinctValues.of(aggregate.getInput(), aggregate.getGroupSet(), level.context())
                * Conditions.selectivity(request.conditions())
            : 0;
    return Math.min(
        1, request.rowsRead() / (groups > 0 ? Math.min(groups, rows.rows()) : rows.rows()));
  }

  private static boolean beginsWithSort(PlanNode node) {
    return node instanceof SortNode
        || (!node.inputs().isEmpty() && beginsWithSort(node.inputs().getFirst()));
  }

  private Planned cheaper(RelNode rel, Request request, Planned rows) {
    PlanContext context = level.context();
    BatchMode mode = context.batchMode();
    if (mode == BatchMode.OFF) {
      return rows;
    }
    double rowCost = context.queryCost().of(rows) + subQueryWork(rel, request, rows, List.of());
    double leastRowCost = JoinFeedback.leastRowCost(context.feedback(), rel);
    if (mode == BatchMode.ON && Math.max(rowCost, leastRowCost) < MIN_ROW_COST) {
      return rows;
    }
    double share = shareRead(rel, request, rows);
    if (share < 1) {
      rowCost = Math.min(rowCost, rows.cost() * share);
    }
    if (share > 0) {
      rowCost = Math.max(rowCost, leastRowCost);
    }
    // A part that stops early is left to its cost, so FORCED keeps on batches whatever ON puts
    // there.
    boolean forced = mode == BatchMode.FORCED && share >= 1;
    if ((!forced && rowCost < MIN_ROW_COST) || !mayReplace(rel, request)) {
      return rows;
    }
    context.values().hasRival();
    BatchPlanner planner = new BatchPlanner(level, forced);
    Planned batches =
        rel instanceof Sort sort
            ? sorted(planner, sort, request, rows)
            : unsorted(planner, rel, request, rows);
    if (batches == null || !readsColumns(batches.node())) {
      return rows;
    }
    double lostOrder =
        rows.ordered() && !batches.ordered() ? Orders.sortCost(rows.rows(), rows.rows()) : 0;
    double remaining = subQueryWork(rel, request, rows, planner.joined());
    if (!forced && batches.cost() + lostOrder + remaining >= rowCost) {
      return rows;
    }
    double replaced =
        context.queryCost().work(rows) + subQueryWork(rel, request, rows, List.of()) - remaining;
    planner.joined().forEach(context::joined);
    return context
        .queryCost()
        .replacesRows(
            new Planned(
                batches.node(), rows.rows(), Math.min(batches.cost(), rowCost), batches.ordered()),
            replaced);
  }

  /** Whether a column scan is below the operator, also beyond rows such as those of a CTE. */
  private static boolean readsColumns(Operator operator) {
    return switch (operator) {
      case BatchScan _ -> true;
      case BatchNode part -> readsColumns(part.root());
      default -> operator.shownInputs().stream().anyMatch(BatchChoice::readsColumns);
    };
  }

  /** The work of the part's subqueries, other than the omitted ones. */
  private double subQueryWork(
      RelNode rel, Request request, Planned rows, List<RexSubQuery> omitted) {
    List<SubQueryPlan> plans =
        level
            .context()
            .subQueryPlans(() ->
                Stream.concat(Subtree.subQueries(rel), Subtree.subQueries(request.conditions()))
                    .filter(query -> omitted.stream().noneMatch(other -> other.rel == query.rel)));
    QueryCost cost = level.context().queryCost();
    return plans.isEmpty() ? 0 : cost.work(rows, plans) - cost.work(rows);
  }

  private @Nullable Planned unsorted(
      BatchPlanner planner, RelNode rel, Request request, Planned rows) {
    Candidate candidate = planner.plan(rel, request.conditions());
    if (candidate == null) {
      return null;
    }
    ImmutableBitSet fields = request.needs().all();
    BatchOperator root = candidate.build(fields);
    if (!FloatingSums.agree(rel, rows.node(), root)) {
      return null;
    }
    boolean passed =
        !(rel instanceof Aggregate)
            && !request.needs().passed().isEmpty()
            && request.order().isEmpty();
    double resultRows = Math.min(candidate.rows(), rows.rows());
    return new Planned(
        new BatchNode(root, fields.toArray(), BatchProfile.NONE),
        resultRows,
        cost(planner, candidate) + resultRows * (passed ? PASSED_ROW_COST : boxingCost(fields)),
        rows.ordered() && request.order().isEmpty());
  }

  /** Batches select the candidates, and the row operator sorts these. */
  private Planned sorted(BatchPlanner planner, Sort sort, Request request, Planned rows) {
    RowOrder order =
        Orders.rowOrder(
            sort.getRowType(),
            sort.getCollation().getFieldCollations().stream()
                .map(key ->
                    new Request.FieldOrder(key.getFieldIndex(), key.direction.isDescending()))
                .toList());
    Limits limits = level.limits(sort);
    Candidate top = planner.top(sort, order, limits);
    ImmutableBitSet fields =
        request
            .needs()
            .plus(ImmutableBitSet.of(sort.getCollation().getKeys()))
            .plus(level.fields(request.conditions()))
            .all();
    PlanNode candidates = new BatchNode(top.build(fields), fields.toArray(), BatchProfile.NONE);
    double cost =
        cost(planner, top)
            + top.rows() * boxingCost(fields)
            + Orders.sortCost(top.rows(), top.rows());
    return level.filtered(
        new Planned(new SortNode(candidates, order, limits), rows.rows(), cost, rows.ordered()),
        request.conditions());
  }

  /** Call it after the operators have been built. */
  private static double cost(BatchPlanner planner, Candidate candidate) {
    return STARTUP_COST + candidate.cost() + planner.scans().columnCost();
  }

  private static double boxingCost(ImmutableBitSet fields) {
    return Candidate.BOXING_COST + BOXED_FIELD_COST * fields.cardinality();
  }
}
