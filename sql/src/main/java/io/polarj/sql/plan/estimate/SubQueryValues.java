package io.polarj.sql.plan.estimate;

import io.polarj.sql.bind.rel.SharedRows;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates the distinct values of an IN subquery with one column. Its rows are no measure of them:
 * each level of nested subqueries would multiply the estimate by its rows per value.
 */
@NullMarked
public final class SubQueryValues {
  private static final double UNKNOWN = Double.POSITIVE_INFINITY;

  private record Key(RelNode subQuery) {}

  private final PlanContext context;
  private final Compilation compilation;

  private SubQueryValues(PlanContext context, Compilation compilation) {
    this.context = context;
    this.compilation = compilation;
  }

  public static double of(RexSubQuery in, PlanContext context, Compilation compilation) {
    return new SubQueryValues(context, compilation).of(in);
  }

  private double of(RexSubQuery in) {
    return context
        .memo()
        .get(
            new Key(in.rel),
            Double.class,
            () -> Math.min(compilation.subQueries().estimate(in).rows(), ofField(in.rel, 0)));
  }

  private double ofField(RelNode rel, int field) {
    return switch (rel) {
      case Filter filter ->
          Conditions.split(filter.getCondition()).stream()
              .mapToDouble(condition -> allowedBy(condition, field))
              .reduce(ofField(filter.getInput(), field), Math::min);
      case Project project -> ofItem(project.getProjects().get(field), project.getInput());
      case Aggregate groups when field < groups.getGroupCount() ->
          ofField(groups.getInput(), groups.getGroupSet().nth(field));
      case Sort _, SharedRows _ -> ofField(rel.getInput(0), field);
      case SetOp _ -> rel.getInputs().stream().mapToDouble(arm -> ofField(arm, field)).sum();
      case Join join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield field < width
            ? ofField(join.getLeft(), field)
            : ofField(join.getRight(), field - width);
      }
      case TableScan _ -> {
        double stored = DistinctValues.of(rel, ImmutableBitSet.of(field), context);
        yield stored > 0 ? stored : UNKNOWN;
      }
      default -> UNKNOWN;
    };
  }

  /** A function of one field has no more values than that field. */
  private double ofItem(RexNode item, RelNode input) {
    if (item instanceof RexLiteral) {
      return 1;
    }
    References references = compilation.references(item);
    return references.movable()
            && !references.hasSubQuery()
            && references.fields().cardinality() == 1
        ? ofField(input, references.fields().nth(0))
        : UNKNOWN;
  }

  private double allowedBy(RexNode condition, int field) {
    if (!(condition instanceof RexCall call)
        || call.getOperands().isEmpty()
        || !(call.getOperands().getFirst() instanceof RexInputRef tested)
        || tested.getIndex() != field) {
      return UNKNOWN;
    }
    List<RexNode> others = call.getOperands().subList(1, call.getOperands().size());
    if (call instanceof RexSubQuery in) {
      return in.isA(SqlKind.IN) && others.isEmpty() && References.freeVariables(in.rel).isEmpty()
          ? of(in)
          : UNKNOWN;
    }
    return (call.isA(SqlKind.EQUALS) || call.getOperator() == MySqlFunction.IN_LIST)
            && others.stream().allMatch(compilation::peekable)
        ? others.size()
        : UNKNOWN;
  }
}
