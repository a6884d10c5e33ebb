package io.polarj.sql.expr.builtin;

import io.polarj.sql.expr.EvalContext;
import org.jspecify.annotations.NullMarked;

/**
 * The searches of {@link String}, in a form that KILL can end. Theirs can take the product of both
 * lengths, so they are given only the start of a long part.
 */
@NullMarked
final class Substrings {
  private static final int HEAD_CHARACTERS = 32;

  private Substrings() {}

  static int indexOf(String text, String part, int from, EvalContext context) {
    String head = head(part);
    int at = text.indexOf(head, from);
    while (at >= 0 && !text.startsWith(part, at)) {
      context.checkInterrupted();
      at = text.indexOf(head, at + 1);
    }
    return at;
  }

  static int lastIndexOf(String text, String part, int from, EvalContext context) {
    String head = head(part);
    int at = text.lastIndexOf(head, from);
    while (at >= 0 && !text.startsWith(part, at)) {
      context.checkInterrupted();
      at = text.lastIndexOf(head, at - 1);
    }
    return at;
  }

  /** {@code part} must not be empty. */
  static String replace(String text, String part, String replacement, EvalContext context) {
    if (part.length() <= HEAD_CHARACTERS) {
      return text.replace(part, replacement);
    }
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (int at; (at = indexOf(text, part, from, context)) >= 0; from = at + part.length()) {
      result.append(text, from, at).append(replacement);
    }
    return result.append(text, from, text.length()).toString();
  }

  private static String head(String part) {
    return part.substring(0, Math.min(part.length(), HEAD_CHARACTERS));
  }
}
