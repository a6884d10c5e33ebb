package io.polarj.sql.dispatch;

import io.polarj.engine.api.Engine;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.expr.builtin.FunctionLibrary;
import io.polarj.sql.lex.Token;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The spatial functions and casts that release 0.4 lacks. See {@link StoredDefinitions}. */
@NullMarked
final class StoredSpatialCalls {
  /** The names that release 0.4 evaluates. */
  private static final Pattern OLD =
      Pattern.compile(
          "POINT|ST_(\\w+FROM(TEXT|WKB)|AS(TEXT|BINARY|WKT|WKB)|SRID|GEOMETRYTYPE"
              + "|X|Y|LATITUDE|LONGITUDE)");

  /** In release 0.4, these have no second argument. */
  private static final Set<String> SETTERS = Set.of("ST_X", "ST_Y", "ST_LATITUDE", "ST_LONGITUDE");

  private static final Pattern TYPE =
      Pattern.compile("(MULTI)?(POINT|LINESTRING|POLYGON)|GEOM(ETRY)?COLLECTION");

  private StoredSpatialCalls() {}

  static void requireFormat(List<Token> tokens, Engine engine) {
    String feature = firstNew(tokens);
    if (feature != null) {
      engine.requireFormat(FormatLevel.V0_5, "A stored definition that uses " + feature);
    }
  }

  private static @Nullable String firstNew(List<Token> tokens) {
    Deque<String> calls = new ArrayDeque<>();
    for (int i = 2; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      Token previous = tokens.get(i - 1);
      String name = previous.isName() ? previous.text().toUpperCase(Locale.ROOT) : "";
      if (token.isOperator("(")) {
        if (isNewFunction(name) && !namesObject(tokens.get(i - 2))) {
          return name;
        }
        calls.push(name);
      } else if (token.isOperator(",") && !calls.isEmpty() && SETTERS.contains(calls.peek())) {
        return calls.peek() + " with two arguments";
      } else if (token.isOperator(")") && !calls.isEmpty()) {
        if (calls.pop().matches("CAST|CONVERT") && TYPE.matcher(name).matches()) {
          return "a cast to " + name;
        }
      }
    }
    return null;
  }

  private static boolean isNewFunction(String name) {
    return (name.startsWith("ST_") || name.startsWith("MBR") || TYPE.matcher(name).matches())
        && !OLD.matcher(name).matches()
        && (FunctionLibrary.find(name) != null || name.equals("ST_COLLECT"));
  }

  /** A table or an index can be called "polygon". */
  private static boolean namesObject(Token before) {
    return before.isOperator(".")
        || Stream.of("TABLE", "EXISTS", "KEY", "INDEX", "INTO", "REFERENCES").anyMatch(before::is);
  }
}
