package io.polarj.sql.plan.join;

import io.polarj.sql.bind.rel.SharedRows;
import io.polarj.sql.bind.rel.WindowRel;
import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.plan.rewrite.Correlation;
import io.polarj.sql.plan.rewrite.LogicalRewrites;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a nested join or a view for one left row, which it reads through a correlation
 * variable.
 */
@NullMarked
record NestedPlan(Planned planned, int variable) {
  /**
   * Conditions that pass through many levels of nesting can reach an input in exponentially many
   * combinations. Any other input has about one plan for each of its neighbors.
   */
  private static final int MAX_VARIANTS = 64;

  private record Key(RelNode rel, int offset, List<RexNode> conditions, RequiredFields needs) {}

  private record Memo(Optional<NestedPlan> plan) {}

  /** Null if the input cannot be computed for a part of its rows. */
  static @Nullable NestedPlan of(
      LevelPlanner planner, JoinInput input, List<RexNode> conditions, RequiredFields needs) {
    PlanContext context = planner.context();
    if (!context.rewrites()
        || !conditions.stream().allMatch(c -> LogicalRewrites.plain(c) && Subtree.allowsChoice(c))
        || !(Subtree.isSearchable(input.rel())
            || (combinesTables(input.rel()) && context.feedback().isRepeatable()))
        || !Subtree.allowsChoice(input.rel())) {
      return null;
    }
    Key key = new Key(input.rel(), input.offset(), conditions, needs);
    return context
        .memo()
        .get(key, Memo.class, () -> new Memo(plan(planner, input, conditions, needs)))
        .plan
        .orElse(null);
  }

  private static Optional<NestedPlan> plan(
      LevelPlanner planner, JoinInput input, List<RexNode> conditions, RequiredFields needs) {
    if (planner.context().memo().countVariant(Subtree.leaves(input.rel()).toList())
        > MAX_VARIANTS) {
      return Optional.empty();
    }
    Correlation correlation =
        new Correlation(input.rel().getCluster(), field -> !input.fields().get(field));
    List<RexNode> local = Conditions.shift(correlation.apply(conditions), -input.offset());
    Planned planned =
        planner.nested(Conditions.filter(input.rel(), local), correlation.variable(), needs);
    return Optional.of(new NestedPlan(planned, correlation.variable()));
  }

  /** Whether the tree is a union, grouping or window of joined tables. A key may pass these. */
  private static boolean combinesTables(RelNode rel) {
    return switch (rel) {
      case Project _, Filter _ -> combinesTables(rel.getInput(0));
      case Union _ ->
          rel.getInputs().stream()
              .allMatch(arm -> Subtree.isSearchable(arm) || combinesTables(arm));
      case Aggregate groups ->
          groups.getGroupCount() > 0
              && Subtree.isSearchable(groups.getInput())
              && groups.getAggCallList().stream()
                  .noneMatch(call -> Aggregates.roundsByOrder(call, groups.getInput()));
      case SharedRows shared -> shared.repeatable() && combinesTables(shared.getInput());
      case WindowRel window ->
          Subtree.isSearchable(window.getInput())
              && window.calls().stream()
                  .noneMatch(call -> Aggregates.roundsByOrder(call.function(), window.getInput()));
      default -> false;
    };
  }
}
