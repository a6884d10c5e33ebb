package io.polarj.sql.plan.batch;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.batch.BatchFilter;
import io.polarj.sql.batch.BatchProject;
import io.polarj.sql.batch.BatchTop;
import io.polarj.sql.batch.BatchUnion;
import io.polarj.sql.batch.BatchedRows;
import io.polarj.sql.batch.OnlyIf;
import io.polarj.sql.batch.aggregate.BatchAggregate;
import io.polarj.sql.batch.aggregate.Call;
import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.RowOrder;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.estimate.DistinctValues;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Plans a relational expression as batch operators. An operator that has no batch form, or a table
 * whose rows an index finds at less cost, works on rows. Single-use.
 */
@NullMarked
final class BatchPlanner {
  private final LevelPlanner level;
  private final boolean forced;
  private final KernelCompiler kernels;
  private final ColumnScans scans;
  private final List<RexSubQuery> joined = new ArrayList<>();

  BatchPlanner(LevelPlanner level, boolean forced) {
    this.level = level;
    this.forced = forced;
    this.kernels = new KernelCompiler(level.compilation());
    this.scans = new ColumnScans(level, kernels);
  }

  LevelPlanner level() {
    return level;
  }

  KernelCompiler kernels() {
    return kernels;
  }

  ColumnScans scans() {
    return scans;
  }

  /** The subqueries that have become joins. */
  List<RexSubQuery> joined() {
    return joined;
  }

  static boolean isTop(Sort sort) {
    return sort.fetch != null && !sort.getCollation().getKeys().isEmpty();
  }

  /** Whether the topmost operator can work on batches. */
  static boolean hasBatchForm(RelNode rel) {
    return switch (rel) {
      case TableScan _, Filter _, Join _ -> true;
      case Project project -> project.getProjects().stream().noneMatch(BatchPlanner::searches);
      case Union union -> union.all;
      case Aggregate aggregate ->
          aggregate.getGroupType() == Aggregate.Group.SIMPLE
              && aggregate.getAggCallList().stream()
                  .allMatch(call -> !call.hasFilter() && Aggregates.hasBoundedState(call));
      default -> false;
    };
  }

  /** The rows that satisfy the conditions. Null if the topmost operator has no batch form. */
  @Nullable Candidate plan(RelNode rel, List<RexNode> conditions) {
    level.context().step();
    if (!hasBatchForm(rel)) {
      return null;
    }
    if (rel instanceof Filter filter) {
      List<RexNode> all = new ArrayList<>(Conditions.split(filter.getCondition()));
      all.addAll(conditions);
      return plan(filter.getInput(), all);
    }
    List<RexNode> constant = conditions.stream().filter(this::isConstant).toList();
    if (!constant.isEmpty()) {
      return onlyIf(constant, plan(rel, conditions.stream().filter(c -> !isConstant(c)).toList()));
    }
    List<RexNode> plain = conditions.stream().filter(LogicalRewrites::plain).toList();
    List<RexNode> subQueries = conditions.stream().filter(c -> !LogicalRewrites.plain(c)).toList();
    Candidate rows =
        switch (rel) {
          case TableScan scan -> scan(scan, plain);
          case Join join -> new BatchJoins(this, join, plain).plan();
          case Project project -> filtered(project(project), plain);
          case Aggregate aggregate -> filtered(aggregate(aggregate), plain);
          case Union union -> filtered(union(union), plain);
          default -> null;
        };
    return rows == null ? null : withSubQueries(rel, rows, subQueries);
  }

  boolean isConstant(RexNode condition) {
    References references = References.of(condition, Set.of());
    return references.movable() && references.fields().isEmpty();
  }

  /** Reads the input only if the conditions hold. */
  @Nullable Candidate onlyIf(List<RexNode> constants, @Nullable Candidate input) {
    return input == null || constants.isEmpty()
        ? input
        : new Candidate(
            input.rows(),
            input.cost(),
            input.width(),
            needed ->
                new OnlyIf(
                    input.build(needed),
                    Objects.requireNonNull(level.conjunction(constants)),
                    input.rows()));
  }

  /** Applies conditions with subqueries to the rows of {@code rel}. */
  Candidate withSubQueries(RelNode rel, Candidate rows, List<RexNode> conditions) {
    Candidate rest = rows;
    for (RexNode condition : conditions) {
      rest = new SubQueryJoins(this, rel, rest).filtered(condition);
    }
    return rest;
  }

  /** Like {@link #plan}, with row operators where necessary. */
  Candidate input(RelNode rel, List<RexNode> conditions) {
    Candidate batches = plan(rel, conditions);
    return batches != null ? batches : rowPlan(rel, conditions);
  }

  private Candidate rowPlan(RelNode rel, List<RexNode> conditions) {
    Function<ImmutableBitSet, Planned> plan =
        needed ->
            level.plan(rel, Request.of(RequiredFields.evaluated(needed)).conditions(conditions));
    int width = width(rel);
    Planned estimate = plan.apply(ImmutableBitSet.of());
    return new Candidate(
        estimate.rows(),
        level.context().queryCost().of(estimate) + estimate.rows() * (1 + Candidate.BOXING_COST),
        width,
        needed -> new BatchedRows(plan.apply(needed).node(), needed.toArray(), width));
  }

  private @Nullable Candidate scan(TableScan scan, List<RexNode> conditions) {
    if (!scans.allows(scan) || conditions.stream().anyMatch(BatchPlanner::searches)) {
      return null;
    }
    Candidate indexed = rowPlan(scan, conditions);
    return cheaper(scans.plan(scan, conditions, indexed.rows()), indexed);
  }

  private Candidate cheaper(Candidate batches, Candidate rows) {
    return !forced && rows.cost() < batches.cost() ? rows : batches;
  }

  /** MATCH needs its index, and returns rows by relevance. */
  private static boolean searches(RexNode node) {
    return node instanceof RexCall call
        && (call.getOperator() instanceof MatchFunction
            || call.getOperands().stream().anyMatch(BatchPlanner::searches));
  }

  Candidate filtered(Candidate input, List<RexNode> conditions) {
    if (conditions.isEmpty()) {
      return input;
    }
    double rows = input.rows() * Conditions.selectivity(conditions);
    return new Candidate(
        rows,
        input.cost() + input.rows() * Candidate.STEP_COST,
        input.width(),
        needed ->
            new BatchFilter(
                input.build(needed.union(level.fields(conditions))),
                kernels.conjunction(conditions),
                rows));
  }

  private Candidate project(Project project) {
    return projected(input(project.getInput(), List.of()), project.getProjects());
  }

  private Candidate union(Union union) {
    List<Candidate> arms = union.getInputs().stream().map(arm -> input(arm, List.of())).toList();
    double rows = arms.stream().mapToDouble(Candidate::rows).sum();
    return new Candidate(
        rows,
        arms.stream().mapToDouble(Candidate::cost).sum(),
        width(union),
        needed -> new BatchUnion(arms.stream().map(arm -> arm.build(needed)).toList(), rows));
  }

  /** The rows with the value of an expression as an additional field. */
  Candidate withField(Candidate input, RexNode value) {
    int[] from = IntStream.rangeClosed(0, input.width()).toArray();
    from[input.width()] = -1;
    return projected(input, from, _ -> value);
  }

  private Candidate projected(Candidate input, List<RexNode> items) {
    int[] from =
        items.stream()
            .mapToInt(item -> item instanceof RexInputRef field ? field.getIndex() : -1)
            .toArray();
    return projected(input, from, items::get);
  }

  /** See {@link BatchProject}. */
  private Candidate projected(Candidate input, int[] from, IntFunction<RexNode> items) {
    return new Candidate(
        input.rows(),
        input.cost() + input.rows() * Candidate.STEP_COST,
        from.length,
        needed -> {
          Map<Integer, Kernel> computed = new LinkedHashMap<>();
          ImmutableBitSet.Builder read = ImmutableBitSet.builder();
          for (int field : needed) {
            if (from[field] >= 0) {
              read.set(from[field]);
            } else {
              computed.put(field, kernels.field(items.apply(field)));
              read.addAll(level.fields(List.of(items.apply(field))));
            }
          }
          return new BatchProject(input.build(read.build()), from, computed);
        });
  }

  private Candidate aggregate(Aggregate aggregate) {
    RelNode rows = aggregate.getInput();
    List<Call> calls = new ArrayList<>();
    ImmutableBitSet.Builder read = aggregate.getGroupSet().rebuild();
    for (AggregateCall written : aggregate.getAggCallList()) {
      Call call =
          new Call(
              written.getAggregation().getName(),
              written.getArgList().stream().mapToInt(Integer::intValue).toArray(),
              types(rows, written.getArgList()),
              MySqlTypes.columnType(written.getType()),
              Aggregates.accumulator(written, rows),
              Aggregates.roundsByOrder(written, rows));
      calls.add(call);
      read.addAll(written.getArgList());
    }
    ImmutableBitSet keys = aggregate.getGroupSet();
    ImmutableBitSet fields = read.build();
    Candidate input = input(rows, List.of());
    double groups = keys.isEmpty() ? 1 : groups(aggregate, input.rows());
    return new Candidate(
        groups,
        input.cost() + input.rows() * Candidate.STEP_COST + groups * Candidate.KEEP_COST,
        width(aggregate),
        _ ->
            new BatchAggregate(
                input.build(fields), keys.toArray(), types(rows, keys.asList()), calls, groups));
  }

  private double groups(Aggregate aggregate, double rows) {
    double counted =
        DistinctValues.of(aggregate.getInput(), aggregate.getGroupSet(), level.context());
    return Math.max(1, counted > 0 ? Math.min(rows, counted) : rows / 3);
  }

  /** The rows that can be among the first of a sort, including those that its OFFSET skips. */
  Candidate top(Sort sort, RowOrder order, Limits limits) {
    Candidate input = input(sort.getInput(), List.of());
    List<Integer> keys = sort.getCollation().getKeys();
    double perBatch = level.rowsRead(sort);
    double rows = Math.min(input.rows(), perBatch * Math.ceil(input.rows() / Batch.MAX_ROWS));
    return new Candidate(
        rows,
        input.cost() + input.rows() * Candidate.STEP_COST,
        input.width(),
        needed ->
            new BatchTop(
                input.build(needed), order, types(sort, keys), limits.includingSkipped(), rows));
  }

  private static List<ColumnType> types(RelNode rel, List<Integer> fields) {
    return fields.stream()
        .map(field -> MySqlTypes.columnType(rel.getRowType().getFieldList().get(field).getType()))
        .toList();
  }

  static int width(RelNode rel) {
    return rel.getRowType().getFieldCount();
  }
}
