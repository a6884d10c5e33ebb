package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.alias;
import static io.polarj.sql.expr.function.StringFunction.Parameter.BITS;
import static io.polarj.sql.expr.function.StringFunction.Parameter.CONVERTED;
import static io.polarj.sql.expr.function.StringFunction.Parameter.INTEGER;
import static io.polarj.sql.expr.function.StringFunction.Parameter.OPTION;
import static io.polarj.sql.expr.function.StringFunction.Parameter.STRING;
import static io.polarj.sql.expr.function.StringFunction.define;
import static io.polarj.sql.expr.function.StringFunction.defineLenient;

import io.polarj.engine.codec.CollationTable;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction.Result;
import io.polarj.sql.value.type.Derivation;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** The functions that cut, join and pad strings. */
public final class StringFunctions {
  private StringFunctions() {}

  public static void register() {
    registerCutting();
    registerJoining();
    registerEditing();
    StringSearch.register();
    StringEncodings.register();
    RegexpFunctions.register();
    NumberFormats.register();
  }

  private static void registerCutting() {
    define("CHAR_LENGTH", Result.INTEGER, List.of(STRING), a -> (long) count(a.string(0)));
    alias("CHARACTER_LENGTH", "CHAR_LENGTH");
    define(
        "SUBSTRING",
        2,
        3,
        Result.FIRST_LENGTH,
        List.of(STRING, INTEGER),
        a -> substring(a.string(0), a.integer(1), a.integer(2, Long.MAX_VALUE)));
    define(
        "LEFT",
        Result.FIRST_LENGTH,
        List.of(STRING, INTEGER),
        a -> substring(a.string(0), 1, a.integer(1)));
    define(
        "RIGHT",
        Result.FIRST_LENGTH,
        List.of(STRING, INTEGER),
        a ->
            substring(
                a.string(0), -Math.clamp(a.integer(1), 0, count(a.string(0))), Long.MAX_VALUE));
    define(
        "SUBSTRING_INDEX",
        Result.FIRST_LENGTH,
        List.of(STRING, CONVERTED, INTEGER),
        StringFunctions::substringIndex);
    define(
        "TRIM",
        (derivation, types) -> derivation.string(derivation.lengthOf(types.get(2))),
        List.of(OPTION, CONVERTED, STRING),
        a -> trim(a.string(0), a.string(1), a.string(2)));
    define("LTRIM", Result.FIRST_LENGTH, List.of(STRING), a -> trim("LEADING", " ", a.string(0)));
    define("RTRIM", Result.FIRST_LENGTH, List.of(STRING), a -> trim("TRAILING", " ", a.string(0)));
    define(
        MySqlFunction.CAST_LENGTH,
        Result.FIRST_LENGTH,
        List.of(STRING, INTEGER),
        StringFunctions::castLength);
  }

  private static void registerJoining() {
    define(
        "CONCAT",
        1,
        -1,
        Result.TOTAL_LENGTH,
        List.of(STRING),
        a -> join(a, "", IntStream.range(0, a.count())));
    defineLenient(
        "CONCAT_WS",
        2,
        -1,
        (derivation, types) ->
            derivation.string(
                types.stream().mapToLong(derivation::lengthOf).sum()
                    + (types.size() - 3) * derivation.lengthOf(types.getFirst())),
        List.of(STRING),
        a -> a.isNull(0) ? null : join(a, a.string(0), IntStream.range(1, a.count())));
    defineLenient(
        "ELT",
        2,
        -1,
        (derivation, types) ->
            derivation.string(
                types.stream().skip(1).mapToLong(derivation::lengthOf).max().orElseThrow()),
        List.of(INTEGER, STRING),
        a ->
            a.isNull(0) || a.integer(0) < 1 || a.integer(0) >= a.count()
                ? null
                : a.string((int) a.integer(0)));
    defineLenient(
        "MAKE_SET",
        2,
        -1,
        Result.TOTAL_LENGTH,
        List.of(BITS, STRING),
        a ->
            a.isNull(0)
                ? null
                : join(
                    a,
                    ",",
                    IntStream.range(1, a.count()).filter(i -> hasBit(a.integer(0), i - 1))));
    define(
        "EXPORT_SET",
        3,
        5,
        (derivation, types) ->
            derivation.string(
                Long.SIZE
                    * types.stream()
                        .skip(1)
                        .limit(3)
                        .mapToLong(type -> derivation.lengthOf(type) + 1)
                        .sum()),
        List.of(BITS, STRING, STRING, STRING, INTEGER),
        StringFunctions::exportSet);
    define(
        "REPEAT",
        Result.counted(
            1,
            (derivation, types, count) ->
                derivation.string(
                    count * Math.min(Integer.MAX_VALUE, derivation.lengthOf(types.getFirst())))),
        List.of(STRING, INTEGER),
        a -> repeat(a, a.string(0), a.integer(1)));
    define(
        "SPACE",
        Result.counted(0, (_, _, count) -> Derivation.NUMERIC.string(count)),
        List.of(INTEGER),
        a -> repeat(a, " ", a.integer(0)));
    Result padded = Result.counted(1, (derivation, _, count) -> derivation.string(count));
    define("LPAD", padded, List.of(STRING, INTEGER, CONVERTED), a -> pad(a, true));
    define("RPAD", padded, List.of(STRING, INTEGER, CONVERTED), a -> pad(a, false));
  }

  private static void registerEditing() {
    define(
        "REPLACE",
        (derivation, types) ->
            derivation.string(
                Math.clamp(derivation.lengthOf(types.get(0)), 0, Integer.MAX_VALUE)
                    * (long) Math.clamp(derivation.lengthOf(types.get(2)), 1, Integer.MAX_VALUE)),
        List.of(STRING, CONVERTED, CONVERTED),
        StringFunctions::replace);
    define(
        "INSERT",
        Result.TOTAL_LENGTH,
        List.of(STRING, INTEGER, INTEGER, CONVERTED),
        a -> insert(a.string(0), a.integer(1), a.integer(2), a.string(3)));
    define(
        "REVERSE",
        Result.FIRST_LENGTH,
        List.of(STRING),
        a -> new StringBuilder(a.string(0)).reverse().toString());
    define("UPPER", Result.FIRST_LENGTH, List.of(STRING), a -> changeCase(a, true));
    define("LOWER", Result.FIRST_LENGTH, List.of(STRING), a -> changeCase(a, false));
    alias("UCASE", "UPPER");
    alias("LCASE", "LOWER");
  }

  /** The number of characters. */
  static int count(String text) {
    return text.codePointCount(0, text.length());
  }

  private static boolean hasBit(long bits, int bit) {
    return bit < Long.SIZE && ((bits >>> bit) & 1) != 0;
  }

  /** Joins the arguments at the given positions, skipping NULLs. */
  private static String join(StringArguments a, String separator, IntStream positions) {
    StringJoiner joined = new StringJoiner(separator);
    for (int position : positions.toArray()) {
      if (!a.isNull(position) && !a.fits(joined.add(a.string(position)).length())) {
        return null;
      }
    }
    return joined.toString();
  }

  private static String exportSet(StringArguments a) {
    long wanted = a.integer(4, Long.SIZE);
    int bits = wanted < 0 ? Long.SIZE : (int) Math.min(wanted, Long.SIZE);
    return join(
        a,
        a.string(3, ","),
        IntStream.range(0, bits).map(bit -> hasBit(a.integer(0), bit) ? 1 : 2));
  }

  private static String substring(String text, long position, long length) {
    int size = count(text);
    long from = position > 0 ? position - 1 : size + position;
    if (length <= 0 || from < 0 || from >= size) {
      return "";
    }
    int start = text.offsetByCodePoints(0, (int) from);
    return text.substring(
        start, text.offsetByCodePoints(start, (int) Math.min(length, size - from)));
  }

  private static String castLength(StringArguments a) {
    String text = a.string(0);
    long length = a.integer(1);
    boolean binary = a.collation() == Collation.BINARY;
    if (count(text) > length) {
      a.context()
          .warnOrThrow(
              SqlError.TRUNCATED_WRONG_VALUE, (binary ? "BINARY(" : "CHAR(") + length + ")", text);
      return substring(text, 1, length);
    }
    if (!binary) {
      return text;
    }
    return a.fits((double) length) ? text + "\0".repeat((int) length - text.length()) : null;
  }

  /**
   * MySQL counts delimiters from the right only in single-byte sets, which matters if they overlap.
   */
  private static String substringIndex(StringArguments a) {
    String text = a.string(0);
    String delimiter = a.string(1);
    long count = a.integer(2);
    if (delimiter.isEmpty() || count == 0) {
      return "";
    }
    if (count > 0) {
      int at = occurrences(a, text, delimiter).skip(count - 1).findFirst().orElse(text.length());
      return text.substring(0, at);
    }
    int at = text.length();
    if (a.collation().characterSet().maxBytes() > 1) {
      long before = occurrences(a, text, delimiter).count() + count;
      at = before < 0 ? -1 : occurrences(a, text, delimiter).skip(before).findFirst().orElseThrow();
    } else {
      for (long i = 0; i > count && at >= 0; i--) {
        at = Substrings.lastIndexOf(text, delimiter, at - delimiter.length(), a.context());
      }
    }
    return at < 0 ? text : text.substring(at + delimiter.length());
  }

  private static IntStream occurrences(StringArguments a, String text, String part) {
    return IntStream.iterate(
        Substrings.indexOf(text, part, 0, a.context()),
        at -> at >= 0,
        at -> Substrings.indexOf(text, part, at + part.length(), a.context()));
  }

  private static String replace(StringArguments a) {
    String text = a.string(0);
    String from = a.string(1);
    if (from.isEmpty()) {
      return text;
    }
    double growth = a.string(2).length() - from.length();
    return growth <= 0 || a.fits(text.length() + growth * occurrences(a, text, from).count())
        ? Substrings.replace(text, from, a.string(2), a.context())
        : null;
  }

  private static String insert(String text, long position, long length, String with) {
    int size = count(text);
    if (position < 1 || position > size) {
      return text;
    }
    int from = text.offsetByCodePoints(0, (int) position - 1);
    long end = length < 0 || length > size - position + 1 ? size : position - 1 + length;
    return text.substring(0, from) + with + text.substring(text.offsetByCodePoints(0, (int) end));
  }

  private static String trim(String side, String what, String text) {
    if (what.isEmpty()) {
      return text;
    }
    int from = 0;
    int to = text.length();
    while (!side.equals("TRAILING") && to - from >= what.length() && text.startsWith(what, from)) {
      from += what.length();
    }
    while (!side.equals("LEADING")
        && to - from >= what.length()
        && text.startsWith(what, to - what.length())) {
      to -= what.length();
    }
    return text.substring(from, to);
  }

  private static String repeat(StringArguments a, String text, long times) {
    int count = Math.clamp(times, 0, Integer.MAX_VALUE);
    return a.fits((double) a.encode(text).length * count) ? text.repeat(count) : null;
  }

  private static String pad(StringArguments a, boolean left) {
    String text = a.string(0);
    long length = a.integer(1);
    String with = a.string(2);
    if (length < 0 || !a.fits((double) length)) {
      return null;
    }
    int missing = (int) length - count(text);
    if (missing <= 0) {
      return substring(text, 1, length);
    }
    if (with.isEmpty()) {
      return "";
    }
    String padding = substring(with.repeat(Math.ceilDiv(missing, count(with))), 1, missing);
    return left ? padding + text : text + padding;
  }

  private static String changeCase(StringArguments a, boolean upper) {
    if (a.collation() == Collation.BINARY) {
      return a.string(0);
    }
    CollationTable table = CollationTable.of(a.collation());
    StringBuilder changed = new StringBuilder(a.string(0).length());
    a.string(0)
        .codePoints()
        .map(upper ? table::toUpperCase : table::toLowerCase)
        .forEach(changed::appendCodePoint);
    return changed.toString();
  }
}
