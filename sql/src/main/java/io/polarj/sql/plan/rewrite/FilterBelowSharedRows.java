package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.SharedRows;
import io.polarj.sql.plan.analysis.References;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a reference to shared groups compute its own, if a condition selects some of them by key.
 */
@NullMarked
final class FilterBelowSharedRows extends RelOptRule {
  @SuppressWarnings("deprecation") // The replacement needs a generated configuration class.
  FilterBelowSharedRows() {
    super(operand(Filter.class, operand(SharedRows.class, any())));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    SharedRows rows = call.rel(1);
    for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
      ImmutableBitSet fields = References.of(condition, Set.of()).fields();
      if (LogicalRewrites.plain(condition)
          && !fields.isEmpty()
          && rows.groupFields().contains(fields)) {
        call.transformTo(filter.copy(filter.getTraitSet(), rows.getInput(), filter.getCondition()));
        return;
      }
    }
  }
}
