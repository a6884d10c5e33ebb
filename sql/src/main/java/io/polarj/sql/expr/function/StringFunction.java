package io.polarj.sql.expr.function;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.Coercion;
import io.polarj.sql.expr.convert.StringConversion;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/**
 * A function on strings. It derives a collation from its arguments and converts them before it
 * calls its body. The body sees a binary string as a String with one character per byte, so the
 * same code serves text and bytes.
 *
 * @param parameters the last one also applies to any further arguments
 * @param strict whether a NULL argument makes the result NULL
 */
public record StringFunction(
    String name,
    List<Parameter> parameters,
    boolean strict,
    Result result,
    Function<StringArguments, Object> body)
    implements CallCompiler {
  private static final Converter AS_STRING =
      (value, context) ->
          value instanceof byte[] bytes
              ? new String(bytes, StandardCharsets.ISO_8859_1)
              : Values.toText(value);

  /** How an argument is passed to the body. */
  public enum Parameter {
    /** A string that takes part in choosing the collation. */
    STRING,
    /** A string that is converted to the collation of the others. */
    CONVERTED,
    /** A keyword, a flag or a name. */
    OPTION,
    /** The bytes of a string in its own character set. */
    BYTES,
    INTEGER,
    BITS,
    NUMBER,
    /** A value of any type, unconverted. */
    VALUE
  }

  /** The type of a call, from the derivation of its STRING arguments and all argument types. */
  @FunctionalInterface
  public interface Result {
    Result INTEGER = (derivation, arguments) -> MySqlTypes.BIGINT;
    Result TRUTH = (derivation, arguments) -> MySqlTypes.TRUTH;
    Result LONG_STRING = (derivation, arguments) -> derivation.string(Integer.MAX_VALUE);
    Result FIRST_LENGTH =
        (derivation, arguments) -> derivation.string(derivation.lengthOf(arguments.getFirst()));
    Result TOTAL_LENGTH =
        (derivation, arguments) ->
            derivation.string(arguments.stream().mapToLong(derivation::lengthOf).sum());

    ColumnType infer(Derivation derivation, List<ColumnType> arguments);

    /** {@code constants} holds the value of each literal argument. */
    default ColumnType infer(
        Derivation derivation, List<ColumnType> arguments, List<Object> constants) {
      return infer(derivation, arguments);
    }

    /** A string whose length follows from the count at {@code index}, if that is a literal. */
    static Result counted(int index, Counted type) {
      return new Result() {
        @Override
        public ColumnType infer(Derivation derivation, List<ColumnType> arguments) {
          return type.infer(derivation, arguments, Integer.MAX_VALUE);
        }

        @Override
        public ColumnType infer(
            Derivation derivation, List<ColumnType> arguments, List<Object> constants) {
          return constants.get(index) instanceof Long count && count >= 0
              ? type.infer(derivation, arguments, Math.min(count, Integer.MAX_VALUE))
              : infer(derivation, arguments);
        }
      };
    }

    /** ASCII text in the connection's collation. */
    static Result ascii(long length) {
      return (derivation, arguments) -> Derivation.NUMERIC.string(length);
    }

    static Result binary(long length) {
      return (derivation, arguments) ->
          MySqlTypes.binary(length).withCoercibility(Coercibility.COERCIBLE);
    }
  }

  /** The type of a call for the largest value that its count can have. */
  @FunctionalInterface
  public interface Counted {
    ColumnType infer(Derivation derivation, List<ColumnType> arguments, long count);
  }

  /** Registers a strict function that takes exactly these parameters. */
  public static void define(
      String name,
      Result result,
      List<Parameter> parameters,
      Function<StringArguments, Object> body) {
    define(name, parameters.size(), parameters.size(), result, parameters, body);
  }

  /** Registers a strict function; {@code max} is -1 for any number of arguments. */
  public static void define(
      String name,
      int min,
      int max,
      Result result,
      List<Parameter> parameters,
      Function<StringArguments, Object> body) {
    StringFunction function =
        new StringFunction(name.toLowerCase(Locale.ROOT), parameters, true, result, body);
    FunctionRegistry.strict(name, min, max, function.typeRule(), function);
  }

  /** Registers a function whose body handles NULL arguments. */
  public static void defineLenient(
      String name,
      int min,
      int max,
      Result result,
      List<Parameter> parameters,
      Function<StringArguments, Object> body) {
    StringFunction function =
        new StringFunction(name.toLowerCase(Locale.ROOT), parameters, false, result, body);
    FunctionRegistry.lenient(name, min, max, function.typeRule(), function);
  }

  private Parameter parameter(int index) {
    return parameters.get(Math.min(index, parameters.size() - 1));
  }

  private List<ColumnType> strings(List<ColumnType> arguments) {
    return IntStream.range(0, arguments.size())
        .filter(i -> parameter(i) == Parameter.STRING)
        .mapToObj(arguments::get)
        .toList();
  }

  private FunctionDef.ValueRule typeRule() {
    return (arguments, constants) ->
        result.infer(Derivation.combine(strings(arguments), name), arguments, constants);
  }

  private ColumnType type(List<ColumnType> arguments) {
    return result.infer(Derivation.combine(strings(arguments), name), arguments);
  }

  @Override
  public Expr compile(RexCall call, List<Expr> operands) {
    List<ColumnType> types =
        call.getOperands().stream().map(node -> MySqlTypes.columnType(node.getType())).toList();
    List<ColumnType> strings = strings(types);
    ColumnType type = type(types);
    Collation collation =
        MySqlTypes.isString(type)
            ? Derivation.combine(strings, name).collation()
            : Derivation.forComparison(strings, name);
    boolean binary = MySqlTypes.isBinary(type);
    boolean buildsString = MySqlTypes.isString(type);
    Expr[] arguments = new Expr[operands.size()];
    Arrays.setAll(
        arguments,
        i ->
            converter(parameter(i), call.getOperands().get(i), collation).applyTo(operands.get(i)));
    return (row, context) -> {
      Object[] values = new Object[arguments.length];
      long longest = 0;
      for (int i = 0; i < values.length; i++) {
        values[i] = arguments[i].eval(row, context);
        context.checkInterruptedIfLong(values[i]);
        if (strict && values[i] == null) {
          return null;
        }
        longest = Math.max(longest, LargeValues.length(values[i]));
      }
      if (buildsString) {
        LargeValues.expect(name, longest, context);
      }
      Object value = body.apply(new StringArguments(name, values, collation, context));
      context.checkInterruptedIfLong(value);
      return binary && value instanceof String bytes
          ? bytes.getBytes(StandardCharsets.ISO_8859_1)
          : value;
    };
  }

  private Converter converter(Parameter parameter, RexNode operand, Collation collation) {
    ColumnType type = MySqlTypes.columnType(operand.getType());
    return switch (parameter) {
      case STRING -> StringConversion.implicit(type, collation, name).andThen(AS_STRING);
      case CONVERTED -> StringConversion.dependent(type, collation).andThen(AS_STRING);
      case OPTION -> Coercion.TEXT.from(operand);
      case BYTES -> StringConversion.toBytes(type);
      case INTEGER -> Coercion.INTEGER.from(operand);
      case BITS -> Coercion.BITS.from(operand);
      case NUMBER -> Coercion.NUMBER.from(operand);
      case VALUE -> (value, _) -> value;
    };
  }
}
