package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.StringFunction.Parameter.CONVERTED;
import static io.polarj.sql.expr.function.StringFunction.Parameter.STRING;

import io.polarj.engine.codec.Tokenizer;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.MatchFunction;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction;
import io.polarj.sql.value.fulltext.MyisamSearch;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The forms of MATCH ... AGAINST. The binder replaces those that the parser produces. */
@NullMarked
final class MatchFunctions {
  /** The keys of a text's words take up to this many times its memory. */
  private static final long WORD_GROWTH = 12;

  private MatchFunctions() {}

  static void register() {
    for (String mode : MatchFunction.MODES) {
      FunctionRegistry.lenient(mode, 2, -1, FunctionRegistry.always(MySqlTypes.DOUBLE), null);
    }
    StringFunction.defineLenient(
        MatchFunction.UNINDEXED,
        2,
        -1,
        (_, _) -> MySqlTypes.DOUBLE,
        List.of(CONVERTED, STRING),
        MatchFunctions::unindexed);
  }

  private static double unindexed(StringArguments a) {
    List<String> texts =
        IntStream.range(0, a.count())
            .mapToObj(i -> Objects.requireNonNullElse(a.string(i), ""))
            .toList();
    long length = texts.stream().mapToLong(String::length).sum();
    LargeValues.expect(MatchFunction.UNINDEXED, WORD_GROWTH * length, a.context());
    // A binary string arrives with one character per byte.
    Collation collation = a.collation() == Collation.BINARY ? Collation.UTF8MB4_BIN : a.collation();
    return MyisamSearch.relevance(
        texts.getFirst(),
        texts.subList(1, texts.size()),
        Tokenizer.of(collation),
        a.context()::checkInterrupted);
  }
}
