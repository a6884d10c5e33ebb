package io.polarj.sql.expr;

import io.polarj.engine.schema.ColumnType;
import java.util.Collections;
import java.util.List;

/**
 * A scalar function. {@code maxArguments} -1: any number. {@code strict}: any NULL argument makes
 * the result NULL without a call. {@code stable}: the same arguments give the same result, always.
 */
public record FunctionDef(
    String name,
    int minArguments,
    int maxArguments,
    TypeRule type,
    boolean strict,
    boolean stable,
    Body implementation) {

  /** Whether the type rule derives a string result's collation from the arguments. */
  public boolean derivesCollation() {
    return implementation instanceof StringFunction
        || (name.startsWith("JSON_") && !name.equals("JSON_TYPE"))
        || name.equals("LEAST")
        || name.equals("GREATEST");
  }

  /** The result's type from those of the arguments. */
  @FunctionalInterface
  public interface TypeRule {
    ColumnType infer(List<ColumnType> arguments);

    /** {@code constants}: the arguments' values, null for those that are no literals. */
    default ColumnType infer(List<ColumnType> arguments, List<Object> constants) {
      return infer(arguments);
    }
  }

  /** A rule for which a literal's value matters: NOW(3). */
  @FunctionalInterface
  interface ValueRule extends TypeRule {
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

  /** Computes the result; values are as {@link Values} describes. */
  @FunctionalInterface
  public non-sealed interface Implementation extends Body {
    Object apply(Object[] arguments, EvalContext context);
  }
}
