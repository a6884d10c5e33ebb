package io.polarj.sql.bind.rel;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;

/** One of several references to a common table expression that must all see the same rows. */
public final class SharedRows extends SingleRel {
  private final RelNode key;

  /** {@code key} is the same for all references. */
  public SharedRows(RelNode input, RelNode key) {
    super(input.getCluster(), input.getTraitSet(), input);
    this.key = key;
  }

  public RelNode key() {
    return key;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new SharedRows(sole(inputs), key);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("key", key.getId());
  }
}
