package io.polarj.sql.bind.rel;

import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/**
 * An inner or left join whose right input reads the current left row through a correlation
 * variable. It is not a Calcite join, so that no rule reorders it.
 */
public final class LateralJoin extends BiRel {
  private final Join join;
  private final int variable;

  public LateralJoin(Join join, int variable) {
    super(join.getCluster(), join.getTraitSet(), join.getLeft(), join.getRight());
    this.join = join;
    this.variable = variable;
    this.rowType = join.getRowType();
  }

  public int variable() {
    return variable;
  }

  public RexNode condition() {
    return join.getCondition();
  }

  public boolean outer() {
    return join.getJoinType() == JoinRelType.LEFT;
  }

  @Override
  public Set<CorrelationId> getVariablesSet() {
    return join.getVariablesSet();
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    RexNode changed = condition().accept(shuttle);
    return changed.equals(condition()) ? this : with(changed, getInputs());
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return with(condition(), inputs);
  }

  private RelNode with(RexNode condition, List<RelNode> inputs) {
    return new LateralJoin(
        join.copy(traitSet, condition, inputs.get(0), inputs.get(1), join.getJoinType(), false),
        variable);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("variable", variable)
        .item("condition", condition())
        .item("outer", outer());
  }
}
