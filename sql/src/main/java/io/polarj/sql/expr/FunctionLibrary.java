package io.polarj.sql.expr;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.type.Derivation;
import io.polarj.sql.type.MySqlTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All scalar functions by upper-case name. */
final class FunctionLibrary {
  private static final Map<String, FunctionDef> ALL = new HashMap<>();

  static {
    StringFunctions.register();

    NumericFunctions.register();
    TemporalFunctions.register();
    SessionFunctions.register();
    JsonFunctions.register();
    JsonExtraction.register();
    MiscellaneousFunctions.register();
    NetworkFunctions.register();
    GeometryFunctions.register();
    MatchFunction.register();
    EncryptionFunctions.register();
  }

  private FunctionLibrary() {}

  static FunctionDef find(String name) {
    return ALL.get(name);
  }

  /** Omits the functions that are registered only to be refused as unsupported. */
  static List<String> implementedNames() {
    return ALL.values().stream()
        .filter(def -> def.implementation() != null)
        .map(FunctionDef::name)
        .toList();
  }

  /** Registers a deterministic function that returns NULL if any argument is NULL. */
  static void strict(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Body body) {
    ALL.put(name, new FunctionDef(name, min, max, type, true, true, body));
  }

  static void strict(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Implementation body) {
    strict(name, min, max, type, (FunctionDef.Body) body);
  }

  /** Registers a deterministic function that accepts NULL arguments. */
  static void lenient(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Body body) {
    ALL.put(name, new FunctionDef(name, min, max, type, false, true, body));
  }

  static void lenient(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Implementation body) {
    lenient(name, min, max, type, (FunctionDef.Body) body);
  }

  /**
   * Registers a function that depends on the time, the session or randomness. It accepts NULL
   * arguments.
   */
  static void unstable(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Body body) {
    ALL.put(name, new FunctionDef(name, min, max, type, false, false, body));
  }

  static void unstable(
      String name, int min, int max, FunctionDef.TypeRule type, FunctionDef.Implementation body) {
    unstable(name, min, max, type, (FunctionDef.Body) body);
  }

  static void alias(String name, String other) {
    FunctionDef def = ALL.get(other);
    ALL.put(
        name,
        new FunctionDef(
            name,
            def.minArguments(),
            def.maxArguments(),
            def.type(),
            def.strict(),
            def.stable(),
            def.implementation()));
  }

  static FunctionDef.TypeRule always(ColumnType type) {
    return arguments -> type;
  }

  static FunctionDef.TypeRule text(long length) {
    return always(Derivation.NUMERIC.string(length));
  }

  /** The common supertype of the arguments. */
  static ColumnType widest(List<ColumnType> arguments) {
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
