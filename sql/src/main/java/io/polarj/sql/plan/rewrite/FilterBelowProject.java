package io.polarj.sql.plan.rewrite;

import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;

/** Moves each condition below a projection, unless it reads an item that must be evaluated once. */
@NullMarked
final class FilterBelowProject extends RelOptRule {
  @SuppressWarnings("deprecation") // The replacement needs a generated configuration class.
  FilterBelowProject() {
    super(operand(Filter.class, operand(Project.class, any())));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    Project project = call.rel(1);
    if (!LogicalRewrites.moves(filter)
        || project.getProjects().stream().anyMatch(References::assigns)) {
      return;
    }
    List<RexNode> below = new ArrayList<>();
    List<RexNode> above = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
      (passes(condition, project) ? below : above).add(condition);
    }
    // The written order decides for which rows a stored function runs.
    if (below.isEmpty()
        || (!above.isEmpty()
            && (StoredCalls.in(filter.getCondition())
                || StoredCalls.inAny(project.getProjects())))) {
      return;
    }
    RelNode rows = Conditions.filter(project.getInput(), Substitution.below(project).apply(below));
    call.transformTo(Conditions.filter(project.copy(project.getTraitSet(), List.of(rows)), above));
  }

  private static boolean passes(RexNode condition, Project project) {
    return References.direct(condition).asList().stream()
            .map(project.getProjects()::get)
            .allMatch(LogicalRewrites::plain)
        && !Substitution.multiplies(condition, project.getProjects()::get, project.getInput());
  }
}
