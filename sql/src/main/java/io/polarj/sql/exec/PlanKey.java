package io.polarj.sql.exec;

import io.polarj.sql.value.type.ParameterType;
import java.util.Arrays;

/**
 * What a cached plan depends on. {@code session} is {@link
 * io.polarj.sql.session.Session#planKey()}. {@code sizeClasses} is empty for a statement's first
 * plan, and otherwise names the values that the first plan does not suit; see {@link
 * io.polarj.sql.plan.estimate.ValueEstimates}.
 */
record PlanKey(String session, String text, ParameterType[] parameterTypes, String sizeClasses) {
  @Override
  public boolean equals(Object other) {
    return other instanceof PlanKey that
        && text.equals(that.text)
        && session.equals(that.session)
        && sizeClasses.equals(that.sizeClasses)
        && Arrays.equals(parameterTypes, that.parameterTypes);
  }

  @Override
  public int hashCode() {
    return (text.hashCode() * 31 + session.hashCode()) * 31 + sizeClasses.hashCode();
  }
}
