package io.polarj.sql.expr;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import java.util.List;
import java.util.Objects;

/** LIKE: {@code %} any characters, {@code _} one, each other one by the collation. */
final class LikePattern {
  static final StringFunction OPERATOR =
      new StringFunction(
          "like",
          List.of(
              StringFunction.Parameter.STRING,
              StringFunction.Parameter.STRING,
              StringFunction.Parameter.CONVERTED),
          false,
          StringFunction.Result.TRUTH,
          LikePattern::like);

  private LikePattern() {}

  private static Object like(StringArguments a) {
    String escape = Objects.requireNonNullElse(a.string(2, null), "\\");
    if (StringFunctions.count(escape) > 1) {
      throw SqlError.WRONG_ARGUMENTS.with("ESCAPE");
    }
    return a.isNull(0) || a.isNull(1)
        ? null
        : Truth.of(
            matches(
                a.string(0),
                a.string(1),
                escape.isEmpty() ? -1 : escape.codePointAt(0),
                a.collation()));
  }

  static boolean matches(String value, String pattern, int escape, Collation collation) {
    int[] text = value.codePoints().toArray();
    int[] wild = pattern.codePoints().toArray();
    int t = 0;
    int p = 0;
    int starText = -1;
    int starPattern = -1;
    while (t < text.length) {
      if (p < wild.length && wild[p] == '%' && wild[p] != escape) {
        starPattern = ++p;
        starText = t;
        continue;
      }
      boolean escaped = p + 1 < wild.length && wild[p] == escape;
      int at = escaped ? p + 1 : p;
      boolean one = p < wild.length && !escaped && wild[p] == '_';
      if (p < wild.length && (one || CollationOrder.sameCharacter(collation, text[t], wild[at]))) {
        p = at + 1;
        t++;
      } else if (starPattern >= 0) {
        p = starPattern;
        t = ++starText;
      } else {
        return false;
      }
    }
    while (p < wild.length && wild[p] == '%' && wild[p] != escape) {
      p++;
    }
    return p == wild.length;
  }
}
