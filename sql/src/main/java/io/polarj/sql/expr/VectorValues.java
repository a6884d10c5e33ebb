package io.polarj.sql.expr;

import com.google.common.base.CharMatcher;
import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.error.VectorError;
import io.polarj.sql.value.type.VectorType;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Validates VECTOR values, and parses their text. */
@NullMarked
public final class VectorValues {
  private static final Pattern START = Pattern.compile("\\s*+\\[");
  private static final Pattern COMPONENT =
      Pattern.compile("\\s*+([-+.eE\\d]{1,400}+)\\s*+([,\\]])");
  private static final CharMatcher PRINTABLE = CharMatcher.inRange(' ', '~');
  private static final int MAX_QUOTED_CHARACTERS = 64;

  private VectorValues() {}

  /** Parses numbers between commas and in brackets, such as {@code [1, 2.5, -3e-2]}. */
  public static byte[] parse(String text, String function) {
    Matcher next = START.matcher(text);
    float[] components = new float[Math.min(VectorType.MAX_DIMENSIONS, text.length() / 2)];
    if (!next.lookingAt()) {
      throw invalidText(text);
    }
    for (int count = 0; count < VectorType.MAX_DIMENSIONS; count++) {
      int from = next.end();
      if (!next.usePattern(COMPONENT).region(from, text.length()).lookingAt()) {
        throw invalidText(text);
      }
      components[count] = component(next.group(1), text);
      if (next.group(2).equals("]")) {
        if (!text.substring(next.end()).isBlank()) {
          throw invalidText(text);
        }
        return FloatVectors.encode(Arrays.copyOf(components, count + 1));
      }
    }
    throw SqlError.DATA_OUT_OF_RANGE.with(
        "A vector of more than " + VectorType.MAX_DIMENSIONS + " dimensions:", function);
  }

  private static float component(String number, String text) {
    try {
      float component = Float.parseFloat(number);
      if (Float.isFinite(component)) {
        return component;
      }
    } catch (NumberFormatException _) {
      throw invalidText(text);
    }
    throw VectorError.INVALID.with(number + " is outside the range of FLOAT");
  }

  private static SqlException invalidText(String text) {
    return VectorError.INVALID.with(
        text.length() <= MAX_QUOTED_CHARACTERS
            ? "'" + text + "'"
            : "'" + text.substring(0, MAX_QUOTED_CHARACTERS) + "...'");
  }

  /** A function's argument as a vector. Its components may still be NaN or infinite. */
  public static byte[] argument(Object value, String function) {
    if (!(value instanceof byte[] vector)) {
      throw VectorError.NO_VECTOR.with(function);
    }
    if (!isVector(vector)) {
      throw VectorError.INVALID.with(
          "%d bytes are not 1 to %d floats of four bytes each"
              .formatted(vector.length, VectorType.MAX_DIMENSIONS));
    }
    return vector;
  }

  /** Whether a vector can have this length. */
  public static boolean isVector(byte[] bytes) {
    return hasVectorLength(bytes) && bytes.length <= VectorType.LARGEST.length();
  }

  private static boolean hasVectorLength(byte[] bytes) {
    return bytes.length > 0 && bytes.length % Float.BYTES == 0;
  }

  public static float[] finiteComponents(byte[] vector) {
    float[] components = FloatVectors.decode(vector);
    if (!FloatVectors.isFinite(components)) {
      throw notFinite();
    }
    return components;
  }

  public static SqlException notFinite() {
    return VectorError.INVALID.with("a component is NaN or infinite");
  }

  public static void requireSameLength(int firstBytes, int secondBytes, String function) {
    if (firstBytes != secondBytes) {
      throw VectorError.DIFFERENT_DIMENSIONS.with(
          function, firstBytes / Float.BYTES, secondBytes / Float.BYTES);
    }
  }

  /**
   * The bytes for a column, which may be too many. MariaDB's dumps have binary values in character
   * strings, so those are refused only if they look like a list, or like text of another length.
   */
  public static byte[] forColumn(Object value, ColumnType type) {
    if (!Values.isString(value)) {
      throw VectorError.WRONG_TYPE.with("numeric", Long.BYTES, "");
    }
    byte[] vector = Values.toBytes(value);
    if (isList(vector)
        || (value instanceof String text
            && vector.length != type.length()
            && PRINTABLE.matchesAllOf(text))) {
      throw VectorError.WRONG_TYPE.with(
          "string", vector.length, " Convert text with STRING_TO_VECTOR().");
    }
    if (!hasVectorLength(vector)) {
      throw VectorError.WRONG_TYPE.with("string", vector.length, " A component takes four bytes.");
    }
    if (!FloatVectors.isFinite(FloatVectors.decode(vector))) {
      throw VectorError.WRONG_TYPE.with("NAN or INF", vector.length, "");
    }
    return vector;
  }

  /** Such bytes are most likely text from a file or a driver. As floats, they exceed 10^17. */
  private static boolean isList(byte[] bytes) {
    if (bytes.length < 3 || bytes[0] != '[' || bytes[bytes.length - 1] != ']') {
      return false;
    }
    for (int i = 1; i < bytes.length - 1; i++) {
      if ("0123456789+-.eE, \t\r\n".indexOf(bytes[i]) < 0) {
        return false;
      }
    }
    return true;
  }
}
