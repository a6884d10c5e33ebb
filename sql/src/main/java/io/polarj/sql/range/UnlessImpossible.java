package io.polarj.sql.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.TrialContext;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.KeyPlan;
import java.util.List;

/**
 * Reads nothing if no row can satisfy a condition, such as {@code a > 5 AND a < 3} on a column
 * without an index. The scan's filter also evaluates the condition, and raises its warnings.
 *
 * @param keys the ranges to read otherwise, or null for the whole index
 */
public record UnlessImpossible(KeyPlan keys, KeyCondition condition) implements KeyPlan {
  @Override
  public List<KeyRange> ranges(Object[] outer, EvalContext context) {
    if (isImpossible(context)) {
      return List.of();
    }
    return keys == null ? List.of(KeyRange.ALL) : keys.ranges(outer, context);
  }

  public boolean isImpossible(EvalContext context) {
    KeyCondition.Analysis analysis =
        new KeyCondition.Analysis(
            Execution.NO_ROW,
            new TrialContext(context),
            Integer.MAX_VALUE,
            new WorkLimit(RangePlan.MAX_RANGES));
    try {
      return condition.keys(analysis) == KeyTree.NONE;
    } catch (SqlException _) {
      return false;
    }
  }
}
