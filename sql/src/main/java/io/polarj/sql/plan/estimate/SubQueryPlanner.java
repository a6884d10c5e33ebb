package io.polarj.sql.plan.estimate;

import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.compile.SubQueryCompiler;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexSubQuery;
import org.jspecify.annotations.NullMarked;

/** The subqueries of one query level. Expressions re-enter the planner only through this. */
@NullMarked
public interface SubQueryPlanner extends SubQueryCompiler {
  interface Factory {
    SubQueryPlanner create(PlanContext context, Set<Integer> outer);
  }

  /** {@code nullAware}: whether the caller distinguishes NULL from false. */
  Expr in(RexSubQuery subQuery, List<Expr> values, boolean nullAware);

  /** An expression whose value is the list of the subquery's values. */
  Expr values(RexSubQuery subQuery);

  /** A plan that is only good for its rows and its cost. */
  Planned estimate(RexSubQuery subQuery);

  /** How each operand is compared with its column of the subquery. */
  static List<ComparisonType> comparisons(RexSubQuery subQuery) {
    return IntStream.range(0, subQuery.getOperands().size())
        .mapToObj(i ->
            ComparisonType.of(
                subQuery.getOperands().get(i), RexInputRef.of(i, subQuery.rel.getRowType())))
        .toList();
  }
}
