package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.batch.pipeline.BatchProfile;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.metadata.variable.BatchMode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowWiseNode;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.order.LimitNode;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Orders;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.LateSelectList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;

/**
 * Decides for the parts of one query level whether they run on rows or on batches. It compares each
 * aggregation, and each largest part between aggregations. Single-use.
 */
@NullMarked
public final class BatchChoice {
  /** A row plan that costs less ends within milliseconds, and is not worth a second plan. */
  private static final double MIN_ROW_COST = 20_000;

  private static final double STARTUP_COST = 2000;

  /** Batches keep the whole result of a scan or a join, which rows would pass on one by one. */
  private static final double BUFFERED_ROW_COST = 2;

  private static final double MAX_BUFFERED_ROWS = 500_000;

  private final LevelPlanner level;
  private final BiFunction<RelNode, Request, Planned> byRows;

  /** Whether a part that contains the current one is being compared. */
  private boolean enclosed;

  public BatchChoice(LevelPlanner level, BiFunction<RelNode, Request, Planned> byRows) {
    this.level = level;
    this.byRows = byRows;
  }

  public Planned plan(RelNode rel, Request request) {
    if (!isPart(rel, request)) {
      return byRows.apply(rel, request);
    }
    boolean wasEnclosed = enclosed;
    enclosed = true;
    try {
      Planned rows = byRows.apply(rel, request);
      BatchMode mode = level.context().batchMode();
      boolean forced = mode == BatchMode.FORCED;
      return (forced || (mode == BatchMode.ON && workOf(rows) >= MIN_ROW_COST))
              && mayReplace(rel, request, rows)
          ? cheaper(rel, request, rows, forced)
          : rows;
    } finally {
      enclosed = wasEnclosed;
    }
  }

  /** Unlike the plan's cost, this omits the rows that a LIMIT within it leaves unread. */
  private double workOf(Planned rows) {
    return level.context().queryCost().of(rows);
  }

  private boolean isPart(RelNode rel, Request request) {
    return switch (rel) {
      case Aggregate _ -> true;
      case Sort sort ->
          !enclosed && BatchPlanner.isTop(sort) && LateSelectList.ifCheaper(sort) == null;
      case Filter _, Join _, TableScan _ -> !enclosed && Double.isInfinite(request.rowsRead());
      default -> false;
    };
  }

  private boolean mayReplace(RelNode rel, Request request, Planned rows) {
    return !stopsEarly(rel, request, rows)
        && !FloatingSums.areBelow(rel)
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

  /** The cost of such a plan is that of all its rows, of which only the first are read. */
  private static boolean stopsEarly(RelNode rel, Request request, Planned rows) {
    PlanNode top = rows.node();
    while (top instanceof RowWiseNode step) {
      top = step.input();
    }
    if (top instanceof AggregateNode || top instanceof SortNode) {
      return false;
    }
    return rel instanceof Sort
        || (Double.isFinite(request.rowsRead()) && (request.order().isEmpty() || rows.ordered()));
  }

  private Planned cheaper(RelNode rel, Request request, Planned rows, boolean forced) {
    level.context().countBatchPlan();
    level.context().values().hasRival();
    BatchPlanner planner = new BatchPlanner(level, byRows, forced);
    Sort skipping = rel instanceof Sort sort && sort.offset != null ? sort : null;
    if (skipping != null && !(rows.node() instanceof SortNode)) {
      return rows;
    }
    Candidate batches =
        skipping == null ? planner.plan(rel, request.conditions()) : planner.top(skipping);
    if (batches == null) {
      return rows;
    }
    BatchOperator root = batches.build(request.needs().all());
    double resultRows = Math.min(batches.rows(), rows.rows());
    boolean streams = !(rel instanceof Aggregate || rel instanceof Sort);
    double cost =
        STARTUP_COST
            + batches.cost()
            + planner.scans().columnCost()
            + resultRows * (streams ? BUFFERED_ROW_COST : Candidate.BOXING_COST);
    boolean ordered = rows.ordered() && (rel instanceof Sort || request.order().isEmpty());
    double lostOrder = rows.ordered() && !ordered ? Orders.sortCost(resultRows, resultRows) : 0;
    boolean pays = cost + lostOrder < workOf(rows) && !(streams && resultRows > MAX_BUFFERED_ROWS);
    if (!planner.scans().any()
        || !(pays || forced)
        || !FloatingSums.agree(rel, rows.node(), root)) {
      return rows;
    }
    planner.joined().forEach(level.context()::joined);
    level.context().recordCost(workOf(rows));
    int[] fields = request.needs().all().toArray();
    List<Expr> constants = planner.kernels().constants();
    UnaryOperator<PlanNode> onBatches =
        fallback ->
            new BatchNode(root, batches.width(), fields, constants, fallback, BatchProfile.NONE);
    PlanNode node =
        skipping != null && rows.node() instanceof SortNode sort
            ? skippedOnRows(sort, onBatches, rows.rows())
            : onBatches.apply(rows.node());
    return new Planned(node, rows.rows(), Math.min(cost, rows.cost()), ordered);
  }

  /** OFFSET stays a row operator, because FOUND_ROWS() counts the rows that it skips. */
  private static PlanNode skippedOnRows(
      SortNode sort, UnaryOperator<PlanNode> onBatches, double rows) {
    SortNode first = new SortNode(sort.input(), sort.order(), sort.limits().includingSkipped());
    return new LimitNode(onBatches.apply(first), sort.limits(), rows);
  }
}
