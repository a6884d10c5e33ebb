package io.polarj.sql.exec;

import io.polarj.sql.type.ParameterType;
import java.util.Arrays;

/**
 * What a cached plan depends on. {@code session} is {@link
 * io.polarj.sql.session.SessionContext#planKey()}; the types are those of the parameters' values.
 * {@code sizeClasses} is empty for a statement's first plan, and otherwise names the values that
 * the first plan does not suit; see {@link io.polarj.sql.plan.ValueEstimates}.
 */
record PlanKey(String session, String text, ParameterType[] parameterTypes, String sizeClasses) {
  private static final ParameterType[] NONE = new ParameterType[0];

  static ParameterType[] types(Object[] parameters) {
    if (parameters.length == 0) {
      return NONE;
    }
    ParameterType[] types = new ParameterType[parameters.length];
    for (int i = 0; i < types.length; i++) {
      types[i] = ParameterType.of(parameters[i]);
    }
    return types;
  }

  /** Whether the values are of these types. */
  static boolean same(ParameterType[] types, Object[] parameters) {
    if (types.length != parameters.length) {
      return false;
    }
    for (int i = 0; i < types.length; i++) {
      ParameterType given = ParameterType.of(parameters[i]);
      if (!types[i].equals(given)) {
        return false;
      }
    }
    return true;
  }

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
