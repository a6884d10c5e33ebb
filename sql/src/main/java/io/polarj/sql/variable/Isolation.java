package io.polarj.sql.variable;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.sql.error.SqlError;
import java.util.List;

/** A value of {@code @@transaction_isolation}. */
public enum Isolation {
  READ_UNCOMMITTED,
  READ_COMMITTED,
  REPEATABLE_READ,
  SERIALIZABLE;

  static final VariableType<Isolation> TYPE =
      (variable, given, onClamp) -> {
        Isolation isolation =
            VariableTypes.oneOf(List.of(values())).parse(variable, given, onClamp);
        isolation.level(); // refuses a level that the engine lacks
        return isolation;
      };

  /** The engine's level. READ UNCOMMITTED runs as READ COMMITTED, which the SQL standard allows. */
  public IsolationLevel level() {
    return switch (this) {
      case READ_UNCOMMITTED, READ_COMMITTED -> IsolationLevel.READ_COMMITTED;
      case REPEATABLE_READ -> IsolationLevel.REPEATABLE_READ;
      case SERIALIZABLE -> throw SqlError.NOT_SUPPORTED_YET.with("isolation level " + this);
    };
  }

  @Override
  public String toString() {
    return name().replace('_', '-');
  }
}
