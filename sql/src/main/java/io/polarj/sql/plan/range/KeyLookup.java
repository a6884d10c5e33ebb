package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.operator.KeyPlan;
import java.util.List;

/**
 * Exact equalities on the first columns of an index. This is a {@link RangePlan} of one range,
 * without the cost of an analysis in each point select and each row of a join.
 */
public record KeyLookup(KeyLayout layout, List<KeyValue> values) implements KeyPlan {
  @Override
  public Object[] point(Object[] outer, EvalContext context) {
    Object[] key = new Object[values.size()];
    for (int i = 0; i < key.length; i++) {
      KeyValue value = values.get(i);
      key[i] = value.conversion().equal(value.expr().eval(outer, context), context);
      if (key[i] == null) {
        return null;
      }
    }
    return key;
  }

  @Override
  public List<KeyRange> ranges(Object[] outer, EvalContext context) {
    Object[] key = point(outer, context);
    return key == null ? List.of() : List.of(layout.startingWith(key));
  }
}
