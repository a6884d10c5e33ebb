package io.polarj.sql.bind.rel;

import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;

/**
 * The rows of the left input, and then those of the right input, repeated until it returns none.
 */
public final class RecursiveUnion extends BiRel {
  /** The rows of the previous iteration, as the right input reads them. */
  public static final class WorkingTable extends AbstractRelNode {
    public WorkingTable(RelOptCluster cluster, RelDataType rowType) {
      super(cluster, cluster.traitSet());
      this.rowType = rowType;
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
      return writer.item("id", id);
    }
  }

  private final WorkingTable working;
  private final boolean distinct;

  public RecursiveUnion(RelNode seed, RelNode step, WorkingTable working, boolean distinct) {
    super(seed.getCluster(), seed.getCluster().traitSet(), seed, step);
    this.working = working;
    this.distinct = distinct;
    this.rowType = working.getRowType();
  }

  public WorkingTable working() {
    return working;
  }

  public boolean distinct() {
    return distinct;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new RecursiveUnion(inputs.get(0), inputs.get(1), working, distinct);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("working", working.getId()).item("distinct", distinct);
  }
}
