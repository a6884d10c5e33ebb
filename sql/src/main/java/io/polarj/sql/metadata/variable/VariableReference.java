package io.polarj.sql.metadata.variable;

import io.polarj.sql.error.SqlError;
import java.util.Locale;

/**
 * A system variable as named after {@code @@}.
 *
 * @param scope the scope written before the name; {@link VariableScope#BOTH} if there is none
 */
public record VariableReference(SystemVariable<?> variable, VariableScope scope) {
  /** Parses {@code name}, {@code global.name}, {@code session.name} or {@code local.name}. */
  public static VariableReference parse(String text) {
    int point = text.indexOf('.');
    VariableScope scope =
        switch (text.substring(0, point + 1).toLowerCase(Locale.ROOT)) {
          case "" -> VariableScope.BOTH;
          case "global." -> VariableScope.GLOBAL;
          case "session.", "local." -> VariableScope.SESSION;

          default -> throw SqlError.UNKNOWN_SYSTEM_VARIABLE.with(text);
        };
    return new VariableReference(VariableCatalog.require(text.substring(point + 1)), scope);
  }

  /** Throws error 1238 if the variable has no value in the named scope. */
  public void requireScope() {
    if (scope != VariableScope.BOTH
        && variable.scope() != VariableScope.BOTH
        && scope != variable.scope()) {
      throw SqlError.INCORRECT_GLOBAL_LOCAL_VAR.with(variable, variable.scope());
    }
  }
}
