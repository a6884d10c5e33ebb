package io.polarj.sql.plan.estimate;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The plans of the subtrees of one statement. Each alternative for an operator plans its inputs
 * again, which nesting would otherwise multiply. One thread.
 */
@NullMarked
public final class PlanMemo {
  private final Map<Record, Object> plans = new HashMap<>(0);
  private final Map<Object, Integer> variants = new HashMap<>(0);

  /** The key holds all that the plan depends on. {@code plan} may use this memo in turn. */
  public <T> T get(Record key, Class<T> type, Supplier<T> plan) {
    Object found = plans.get(key);
    if (found == null) {
      found = plan.get();
      plans.put(key, found);
    }
    return type.cast(found);
  }

  /** Counts a plan for the subject, and returns how many it has had. */
  public int countVariant(Object subject) {
    return variants.merge(subject, 1, Integer::sum);
  }
}
