package io.polarj.sql.expr.builtin;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.function.StringArguments;
import io.polarj.sql.expr.function.StringFunction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A LIKE pattern. {@code %} matches any sequence and {@code _} any one character. Other characters
 * are compared by the collation.
 */
public final class LikePattern {
  /** The characters before a pattern's first wildcard; {@code complete} if it has none. */
  public record Prefix(String text, boolean complete) {}

  public static final StringFunction OPERATOR =
      new StringFunction(
          "like",
          List.of(
              StringFunction.Parameter.STRING,
              StringFunction.Parameter.STRING,
              StringFunction.Parameter.CONVERTED),
          false,
          StringFunction.Result.TRUTH,
          LikePattern::like);

  private static final int STEPS_PER_CHECK = 1 << 16;

  private static final int ASCII_CHARACTERS = 128;

  /** By collation and ASCII character, the lowest one that matches it. */
  private static final Map<Collation, byte[]> ASCII_CLASSES = new ConcurrentHashMap<>();

  private LikePattern() {}

  private static byte[] asciiClasses(Collation collation) {
    byte[] classes = new byte[ASCII_CHARACTERS];
    for (int character = 0; character < classes.length; character++) {
      while (!CollationOrder.sameCharacter(collation, character, classes[character])) {
        classes[character]++;
      }
    }
    return classes;
  }

  private static boolean same(int found, int wanted, Collation collation, byte[] ascii) {
    return (found | wanted) < ASCII_CHARACTERS
        ? ascii[found] == ascii[wanted]
        : CollationOrder.sameCharacter(collation, found, wanted);
  }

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
                a.collation(),
                a.context()::checkInterrupted));
  }

  /** {@code escape} is -1 for none. */
  public static Prefix prefix(String pattern, int escape) {
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < pattern.length(); ) {
      int character = pattern.codePointAt(at);
      at += Character.charCount(character);
      if (character == escape && at < pattern.length()) {
        character = pattern.codePointAt(at);
        at += Character.charCount(character);
      } else if (character == '%' || character == '_') {
        return new Prefix(text.toString(), false);
      }
      text.appendCodePoint(character);
    }
    return new Prefix(text.toString(), true);
  }

  public static boolean matches(String value, String pattern, int escape, Collation collation) {
    return matches(value, pattern, escape, collation, () -> {});
  }

  /** {@code check} runs now and then, because the time is the product of both lengths at worst. */
  public static boolean matches(
      String value, String pattern, int escape, Collation collation, Runnable check) {
    byte[] ascii = ASCII_CLASSES.computeIfAbsent(collation, LikePattern::asciiClasses);
    int t = 0;
    int p = 0;
    int starText = -1;
    int starPattern = -1;
    for (int steps = 1; t < value.length(); steps++) {
      if (steps % STEPS_PER_CHECK == 0) {
        check.run();
      }
      int wanted = p < pattern.length() ? pattern.codePointAt(p) : -1;
      int next = p + Character.charCount(wanted);
      if (wanted == '%' && wanted != escape) {
        if (next == pattern.length()) {
          return true;
        }
        p = next;
        starPattern = p;
        starText = t;
        continue;
      }
      boolean escaped = wanted == escape && next < pattern.length();
      if (escaped) {
        wanted = pattern.codePointAt(next);
        next += Character.charCount(wanted);
      }
      boolean any = wanted == '_' && !escaped;
      int found = value.codePointAt(t);
      if (wanted >= 0 && (any || same(found, wanted, collation, ascii))) {
        p = next;
        t += Character.charCount(found);
      } else if (starPattern < 0) {
        return false;
      } else {
        starText += Character.charCount(value.codePointAt(starText));
        if (p == starPattern && wanted >= 0) {
          starText = nextMatch(value, starText, wanted, collation, ascii);
        }
        p = starPattern;
        t = starText;
      }
    }
    while (p < pattern.length() && pattern.charAt(p) == '%' && escape != '%') {
      p++;
    }
    return p == pattern.length();
  }

  /** The first position from {@code from} on that matches the character, or the length. */
  private static int nextMatch(
      String value, int from, int wanted, Collation collation, byte[] ascii) {
    int at = from;
    while (at < value.length()) {
      int found = value.codePointAt(at);
      if (same(found, wanted, collation, ascii)) {
        break;
      }
      at += Character.charCount(found);
    }
    return at;
  }
}
