package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.Materialized;
import io.polarj.sql.plan.analysis.References;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/** Applies conditions before rows are materialized, so that their tables can use indexes. */
final class FilterBelowMaterialized extends RelOptRule {
  @SuppressWarnings("deprecation") // The replacement needs a generated configuration class.
  FilterBelowMaterialized() {
    super(operand(Filter.class, operand(Materialized.class, any())));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    Materialized rows = call.rel(1);
    Map<Boolean, List<RexNode>> parts =
        RelOptUtil.conjunctions(filter.getCondition()).stream()
            .collect(Collectors.partitioningBy(condition -> moves(condition, rows)));
    if (parts.get(true).isEmpty()) {
      return;
    }
    RexBuilder rex = filter.getCluster().getRexBuilder();
    RelNode below =
        LogicalFilter.create(rows.getInput(), RexUtil.composeConjunction(rex, parts.get(true)));
    RelNode result = rows.copy(rows.getTraitSet(), List.of(below));
    call.transformTo(
        parts.get(false).isEmpty()
            ? result
            : filter.copy(
                filter.getTraitSet(), result, RexUtil.composeConjunction(rex, parts.get(false))));
  }

  private static boolean moves(RexNode condition, Materialized rows) {
    References references = References.of(condition, Set.of());
    return LogicalRewrites.plain(condition)
        && !references.callsStoredFunction()
        && !references.readsOuterRow()
        && rows.filterable().contains(references.fields());
  }
}
