package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.join.BatchJoin;
import io.polarj.sql.operator.JoinStage;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.join.JoinEstimates;
import io.polarj.sql.plan.join.JoinFeedback;
import io.polarj.sql.plan.join.JoinGraph;
import io.polarj.sql.plan.join.JoinInput;
import io.polarj.sql.plan.join.JoinOrder;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Plans a tree of joins for batches. It adds one input at a time, and builds the hash table on
 * whichever side is smaller. Single-use.
 */
@NullMarked
final class BatchJoins implements JoinOrder.Model<BatchJoins.Partial> {
  record Partial(ImmutableBitSet joined, int crossProducts, Candidate rows)
      implements JoinOrder.Prefix {
    /** Rows that have been produced will also have to be joined. */
    @Override
    public double cost() {
      return rows.cost() + rows.rows() * Candidate.STEP_COST;
    }
  }

  /**
   * What adding an input involves.
   *
   * @param where the conditions other than ON that can then be evaluated
   * @param shared the conditions of the join itself
   */
  private record Step(
      List<RexNode> where,
      List<RexNode> shared,
      boolean crossProduct,
      OptionalDouble selectivity) {}

  private final BatchPlanner planner;
  private final Join join;
  private final JoinGraph graph;
  private final HashJoins joins;
  private final JoinFeedback feedback;
  private final BiFunction<ImmutableBitSet, Integer, Step> steps;
  private final List<Candidate> alone = new ArrayList<>();

  BatchJoins(BatchPlanner planner, Join join, List<RexNode> where) {
    this.planner = planner;
    this.join = join;
    this.graph = new JoinGraph(planner.level().compilation(), join, where);
    this.joins = new HashJoins(planner, BatchPlanner.width(join));
    this.feedback = new JoinFeedback(planner.level(), graph);
    this.steps = graph.steps(this::step);
  }

  /** Null for a join with hints, or with a subquery in the ON of an outer join. */
  @Nullable Candidate plan() {
    List<JoinInput> inputs = graph.inputs();
    if (inputs.stream().flatMap(JoinInput::hints).anyMatch(hints -> hints != TableHints.NONE)
        || !inputs.stream()
            .filter(JoinInput::optional)
            .flatMap(input -> input.on().stream())
            .allMatch(LogicalRewrites::plain)) {
      return null;
    }
    List<Partial> partials = new ArrayList<>();
    for (int i = 0; i < inputs.size(); i++) {
      alone.add(alone(i));
      if (graph.mayFollow(ImmutableBitSet.of(), i)) {
        partials.add(new Partial(ImmutableBitSet.of(i), 0, alone.get(i)));
      }
    }
    Partial best =
        Objects.requireNonNull(
            new JoinOrder<>(graph, this, ImmutableBitSet.range(inputs.size())).cheapest(partials));
    List<RexNode> subQueries =
        graph.conditions().stream()
            .filter(c -> !LogicalRewrites.plain(c) && !planner.isConstant(c))
            .toList();
    List<RexNode> last = plain(graph.afterJoin());
    Candidate rows =
        planner.filtered(best.rows, last.stream().filter(c -> !planner.isConstant(c)).toList());
    List<RexNode> constants = graph.afterJoin().stream().filter(planner::isConstant).toList();
    return planner.onlyIf(constants, planner.withSubQueries(join, rows, subQueries));
  }

  private static List<RexNode> plain(List<RexNode> conditions) {
    return conditions.stream().filter(LogicalRewrites::plain).toList();
  }

  private Candidate alone(int position) {
    JoinInput input = graph.inputs().get(position);
    List<RexNode> conditions =
        input.optional()
            ? input.on().stream().filter(on -> readsOnly(on, input)).toList()
            : plain(graph.newConditions(ImmutableBitSet.of(), position));
    Candidate own = planner.input(input.rel(), Conditions.shift(conditions, -input.offset()));
    return new Candidate(
            feedback.rows(position, own.rows()), own.cost(), own.width(), own.builder())
        .placed(input.offset(), joins.width());
  }

  private boolean readsOnly(RexNode condition, JoinInput input) {
    ImmutableBitSet read = planner.level().fields(List.of(condition));
    return !read.isEmpty() && input.fields().contains(read);
  }

  private Step step(ImmutableBitSet joined, int position) {
    JoinInput input = graph.inputs().get(position);
    ImmutableBitSet known = graph.fields(joined);
    List<RexNode> where = plain(graph.newConditions(joined, position));
    List<RexNode> shared =
        (input.optional() ? input.on() : where).stream().filter(c -> !readsOnly(c, input)).toList();
    OptionalDouble counted = feedback.selectivity(joined, position);
    return new Step(
        where,
        shared,
        !input.hasAtMostOneRow()
            && shared.stream().allMatch(each -> joins.key(each, known, input.fields()) == null),
        counted.isPresent()
            ? counted
            : new JoinEstimates(planner.level().compilation(), planner.level().context(), graph)
                .selectivity(shared, known, input));
  }

  @Override
  public Partial extend(Partial partial, int position) {
    planner.level().context().step();
    Step step = steps.apply(partial.joined, position);
    return new Partial(
        partial.joined.set(position),
        partial.crossProducts + (step.crossProduct ? 1 : 0),
        join(partial, position, step));
  }

  @Override
  public double growth(ImmutableBitSet joined, int position) {
    double matches = matches(steps.apply(joined, position), position, Double.POSITIVE_INFINITY);
    return graph.inputs().get(position).optional() ? Math.max(1, matches) : matches;
  }

  @Override
  public double laterCost(Partial partial, int position) {
    return alone.get(position).cost();
  }

  private Candidate join(Partial partial, int position, Step step) {
    JoinInput input = graph.inputs().get(position);
    HashJoins.Side left = new HashJoins.Side(partial.rows, graph.fields(partial.joined));
    HashJoins.Side right = new HashJoins.Side(alone.get(position), input.fields());
    double leftRows = left.rows().rows();
    double rightRows = right.rows().rows();
    double rows =
        Math.max(input.optional() ? leftRows : 0, leftRows * matches(step, position, leftRows));
    boolean buildsLeft = !input.optional() && leftRows < rightRows;
    Candidate joined =
        joins.join(
            input.optional() ? BatchJoin.Kind.LEFT : BatchJoin.Kind.INNER,
            buildsLeft ? right : left,
            buildsLeft ? left : right,
            step.shared,
            rows,
            () -> {
              JoinStage stage =
                  feedback.stage(partial.joined, leftRows, position, rightRows, rows, 0);
              return stage == null ? null : new BatchJoin.Observed(stage, buildsLeft);
            });
    return input.optional() ? planner.filtered(joined, step.where) : joined;
  }

  /**
   * The matches of one left row. Without statistics, the smaller side's keys are taken as unique.
   */
  private double matches(Step step, int position, double leftRows) {
    double rows = alone.get(position).rows();
    double guess =
        step.shared.stream().anyMatch(condition -> condition.isA(SqlKind.EQUALS))
            ? 1 / Math.max(1, Math.min(rows, leftRows))
            : Conditions.selectivity(step.shared);
    return rows * step.selectivity.orElse(guess);
  }
}
