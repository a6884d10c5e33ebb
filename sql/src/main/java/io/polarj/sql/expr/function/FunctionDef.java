package io.polarj.sql.expr.function;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.EvalContext;
import java.util.Collections;
import java.util.List;

/**
 * A scalar function. A {@code maxArguments} of -1 means no limit. A {@code strict} function returns
 * NULL without being called if any argument is NULL.
 */
public record FunctionDef(
    String name,
    int minArguments,
    int maxArguments,
    TypeRule type,
    boolean strict,
    Volatility volatility,
    Body implementation) {

  /** NOW and its synonyms. */
  public static final List<String> NOW_NAMES =
      List.of("NOW", "CURRENT_TIMESTAMP", "LOCALTIME", "LOCALTIMESTAMP");

  boolean isNow() {
    return NOW_NAMES.contains(name);
  }

  /** Whether the type rule derives a string result's collation from the arguments. */
  public boolean derivesCollation() {
    return implementation instanceof StringFunction
        || (name.startsWith("JSON_") && !name.equals("JSON_TYPE"))
        || name.equals("LEAST")
        || name.equals("GREATEST");
  }

  /** Derives the result type from the argument types. */
  @FunctionalInterface
  public interface TypeRule {
    ColumnType infer(List<ColumnType> arguments);

    /** {@code constants} holds the value of each literal argument, and null for the others. */
    default ColumnType infer(List<ColumnType> arguments, List<Object> constants) {
      return infer(arguments);
    }
  }

  /** A rule that depends on the value of a literal, as in NOW(3). */
  @FunctionalInterface
  public interface ValueRule extends TypeRule {
    @Override
    ColumnType infer(List<ColumnType> arguments, List<Object> constants);

    @Override
    default ColumnType infer(List<ColumnType> arguments) {
      return infer(arguments, Collections.nCopies(arguments.size(), null));
    }
  }

  /**
   * How a function is evaluated: directly from its arguments, or by code compiled for each call.
   */
  public sealed interface Body permits Implementation, CallCompiler {}

  /** Computes the result; values are as {@link io.polarj.sql.expr.Values} describes. */
  @FunctionalInterface
  public non-sealed interface Implementation extends Body {
    Object apply(Object[] arguments, EvalContext context);
  }
}
