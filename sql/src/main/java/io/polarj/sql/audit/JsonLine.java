package io.polarj.sql.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Builds a flat JSON object on one line of valid UTF-8, whatever its values contain. Besides what
 * JSON requires, it escapes the characters that terminals obey or that some readers take for a line
 * break. Bytes that were invalid in the client's character set become U+FFFD. Single use.
 */
@NullMarked
public final class JsonLine {
  private static final char REPLACEMENT = 0xfffd;

  private final StringBuilder text = new StringBuilder(320);

  JsonLine() {}

  /** Members that are formatted once for many lines. Immutable. */
  public static final class Members {
    private final String text;

    public Members(UnaryOperator<JsonLine> content) {
      text = content.apply(new JsonLine()).text.substring(1);
    }
  }

  public JsonLine put(Members members) {
    separate().append(members.text);
    return this;
  }

  /** Omits a null value. */
  public JsonLine put(String name, @Nullable String value) {
    if (value != null) {
      name(name);
      quote(value);
    }
    return this;
  }

  public JsonLine put(String name, long value) {
    name(name).append(value);
    return this;
  }

  void put(String name, List<@Nullable String> values) {
    name(name).append('[');
    String separator = "";
    for (String value : values) {
      text.append(separator);
      separator = ",";
      if (value == null) {
        text.append("null");
      } else {
        quote(value);
      }
    }
    text.append(']');
  }

  /** Omits a flag that is not set. */
  void flag(String name, boolean set) {
    if (set) {
      name(name).append(true);
    }
  }

  byte[] toBytes() {
    return text.append("}\n").toString().getBytes(UTF_8);
  }

  private StringBuilder name(String name) {
    return separate().append('"').append(name).append('"').append(':');
  }

  private StringBuilder separate() {
    return text.append(text.isEmpty() ? '{' : ',');
  }

  private void quote(String value) {
    text.append('"');
    int plainFrom = 0;
    for (int at = 0; at < value.length(); at++) {
      char c = value.charAt(at);
      if (at >= plainFrom && (c < ' ' || c > '~' || c == '"' || c == '\\')) {
        int codePoint = value.codePointAt(at);
        text.append(value, plainFrom, at);
        escape(codePoint);
        plainFrom = at + Character.charCount(codePoint);
      }
    }
    text.append(value.substring(plainFrom)).append('"');
  }

  private void escape(int codePoint) {
    if (codePoint == '"' || codePoint == '\\' || codePoint == '\n') {
      text.append('\\').append(codePoint == '\n' ? 'n' : (char) codePoint);
      return;
    }
    switch (Character.getType(codePoint)) {
      case Character.SURROGATE -> text.append(REPLACEMENT);
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR -> {
        for (char unit : Character.toChars(codePoint)) {
          text.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      }
      default -> text.appendCodePoint(codePoint);
    }
  }
}
