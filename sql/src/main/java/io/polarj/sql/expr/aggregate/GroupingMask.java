package io.polarj.sql.expr.aggregate;

import io.polarj.sql.expr.EvalContext;
import java.util.List;

/** GROUPING: one bit for each argument, set if ROLLUP has replaced that key with NULL. */
final class GroupingMask implements Accumulator {
  private final List<Integer> keys;
  private long mask;

  /** {@code keys} are the positions of the arguments in GROUP BY. */
  GroupingMask(List<Integer> keys) {
    this.keys = keys;
  }

  @Override
  public void begin(int groupedKeys) {
    for (int key : keys) {
      mask = (mask << 1) | (key >= groupedKeys ? 1 : 0);
    }
  }

  @Override
  public void add(Object[] arguments, EvalContext context) {}

  @Override
  public Object result(EvalContext context) {
    return mask;
  }
}
