package io.polarj.sql.variable;

import static io.polarj.sql.variable.SystemVariable.implemented;
import static io.polarj.sql.variable.SystemVariable.readOnly;
import static io.polarj.sql.variable.VariableScope.BOTH;
import static io.polarj.sql.variable.VariableScope.GLOBAL;

import java.util.ArrayList;
import java.util.List;

/** The {@code character_set_*} and {@code collation_*} variables. */
public final class CharsetVariables {
  static final List<SystemVariable<?>> ALL = new ArrayList<>();

  private static final VariableType<String> CHARSET =
      (variable, given, onClamp) -> CharacterSets.require(given);
  private static final VariableType<String> CHARSET_OR_NULL =
      (variable, given, onClamp) -> given == null ? null : CharacterSets.require(given);
  private static final VariableType<String> COLLATION =
      (variable, given, onClamp) -> CharacterSets.requireCollation(given);

  public static final SystemVariable<String> COLLATION_CONNECTION =
      declare(
          implemented("collation_connection", BOTH, COLLATION, "utf8mb4_0900_ai_ci").inPlanKey());
  public static final SystemVariable<String> COLLATION_DATABASE =
      declare(implemented("collation_database", BOTH, COLLATION, "utf8mb4_0900_ai_ci"));
  public static final SystemVariable<String> COLLATION_SERVER =
      declare(implemented("collation_server", BOTH, COLLATION, "utf8mb4_0900_ai_ci"));
  public static final SystemVariable<String> CHARACTER_SET_CLIENT =
      declare(implemented("character_set_client", BOTH, CHARSET, "utf8mb4"));
  public static final SystemVariable<String> CHARACTER_SET_CONNECTION =
      declare(
          implemented("character_set_connection", BOTH, CHARSET, "utf8mb4")
              .alsoSets((values, charset) ->
                  values.with(COLLATION_CONNECTION, CharacterSets.defaultCollation(charset))));
  public static final SystemVariable<String> CHARACTER_SET_RESULTS =
      declare(implemented("character_set_results", BOTH, CHARSET_OR_NULL, "utf8mb4"));
  public static final SystemVariable<String> CHARACTER_SET_DATABASE =
      declare(implemented("character_set_database", BOTH, CHARSET, "utf8mb4"));
  public static final SystemVariable<String> CHARACTER_SET_SERVER =
      declare(implemented("character_set_server", BOTH, CHARSET, "utf8mb4"));
  public static final SystemVariable<String> CHARACTER_SET_SYSTEM =
      declare(readOnly("character_set_system", GLOBAL, CHARSET, "utf8mb3"));

  private CharsetVariables() {}

  private static <T> SystemVariable<T> declare(SystemVariable<T> variable) {
    ALL.add(variable);
    return variable;
  }
}
