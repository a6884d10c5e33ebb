package io.polarj.sql.bind.rel;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.util.ImmutableBitSet;

/** One of several references to a common table expression, which is computed once for all. */
public final class SharedRows extends SingleRel {
  private final RelNode key;
  private final ImmutableBitSet groupFields;

  /** For references that must all see the same rows. {@code key} is the same for all of them. */
  public SharedRows(RelNode input, RelNode key) {
    this(input, key, ImmutableBitSet.of());
  }

  private SharedRows(RelNode input, RelNode key, ImmutableBitSet groupFields) {
    super(input.getCluster(), input.getTraitSet(), input);
    this.key = key;
    this.groupFields = groupFields;
  }

  /** Whether the query returns the groups of an aggregation, which cost more than reading them. */
  public static boolean returnsGroups(RelNode query) {
    return query instanceof Aggregate
        || ((query instanceof Project || query instanceof Filter || query instanceof WindowRel)
            && returnsGroups(query.getInput(0)));
  }

  /** For a query that {@link #returnsGroups}, and has the same rows whenever it runs. */
  public static SharedRows ofGroups(RelNode query, RelNode key) {
    return new SharedRows(
        query,
        key,
        ImmutableBitSet.of(
            IntStream.range(0, query.getRowType().getFieldCount())
                .filter(field -> isGroupField(query, field))
                .toArray()));
  }

  private static boolean isGroupField(RelNode rel, int field) {
    return switch (rel) {
      case Aggregate aggregate -> field < aggregate.getGroupCount();
      case Project project ->
          project.getProjects().get(field) instanceof RexInputRef input
              && isGroupField(project.getInput(), input.getIndex());
      case WindowRel window ->
          window.partition().stream().anyMatch(key -> key.getFieldIndex() == field)
              && isGroupField(window.getInput(), field);
      default -> isGroupField(rel.getInput(0), field);
    };
  }

  /** A reference with a condition on these fields computes its own groups, from fewer rows. */
  public ImmutableBitSet groupFields() {
    return groupFields;
  }

  public RelNode key() {
    return key;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new SharedRows(sole(inputs), key, groupFields);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("key", key.getId());
  }
}
