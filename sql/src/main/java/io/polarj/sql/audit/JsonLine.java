package io.polarj.sql.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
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

  private byte[] bytes = new byte[320];
  private int length;

  JsonLine() {}

  /** Members that are formatted once for many lines. Immutable. */
  public static final class Members {
    private final byte[] bytes;

    public Members(UnaryOperator<JsonLine> content) {
      JsonLine line = content.apply(new JsonLine());
      bytes = Arrays.copyOfRange(line.bytes, 1, line.length);
    }
  }

  public JsonLine put(Members members) {
    return separate().append(members.bytes);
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
    return name(name).append(Long.toString(value));
  }

  void put(String name, List<@Nullable String> values) {
    name(name).append('[');
    for (int i = 0; i < values.size(); i++) {
      if (i > 0) {
        append(',');
      }
      String value = values.get(i);
      if (value == null) {
        append("null");
      } else {
        quote(value);
      }
    }
    append(']');
  }

  /** Omits a flag that is not set. */
  void flag(String name, boolean set) {
    if (set) {
      name(name).append("true");
    }
  }

  byte[] toBytes() {
    append('}').append('\n');
    return Arrays.copyOf(bytes, length);
  }

  private JsonLine name(String name) {
    return separate().append('"').append(name).append('"').append(':');
  }

  private JsonLine separate() {
    return append(length == 0 ? '{' : ',');
  }

  private void quote(String value) {
    append('"');
    int at = 0;
    while (at < value.length()) {
      int codePoint = value.codePointAt(at);
      if (codePoint < ' ' || codePoint > '~' || codePoint == '"' || codePoint == '\\') {
        escape(codePoint);
      } else {
        append((char) codePoint);
      }
      at += Character.charCount(codePoint);
    }
    append('"');
  }

  private void escape(int codePoint) {
    if (codePoint == '"' || codePoint == '\\' || codePoint == '\n') {
      append('\\').append(codePoint == '\n' ? 'n' : (char) codePoint);
      return;
    }
    switch (Character.getType(codePoint)) {
      case Character.SURROGATE -> append(Character.toString(REPLACEMENT));
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR -> {
        for (char unit : Character.toChars(codePoint)) {
          append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      }
      default -> append(Character.toString(codePoint));
    }
  }

  private JsonLine append(char ascii) {
    reserve(1);
    bytes[length++] = (byte) ascii;
    return this;
  }

  private JsonLine append(String text) {
    return append(text.getBytes(UTF_8));
  }

  private JsonLine append(byte[] more) {
    reserve(more.length);
    System.arraycopy(more, 0, bytes, length, more.length);
    length += more.length;
    return this;
  }

  private void reserve(int more) {
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * bytes.length));
    }
  }
}
