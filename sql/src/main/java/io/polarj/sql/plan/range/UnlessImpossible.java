package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.TrialContext;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.GroupedKeyPlan;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyRanges;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads nothing if no row can satisfy a condition, such as {@code a > 5 AND a < 3} on a column that
 * the index does not have. The scan's filter also evaluates the condition.
 *
 * @param keys the ranges to read otherwise, or null for the whole index
 */
public record UnlessImpossible(KeyPlan keys, KeyCondition condition) implements GroupedKeyPlan {
  @Override
  public List<KeyRange> ranges(Object[] outer, EvalContext context) {
    if (isImpossible(context)) {
      return List.of();
    }
    return keys == null ? List.of(KeyRange.ALL) : keys.ranges(outer, context);
  }

  @Override
  public KeyRanges open(Object[] outer, Execution execution, boolean reverse, IndexProbe probe) {
    if (skipsScan(execution)) {
      return KeyRanges.of(List.of(), reverse);
    }
    return keys == null
        ? KeyRanges.of(List.of(KeyRange.ALL), reverse)
        : keys.open(outer, execution, reverse, probe);
  }

  /** Only if {@code keys} is grouped. */
  @Override
  public Supplier<Group> groups(
      Object[] outer, EvalContext context, boolean reverse, IndexProbe probe) {
    return skipsScan(context)
        ? () -> null
        : ((GroupedKeyPlan) keys).groups(outer, context, reverse, probe);
  }

  /** No filter runs after a skipped scan, so a second evaluation raises the warnings. */
  private boolean skipsScan(EvalContext context) {
    return isImpossible(context) && evaluate(context) == KeyTree.NONE;
  }

  private KeyTree evaluate(EvalContext context) {
    WorkLimit limit = new WorkLimit(RangePlan.MAX_RANGES);
    return condition.keys(
        new KeyCondition.Analysis(Execution.NO_ROW, context, Integer.MAX_VALUE, limit));
  }

  public boolean isImpossible(EvalContext context) {
    try {
      return evaluate(new TrialContext(context)) == KeyTree.NONE;
    } catch (SqlException _) {
      return false;
    }
  }
}
