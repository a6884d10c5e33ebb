package io.polarj.sql.exec;

import io.polarj.sql.value.type.ParameterType;
import java.util.Arrays;

/**
 * What a cached plan depends on. {@code session} is {@link
 * io.polarj.sql.session.Session#planKey()}. {@code sizeClasses} is empty for a statement's first
 * plan, and otherwise names the values that the first plan does not suit; see {@link
 * io.polarj.sql.plan.estimate.ValueEstimates}. {@code ruleHints} are those of the statement's rule,
 * so a change of rules invalidates no other plan.
 */
record PlanKey(
    String session,
    String text,
    ParameterType[] parameterTypes,
    String sizeClasses,
    String ruleHints) {
  @Override
  public boolean equals(Object other) {
    return other instanceof PlanKey that
        && text.equals(that.text)
        && session.equals(that.session)
        && sizeClasses.equals(that.sizeClasses)
        && ruleHints.equals(that.ruleHints)
        && Arrays.equals(parameterTypes, that.parameterTypes);
  }

  @Override
  public int hashCode() {
    return (text.hashCode() * 31 + session.hashCode()) * 31 + sizeClasses.hashCode();
  }
}
