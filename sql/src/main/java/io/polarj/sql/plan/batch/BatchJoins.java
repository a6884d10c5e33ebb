package io.polarj.sql.plan.batch;

import io.polarj.sql.batch.join.BatchJoin;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.join.JoinEstimates;
import io.polarj.sql.plan.join.JoinGraph;
import io.polarj.sql.plan.join.JoinInput;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Orders a tree of joins for batches. It adds one input at a time, and builds the hash table on
 * whichever side is smaller. Of the orders with the same number of inputs, it keeps the cheapest
 * few of those with the fewest cross products. Single-use.
 */
@NullMarked
final class BatchJoins {
  private static final int KEPT_ORDERS = 48;
  private static final int MAX_INPUTS = 16;

  private record Partial(ImmutableBitSet joined, int crossProducts, Candidate rows) {
    /** Rows that have been produced will also have to be joined. */
    double rank() {
      return rows.cost() + rows.rows() * Candidate.STEP_COST;
    }
  }

  private final BatchPlanner planner;
  private final Join join;
  private final JoinGraph graph;
  private final HashJoins joins;
  private final List<Candidate> alone = new ArrayList<>();

  BatchJoins(BatchPlanner planner, Join join, List<RexNode> where) {
    this.planner = planner;
    this.join = join;
    this.graph = new JoinGraph(planner.level().compilation(), join, where);
    this.joins = new HashJoins(planner, BatchPlanner.width(join));
  }

  /** Null for a join with hints, too many inputs, or a subquery in the ON of an outer join. */
  @Nullable Candidate plan() {
    List<JoinInput> inputs = graph.inputs();
    if (inputs.size() > MAX_INPUTS
        || inputs.stream().flatMap(JoinInput::hints).anyMatch(hints -> hints != TableHints.NONE)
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
    for (int count = 1; count < inputs.size(); count++) {
      partials = extended(partials);
    }
    List<RexNode> subQueries =
        graph.conditions().stream().filter(c -> !LogicalRewrites.plain(c)).toList();
    List<RexNode> last = plain(graph.afterJoin());
    Candidate rows =
        planner.filtered(
            partials.getFirst().rows, last.stream().filter(c -> !planner.isConstant(c)).toList());
    List<RexNode> constants = last.stream().filter(planner::isConstant).toList();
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
    return planner
        .input(input.rel(), Conditions.shift(conditions, -input.offset()))
        .placed(input.offset(), joins.width());
  }

  private boolean readsOnly(RexNode condition, JoinInput input) {
    ImmutableBitSet read = planner.level().fields(List.of(condition));
    return !read.isEmpty() && input.fields().contains(read);
  }

  private List<Partial> extended(List<Partial> partials) {
    Map<ImmutableBitSet, Partial> best = new LinkedHashMap<>();
    for (Partial partial : partials) {
      for (int input = 0; input < alone.size(); input++) {
        if (graph.mayFollow(partial.joined, input)) {
          Partial next =
              new Partial(
                  partial.joined.set(input),
                  partial.crossProducts + (isCrossProduct(partial, input) ? 1 : 0),
                  join(partial, input));
          best.merge(next.joined, next, BinaryOperator.minBy(bestFirst(Partial::rank)));
        }
      }
    }
    return best.values().stream()
        .sorted(bestFirst(partial -> partial.rank() + remainingCost(partial)))
        .limit(KEPT_ORDERS)
        .toList();
  }

  private static Comparator<Partial> bestFirst(ToDoubleFunction<Partial> rank) {
    return Comparator.comparingInt(Partial::crossProducts).thenComparingDouble(rank);
  }

  private boolean isCrossProduct(Partial partial, int position) {
    JoinInput input = graph.inputs().get(position);
    HashJoins.Side left = new HashJoins.Side(partial.rows, graph.fields(partial.joined));
    HashJoins.Side right = new HashJoins.Side(alone.get(position), input.fields());
    return !input.hasAtMostOneRow()
        && (input.optional() ? input.on() : plain(graph.newConditions(partial.joined, position)))
            .stream().allMatch(condition -> joins.key(condition, left, right) == null);
  }

  private double remainingCost(Partial partial) {
    return IntStream.range(0, alone.size())
        .filter(input -> !partial.joined.get(input))
        .mapToDouble(input -> alone.get(input).cost())
        .sum();
  }

  private Candidate join(Partial partial, int position) {
    planner.level().context().step();
    JoinInput input = graph.inputs().get(position);
    HashJoins.Side left = new HashJoins.Side(partial.rows, graph.fields(partial.joined));
    HashJoins.Side right = new HashJoins.Side(alone.get(position), input.fields());
    List<RexNode> where = plain(graph.newConditions(partial.joined, position));
    List<RexNode> shared =
        (input.optional() ? input.on() : where).stream().filter(c -> !readsOnly(c, input)).toList();
    double rows = left.rows().rows() * matches(shared, left, right, input);
    if (input.optional()) {
      double withUnmatched = Math.max(rows, left.rows().rows());
      return planner.filtered(
          joins.join(BatchJoin.Kind.LEFT, left, right, shared, withUnmatched), where);
    }
    return left.rows().rows() < right.rows().rows()
        ? joins.join(BatchJoin.Kind.INNER, right, left, shared, rows)
        : joins.join(BatchJoin.Kind.INNER, left, right, shared, rows);
  }

  /**
   * The matches of one left row. Without statistics, the smaller side's keys are taken as unique.
   */
  private double matches(
      List<RexNode> shared, HashJoins.Side left, HashJoins.Side right, JoinInput input) {
    double rows = right.rows().rows();
    double guess =
        shared.stream().anyMatch(condition -> condition.isA(SqlKind.EQUALS))
            ? 1 / Math.max(1, Math.min(rows, left.rows().rows()))
            : Conditions.selectivity(shared);
    return rows
        * new JoinEstimates(planner.level().compilation(), planner.level().context(), graph)
            .selectivity(shared, left.fields(), input)
            .orElse(guess);
  }
}
