package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;

/**
 * Moves conditions on the keys of GROUP BY below HAVING, from where they can pass the aggregation.
 */
@NullMarked
final class FilterBelowHaving extends RelOptRule {
  @SuppressWarnings("deprecation") // The replacement needs a generated configuration class.
  FilterBelowHaving() {
    super(operand(Filter.class, operand(Filter.class, any())));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    Filter having = call.rel(1);
    if (!(having.getInput().stripped() instanceof Aggregate groups)
        || groups.getGroupType() != Aggregate.Group.SIMPLE
        || !LogicalRewrites.plain(having.getCondition())
        || StoredCalls.in(having.getCondition())
        || !byKeys(having, groups).getOrDefault(true, List.of()).isEmpty()) {
      return;
    }
    Map<Boolean, List<RexNode>> parts = byKeys(filter, groups);
    if (parts.containsKey(true) && filter.getVariablesSet().isEmpty()) {
      RelNode below =
          having.copy(having.getTraitSet(), List.of(Conditions.filter(groups, parts.get(true))));
      call.transformTo(Conditions.filter(below, parts.getOrDefault(false, List.of())));
    }
  }

  /** The filter's conditions, by whether they read only keys. */
  private static Map<Boolean, List<RexNode>> byKeys(Filter filter, Aggregate groups) {
    return RelOptUtil.conjunctions(filter.getCondition()).stream()
        .collect(
            Collectors.groupingBy(condition ->
                LogicalRewrites.plain(condition)
                    && !StoredCalls.in(condition)
                    && groups.getGroupCount() > 0
                    && References.of(condition, Set.of()).fields().length()
                        <= groups.getGroupCount()));
  }
}
