package io.polarj.sql.bind.rel;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Computes every field of every row before it returns the first. It stands where MySQL fills a
 * temporary table, if stored functions could show the difference.
 */
public final class Materialized extends SingleRel {
  private final ImmutableBitSet filterable;

  /** A condition on the fields in {@code filterable} may be applied to the input instead. */
  public Materialized(RelNode input, ImmutableBitSet filterable) {
    super(input.getCluster(), input.getTraitSet(), input);
    this.filterable = filterable;
  }

  /** Returns the query itself if it calls no stored function. */
  public static RelNode ifItCallsFunctions(RelNode query) {
    if (!StoredCalls.in(query)) {
      return query;
    }
    int filterable = isLimited(query) ? 0 : query.getRowType().getFieldCount();
    return new Materialized(query, ImmutableBitSet.range(filterable));
  }

  private static boolean isLimited(RelNode query) {
    return query instanceof Project project
        ? isLimited(project.getInput())
        : query instanceof Sort sort && sort.fetch != null;
  }

  public ImmutableBitSet filterable() {
    return filterable;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new Materialized(sole(inputs), filterable);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("filterable", filterable);
  }
}
