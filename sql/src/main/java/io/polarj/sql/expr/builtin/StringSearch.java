package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.StringFunction.Parameter.CONVERTED;
import static io.polarj.sql.expr.function.StringFunction.Parameter.INTEGER;
import static io.polarj.sql.expr.function.StringFunction.Parameter.NUMBER;
import static io.polarj.sql.expr.function.StringFunction.Parameter.STRING;
import static io.polarj.sql.expr.function.StringFunction.define;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.codec.CollationTable;
import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction;
import io.polarj.sql.expr.function.StringFunction.Result;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rex.RexCall;

/** The functions that compare strings under a collation or report that collation. */
final class StringSearch {
  /** The weights of a character that expands to several, on three levels. */
  private static final long MAX_WEIGHT_BYTES = 128;

  private static final String SOUNDEX_CODES = "01230120022455012623010202";

  private StringSearch() {}

  static void register() {
    define(
        "LOCATE",
        2,
        3,
        Result.INTEGER,
        List.of(CONVERTED, STRING, INTEGER),
        a -> locate(a, a.string(0), a.string(1), a.integer(2, 1)));
    define(
        "INSTR",
        Result.INTEGER,
        List.of(STRING, CONVERTED),
        a -> locate(a, a.string(1), a.string(0), 1));
    define(
        "STRCMP",
        Result.INTEGER,
        List.of(STRING, STRING),
        a ->
            (long) Integer.signum(CollationOrder.compare(a.collation(), a.string(0), a.string(1))));
    define("FIND_IN_SET", Result.INTEGER, List.of(STRING, STRING), StringSearch::findInSet);
    FunctionRegistry.lenient(
        "FIELD", 2, -1, always(MySqlTypes.BIGINT), (CallCompiler) StringSearch::field);
    define(
        "SOUNDEX",
        (derivation, types) ->
            derivation.string(Math.max(4, derivation.lengthOf(types.getFirst()))),
        List.of(STRING),
        a -> soundex(a.string(0)));
    define(
        "WEIGHT_STRING",
        (derivation, types) ->
            Result.binary(MAX_WEIGHT_BYTES * MySqlTypes.length(types.getFirst()))
                .infer(derivation, types),
        List.of(STRING),
        a ->
            a.collation() == Collation.BINARY
                ? a.string(0)
                : CollationTable.of(a.collation()).weightString(a.string(0)));
    defineOfType(
        "CHARSET", ColumnType.varchar(64), type -> type.collation().characterSet().sqlName());
    defineOfType("COLLATION", ColumnType.varchar(64), type -> type.collation().sqlName());
    defineOfType(
        "COERCIBILITY",
        MySqlTypes.BIGINT,
        type -> (long) List.of(Coercibility.values()).indexOf(Derivation.of(type).coercibility()));
  }

  private static void defineOfType(
      String name, ColumnType result, Function<ColumnType, Object> property) {
    CallCompiler compiler =
        (call, operands) -> {
          Object value =
              property.apply(MySqlTypes.columnType(call.getOperands().getFirst().getType()));
          return (row, context) -> value;
        };
    FunctionRegistry.lenient(name, 1, 1, always(result), compiler);
  }

  /** As in MySQL, a match must have as many bytes as the needle: è finds é, but e does not. */
  static long locate(StringArguments a, String needle, String text, long from) {
    if (from < 1 || from > StringFunctions.count(text) + 1L) {
      return 0;
    }
    int start = text.offsetByCodePoints(0, (int) from - 1);
    if (a.collation().isBin() || needle.isEmpty()) {
      int at = Substrings.indexOf(text, needle, start, a.context());
      return at < 0 ? 0 : text.codePointCount(0, at) + 1L;
    }
    int missingBytes = a.encode(needle).length;
    for (int end = start; start < text.length(); start = text.offsetByCodePoints(start, 1)) {
      for (; missingBytes > 0 && end < text.length(); end = text.offsetByCodePoints(end, 1)) {
        missingBytes -= width(a, text.codePointAt(end));
      }
      a.context().checkInterruptedIfLong(text);
      if (missingBytes == 0
          && CollationOrder.equal(a.collation(), text.substring(start, end), needle)) {
        return text.codePointCount(0, start) + 1L;
      }
      missingBytes += width(a, text.codePointAt(start));
    }
    return 0;
  }

  private static int width(StringArguments a, int codePoint) {
    return codePoint < 0x80
        ? a.collation().characterSet().minBytes()
        : a.encode(Character.toString(codePoint)).length;
  }

  /** Items are compared with their commas, because trailing spaces count even under PAD SPACE. */
  private static long findInSet(StringArguments a) {
    String wanted = a.string(0) + ",";
    String[] items = a.string(1).isEmpty() ? new String[0] : a.string(1).split(",", -1);
    for (int i = 0; i < items.length; i++) {
      a.context().checkInterruptedIfLong(a.string(1));
      if (CollationOrder.equal(a.collation(), items[i] + ",", wanted)) {
        return i + 1L;
      }
    }
    return 0;
  }

  /** The arguments are compared as numbers if any of them is a number. */
  private static Expr field(RexCall call, List<Expr> operands) {
    boolean numeric =
        call.getOperands().stream()
            .anyMatch(node -> MySqlTypes.isNumeric(MySqlTypes.columnType(node.getType())));
    return new StringFunction(
            "field",
            numeric ? List.of(NUMBER) : List.of(STRING, CONVERTED),
            false,
            Result.INTEGER,
            a -> {
              for (int i = 1; !a.isNull(0) && i < a.count(); i++) {
                a.context().checkInterrupted();
                if (!a.isNull(i)
                    && (numeric
                        ? Comparison.compare(a.number(0), a.number(i), Collation.BINARY) == 0
                        : CollationOrder.equal(a.collation(), a.string(0), a.string(i)))) {
                  return (long) i;
                }
              }
              return 0L;
            })
        .compile(call, operands);
  }

  /** The original Soundex, which drops vowels before it merges repeated codes. */
  private static String soundex(String text) {
    StringBuilder result = new StringBuilder();
    char last = '0';
    for (int given : text.codePoints().toArray()) {
      int letter = given < 0x80 ? Character.toUpperCase(given) : given;
      boolean latin = letter >= 'A' && letter <= 'Z';
      char code = latin ? SOUNDEX_CODES.charAt(letter - 'A') : '0';
      if (result.isEmpty() && (latin || letter >= 'À')) {
        result.appendCodePoint(letter);
        last = code;
      } else if (code != '0' && code != last) {
        result.append(code);
        last = code;
      }
    }
    return result.isEmpty()
        ? ""
        : result + "0".repeat(Math.max(0, 4 - StringFunctions.count(result.toString())));
  }
}
