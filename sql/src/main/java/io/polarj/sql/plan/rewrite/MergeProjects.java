package io.polarj.sql.plan.rewrite;

import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;

/** Merges a projection with one that only selects fields, so that nothing is evaluated twice. */
@NullMarked
final class MergeProjects extends RelOptRule {
  @SuppressWarnings("deprecation") // The replacement needs a generated configuration class.
  MergeProjects() {
    super(operand(Project.class, operand(Project.class, any())));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Project top = call.rel(0);
    Project bottom = call.rel(1);
    if (top.getVariablesSet().isEmpty()
        && bottom.getVariablesSet().isEmpty()
        && bottom.getProjects().stream()
            .allMatch(item -> item instanceof RexInputRef || item instanceof RexLiteral)) {
      List<RexNode> items = Substitution.below(bottom).apply(top.getProjects());
      call.transformTo(top.copy(top.getTraitSet(), bottom.getInput(), items, top.getRowType()));
    }
  }
}
