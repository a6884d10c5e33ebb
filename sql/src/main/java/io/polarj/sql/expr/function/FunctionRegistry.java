package io.polarj.sql.expr.function;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The scalar functions by upper-case name. The function library fills it once, during its class
 * initialization, so look functions up through the library.
 */
public final class FunctionRegistry {
  private static final Map<String, FunctionDef> ALL = new HashMap<>();

  private FunctionRegistry() {}

  public static FunctionDef find(String name) {
    return ALL.get(name);
  }

  /** Omits the functions that are registered only to be refused as unsupported. */
  public static List<String> implementedNames() {
    return ALL.values().stream()
        .filter(def -> def.implementation() != null)
        .map(FunctionDef::name)
        .toList();
  }

  /** Registers a deterministic function that returns NULL if any argument is NULL. */
  public static void strict(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Body body) {
    ALL.put(name, new FunctionDef(name, min, max, type, true, Volatility.IMMUTABLE, body));
  }

  public static void strict(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Implementation body) {
    strict(name, min, max, type, (FunctionDef.Body) body);
  }

  /** Registers a deterministic function that accepts NULL arguments. */
  public static void lenient(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Body body) {
    ALL.put(name, new FunctionDef(name, min, max, type, false, Volatility.IMMUTABLE, body));
  }

  public static void lenient(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Implementation body) {
    lenient(name, min, max, type, (FunctionDef.Body) body);
  }

  /**
   * Registers a function that depends on the time, the session or randomness. It accepts NULL
   * arguments.
   */
  public static void dynamic(
      String name,
      Volatility volatility,
      int min,
      int max,
      FunctionDef.TypeRule type,
      FunctionDef.Body body) {
    ALL.put(name, new FunctionDef(name, min, max, type, false, volatility, body));
  }

  public static void dynamic(
      String name,
      Volatility volatility,
      int min,
      int max,
      FunctionDef.TypeRule type,
      FunctionDef.Implementation body) {
    dynamic(name, volatility, min, max, type, (FunctionDef.Body) body);
  }

  public static void alias(String name, String other) {
    FunctionDef def = ALL.get(other);
    ALL.put(
        name,
        new FunctionDef(
            name,
            def.minArguments(),
            def.maxArguments(),
            def.type(),
            def.strict(),
            def.volatility(),
            def.implementation()));
  }

  public static FunctionDef.TypeRule always(ColumnType type) {
    return arguments -> type;
  }

  public static FunctionDef.TypeRule text(long length) {
    return always(Derivation.NUMERIC.string(length));
  }

  /** The common supertype of the arguments. */
  public static ColumnType widest(List<ColumnType> arguments) {
    ColumnType result = null;
    for (ColumnType argument : arguments) {
      if (argument != MySqlTypes.NULL) {
        result = result == null ? argument : MySqlTypes.union(result, argument);
      }
    }
    return result == null
        ? MySqlTypes.NULL
        : result.kind() == TypeKind.TIMESTAMP
            ? MySqlTypes.temporal(TypeKind.DATETIME, result.scale())
            : result;
  }
}
