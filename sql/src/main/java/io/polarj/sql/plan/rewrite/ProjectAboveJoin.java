package io.polarj.sql.plan.rewrite;

import io.polarj.sql.plan.analysis.Conditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelOptUtil.InputFinder;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/**
 * Merges a view or derived table into the enclosing join by moving its projection above the join.
 * Its tables then take part in join ordering and index lookups.
 */
final class ProjectAboveJoin extends RelOptRule {
  @SuppressWarnings("deprecation") // The replacement needs a generated configuration class.
  ProjectAboveJoin() {
    super(operand(LogicalJoin.class, any()));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Join join = call.rel(0);
    if (!join.getVariablesSet().isEmpty()) {
      return;
    }
    if (isMergeable(join.getLeft().stripped(), join.getJoinType().generatesNullsOnLeft())
        && !computesJoinKey(join, 0)
        && !multipliesCondition(join, 0)) {
      call.transformTo(merged(join, 0));
    } else if (isMergeable(join.getRight().stripped(), join.getJoinType().generatesNullsOnRight())
        && !computesJoinKey(join, 1)
        && !multipliesCondition(join, 1)) {
      call.transformTo(merged(join, 1));
    }
  }

  /** Above an outer join, a computed column would not be NULL for unmatched rows. */
  private static boolean isMergeable(RelNode input, boolean nullExtended) {
    return input instanceof Project project
        && project.getVariablesSet().isEmpty()
        && readsTables(project)
        && project.getProjects().stream()
            .allMatch(nullExtended ? RexInputRef.class::isInstance : LogicalRewrites::plain);
  }

  /**
   * Whether the condition uses a column that this side computes from several. Unmerged, that column
   * is a hash key. Merged, it may span tables, and a left-deep plan would try every combination.
   */
  private static boolean computesJoinKey(Join join, int side) {
    List<RexNode> columns = ((Project) join.getInput(side).stripped()).getProjects();
    int first = side == 0 ? 0 : join.getLeft().getRowType().getFieldCount();
    return InputFinder.bits(join.getCondition()).asList().stream()
        .filter(field -> field >= first && field < first + columns.size())
        .anyMatch(field -> InputFinder.bits(columns.get(field - first)).cardinality() > 1);
  }

  private static boolean multipliesCondition(Join join, int side) {
    Project project = (Project) join.getInput(side).stripped();
    int first = side == 0 ? 0 : join.getLeft().getRowType().getFieldCount();
    IntFunction<RexNode> values =
        field ->
            field >= first && field < first + project.getProjects().size()
                ? project.getProjects().get(field - first)
                : RexInputRef.of(field, join.getRowType());
    return RelOptUtil.conjunctions(join.getCondition()).stream()
        .anyMatch(condition -> Substitution.multiplies(condition, values, project.getInput()));
  }

  private static boolean readsTables(RelNode rel) {
    return (rel instanceof Project || rel instanceof Filter)
        ? readsTables(rel.getInput(0).stripped())
        : rel instanceof TableScan || rel instanceof Join;
  }

  static Project merged(Join join, int side) {
    Project project = (Project) join.getInput(side).stripped();
    RelNode left = side == 0 ? project.getInput() : join.getLeft();
    RelNode right = side == 0 ? join.getRight() : project.getInput();
    RexBuilder rex = join.getCluster().getRexBuilder();
    List<RexNode> fields =
        new ArrayList<>(
            side == 0 ? project.getProjects() : rex.identityProjects(left.getRowType()));
    fields.addAll(
        Conditions.shift(
            side == 0
                ? List.<RexNode>copyOf(rex.identityProjects(right.getRowType()))
                : project.getProjects(),
            left.getRowType().getFieldCount()));
    RexNode condition = new Substitution(rex, fields::get).apply(join.getCondition());
    Join wider = join.copy(join.getTraitSet(), condition, left, right, join.getJoinType(), false);
    fields.replaceAll(field ->
        field instanceof RexInputRef column ? rex.makeInputRef(wider, column.getIndex()) : field);
    return LogicalProject.create(wider, List.of(), fields, join.getRowType(), Set.of());
  }
}
