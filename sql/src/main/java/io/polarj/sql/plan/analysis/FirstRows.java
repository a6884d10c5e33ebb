package io.polarj.sql.plan.analysis;

import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A sort that ends at its LIMIT, but also returns the rows of its OFFSET. */
@NullMarked
public final class FirstRows extends Sort {
  public FirstRows(
      RelNode input, RelCollation order, @Nullable RexNode offset, @Nullable RexNode fetch) {
    super(input.getCluster(), input.getTraitSet().replace(order), input, order, offset, fetch);
  }

  @Override
  public Sort copy(
      RelTraitSet traits,
      RelNode newInput,
      RelCollation order,
      @Nullable RexNode newOffset,
      @Nullable RexNode newFetch) {
    return new FirstRows(newInput, order, newOffset, newFetch);
  }
}
