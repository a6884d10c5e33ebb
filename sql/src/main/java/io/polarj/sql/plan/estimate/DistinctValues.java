package io.polarj.sql.plan.estimate;

import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/** Estimates from statistics how many groups the fields of a relational expression form. */
@NullMarked
public final class DistinctValues {
  private DistinctValues() {}

  /** The product of the fields' distinct values, or 0 if one of them is unknown. */
  public static double of(RelNode rel, ImmutableBitSet fields, PlanContext context) {
    double product = 1;
    for (int field : fields) {
      product *= of(rel, field, context);
    }
    return product;
  }

  private static boolean isFixed(Filter filter, int field) {
    return Conditions.split(filter.getCondition()).stream()
        .filter(condition -> condition.isA(SqlKind.EQUALS))
        .map(condition -> ((RexCall) condition).getOperands())
        .anyMatch(sides ->
            sides.stream()
                    .anyMatch(side -> side instanceof RexInputRef ref && ref.getIndex() == field)
                && sides.stream().anyMatch(side -> References.of(side, Set.of()).constant()));
  }

  private static double of(RelNode rel, int field, PlanContext context) {
    return switch (rel) {
      case Filter filter when isFixed(filter, field) -> 1;
      case Filter filter -> of(filter.getInput(), field, context);
      case Project project when project.getProjects().get(field) instanceof RexInputRef ref ->
          of(project.getInput(), ref.getIndex(), context);
      case Join join -> {
        int leftWidth = join.getLeft().getRowType().getFieldCount();
        yield field < leftWidth
            ? of(join.getLeft(), field, context)
            : of(join.getRight(), field - leftWidth, context);
      }
      case TableScan scan -> {
        PolarTable table = scan.getTable().unwrapOrThrow(PolarTable.class);
        yield table.virtual()
            ? 0
            : context.estimates(table.def()).distinct(ImmutableBitSet.of(field)).orElse(0);
      }
      default -> 0;
    };
  }
}
