package io.polarj.sql.expr.builtin;

import io.polarj.sql.expr.function.FunctionDef;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.spatial.SpatialFunctions;
import io.polarj.sql.expr.vector.VectorFunctions;
import java.util.List;

/** Registers the built-in scalar functions, and looks them up by name. */
public final class FunctionLibrary {
  static {
    StringFunctions.register();
    NumericFunctions.register();
    TemporalFunctions.register();
    SessionFunctions.register();
    JsonFunctions.register();
    JsonExtraction.register();
    MiscellaneousFunctions.register();
    NetworkFunctions.register();
    GtidFunctions.register();
    SpatialFunctions.register();
    VectorFunctions.register();
    MatchFunctions.register();
    XmlFunctions.register();
    EncryptionFunctions.register();
  }

  private FunctionLibrary() {}

  /** Returns the function with this upper-case name, or null. */
  public static MySqlFunction find(String name) {
    FunctionDef def = FunctionRegistry.find(name);
    return def == null ? null : MySqlFunction.of(def);
  }

  /** The names of the library's supported functions, including operators and internal ones. */
  public static List<String> implementedNames() {
    return FunctionRegistry.implementedNames();
  }
}
