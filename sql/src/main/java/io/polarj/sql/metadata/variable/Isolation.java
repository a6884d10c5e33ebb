package io.polarj.sql.metadata.variable;

import io.polarj.engine.api.IsolationLevel;
import java.util.List;

/** A value of {@code @@transaction_isolation}. */
public enum Isolation {
  READ_UNCOMMITTED,
  READ_COMMITTED,
  REPEATABLE_READ,
  SERIALIZABLE;

  static final VariableType<Isolation> TYPE = VariableTypes.oneOf(List.of(values()));

  private final IsolationLevel level = IsolationLevel.valueOf(name());

  /** The engine's level. */
  public IsolationLevel level() {
    return level;
  }

  @Override
  public String toString() {
    return name().replace('_', '-');
  }
}
