package io.polarj.server.config;

import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One {@code key = value} of the settings, before its type is known.
 *
 * @param origin file and line, for messages
 * @param value the value with its backslash escapes resolved
 * @param source the text as typed; empty for a value that a program supplied
 */
record Assignment(String origin, String key, String value, String source) {
  private static final Pattern QUOTED = Pattern.compile("(?s)([\"'])(.*?)\\1\\s*([#;].*)?");
  private static final Pattern COMMENT = Pattern.compile("(?s)[#;].*");

  /** Escapes with one possible intent. They are the way to silence an {@link Ambiguity}. */
  private static final Pattern CLEAR_ESCAPE =
      Pattern.compile("\\\\([\\\\\"'#;\n]|u\\p{XDigit}{4})");

  private record Ambiguity(String pattern, String warning) {}

  /** The warnings never quote the value: it may be a password. */
  private static final List<Ambiguity> AMBIGUITIES =
      List.of(
          new Ambiguity(
              "(?s).*\\\\.*",
              "a single backslash is an escape and is not part of the value;"
                  + " write \\\\ for a backslash, or remove it"),
          new Ambiguity(
              "(?s)[^=:\\s]+\\s*[=:\\s]\\s*([\"']).*\\1\\s*([#;].*)?",
              "the quotes are part of the value; remove them, or write \\\" or \\' to keep them"),
          new Ambiguity(
              "(?s).*\\s[#;].*",
              "the text from # or ; on is part of the value;"
                  + " move a comment to its own line, or write \\# or \\; to keep it"));

  /** Returns the text that {@code type} is to parse, and reports how it may be misread. */
  String textFor(ValueType<?> type, Consumer<String> warnings) {
    if (source.contains("\n")) {
      warnings.accept(
          message(
              "the trailing backslash joins the next line to this value;"
                  + " write \\\\ for a backslash, or put the value on one line"));
    }
    if (!type.verbatim().test(value)) {
      String text = value.replaceAll("\\h", " ").strip(); // pasted text may have no-break spaces
      Matcher quoted = QUOTED.matcher(text);
      return (quoted.matches() ? quoted.group(2) : COMMENT.matcher(text).replaceFirst("")).strip();
    }
    String unescaped = CLEAR_ESCAPE.matcher(source.strip()).replaceAll("_");
    for (Ambiguity ambiguity : AMBIGUITIES) {
      if (unescaped.matches(ambiguity.pattern())) {
        warnings.accept(message(ambiguity.warning()));
      }
    }
    return value;
  }

  boolean hasKeyOf(Assignment other) {
    return SettingValues.canonical(key).equals(SettingValues.canonical(other.key));
  }

  String message(String text) {
    return origin + ": " + key + ": " + text;
  }
}
