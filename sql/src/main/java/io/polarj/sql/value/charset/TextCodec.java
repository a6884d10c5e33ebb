package io.polarj.sql.value.charset;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/**
 * Converts between strings and the bytes of a character set. Thread-safe.
 *
 * <p>Decoding is lossless, because a statement may carry binary data in a string literal. A byte
 * that belongs to no character becomes a <em>raw byte</em>, the lone surrogate U+DC00 plus its
 * value, and encoding restores it. Text columns refuse raw bytes.
 *
 * <p>A well-formed code without a Unicode character of its own, such as a vendor's extension of
 * sjis, becomes a <em>placeholder</em>. That is a private-use character, which stands for the code
 * only in text of this character set. Rows store it, so the mapping must not change.
 */
public abstract sealed class TextCodec permits UnicodeCodec, CodePageCodec {
  private static final char RAW_BYTE = '\udc00';
  private static final int BYTES_IN_MESSAGE = 6;
  private static final Map<CharacterSet, TextCodec> CODECS = new ConcurrentHashMap<>();

  final CharacterSet characterSet;

  TextCodec(CharacterSet characterSet) {
    this.characterSet = characterSet;
  }

  /** The codec of {@code binary} reads UTF-8, as MySQL does for the names in a statement. */
  public static TextCodec of(CharacterSet characterSet) {
    if (characterSet == CharacterSet.UTF8MB4 || characterSet == CharacterSet.BINARY) {
      return UnicodeCodec.UTF8;
    }
    TextCodec codec = CODECS.get(characterSet);
    return codec != null
        ? codec
        : CODECS.computeIfAbsent(
            characterSet, set -> set.isUnicode() ? new UnicodeCodec(set) : new CodePageCodec(set));
  }

  public static TextCodec of(Collation collation) {
    return of(collation.characterSet());
  }

  /** Whether the character set has this character. */
  public abstract boolean contains(int codePoint);

  /** Whether the code point stands for a code of this character set that Unicode lacks. */
  boolean isPlaceholder(int codePoint) {
    return false;
  }

  /** Whether text of this character set has a placeholder. */
  public final boolean hasPlaceholder(String text) {
    return !characterSet.isUnicode() && indexOf(text, this::isPlaceholder) >= 0;
  }

  /** Replaces each placeholder with an equivalent character, or else with a question mark. */
  public String toUnicode(String text) {
    return text;
  }

  /** Converts text of another character set. A missing character becomes a question mark. */
  public final String convert(String text, TextCodec from) {
    return from == this ? replaceInvalid(text) : replace(from.toUnicode(text), c -> !contains(c));
  }

  /** The index of the first character that {@link #convert} would lose, or -1. */
  public final int firstLost(String text, TextCodec from) {
    if (from == this) {
      return firstInvalid(text);
    }
    return indexOf(
        text,
        c ->
            from.isPlaceholder(c)
                ? convert(Character.toString(c), from).equals("?")
                : !contains(c));
  }

  /** Encodes text; characters outside the character set become question marks. */
  public abstract byte[] encode(String text);

  abstract String decodeNonAscii(byte[] bytes, boolean backslashEscapes);

  public final String decode(byte[] bytes) {
    return decodeStatement(bytes, false);
  }

  /** With {@code backslashEscapes}, a backslash escapes one byte, as it does in MySQL's lexer. */
  public final String decodeStatement(byte[] bytes, boolean backslashEscapes) {
    return characterSet.minBytes() == 1 && isAscii(bytes)
        ? new String(bytes, StandardCharsets.ISO_8859_1)
        : decodeNonAscii(bytes, backslashEscapes);
  }

  /** Reads a binary string as text. Leading zeros complete a first character that is too short. */
  public final String reinterpret(byte[] bytes) {
    int missing = Math.floorMod(-bytes.length, characterSet.minBytes());
    return decode(
        missing == 0
            ? bytes
            : ByteBuffer.allocate(missing + bytes.length).put(missing, bytes).array());
  }

  /** Converts the UTF-8 of a stored value to this character set. */
  public final byte[] fromUtf8(byte[] utf8) {
    boolean same =
        characterSet == CharacterSet.UTF8MB4 || (characterSet.minBytes() == 1 && isAscii(utf8));
    return same ? utf8 : encode(new String(utf8, StandardCharsets.UTF_8));
  }

  /** The index of the first raw byte or character outside the character set, or -1. */
  public final int firstInvalid(String text) {
    return indexOf(text, this::isInvalid);
  }

  private boolean isInvalid(int codePoint) {
    return !contains(codePoint) && !isPlaceholder(codePoint);
  }

  /** Tests only the characters outside ASCII. */
  private static int indexOf(String text, IntPredicate test) {
    for (int i = asciiPrefixLength(text); i < text.length(); i++) {
      if (text.charAt(i) >= 0x80) {
        int codePoint = text.codePointAt(i);
        if (test.test(codePoint)) {
          return i;
        }
        i += Character.charCount(codePoint) - 1;
      }
    }
    return -1;
  }

  /** A loop with a constant step, which the compiler unrolls. */
  private static int asciiPrefixLength(String text) {
    int length = text.length();
    for (int i = 0; i < length; i++) {
      if (text.charAt(i) >= 0x80) {
        return i;
      }
    }
    return length;
  }

  /** Replaces raw bytes and characters outside the character set with question marks. */
  public final String replaceInvalid(String text) {
    return replace(text, this::isInvalid);
  }

  private static String replace(String text, IntPredicate invalid) {
    if (indexOf(text, invalid) < 0) {
      return text;
    }
    StringBuilder valid = new StringBuilder(text.length());
    text.codePoints().forEach(c -> valid.appendCodePoint(invalid.test(c) ? '?' : c));
    return valid.toString();
  }

  /** The longest prefix of valid text that takes at most {@code limitBytes}. */
  public final String truncate(String text, long limitBytes) {
    if ((long) text.length() * characterSet.maxBytes() <= limitBytes) {
      return text;
    }
    byte[] bytes = encode(text);
    return bytes.length <= limitBytes ? text : validPrefix(Arrays.copyOf(bytes, (int) limitBytes));
  }

  /** Decodes up to the first invalid or incomplete character. */
  public final String validPrefix(byte[] bytes) {
    String text = decode(bytes);
    int invalid = firstInvalid(text);
    return invalid < 0 ? text : text.substring(0, invalid);
  }

  /** The first bytes of the text as MySQL quotes them in errors, for example {@code \xFEab}. */
  public final String describe(String text) {
    byte[] bytes = encode(text.substring(0, Math.min(text.length(), 2 * BYTES_IN_MESSAGE)));
    StringBuilder quoted = new StringBuilder();
    for (int i = 0; i < Math.min(bytes.length, BYTES_IN_MESSAGE); i++) {
      quoted.append(bytes[i] >= ' ' ? Character.toString(bytes[i]) : "\\x%02X".formatted(bytes[i]));
    }
    return quoted + (bytes.length > BYTES_IN_MESSAGE ? "..." : "");
  }

  /** The first invalid bytes of the text in hexadecimal, as error 1300 quotes them. */
  public final String invalidBytes(String text) {
    byte[] rest = encode(text.substring(firstInvalid(text)));
    return HexFormat.of()
        .withUpperCase()
        .formatHex(rest, 0, Math.min(rest.length, BYTES_IN_MESSAGE / 2));
  }

  public static boolean isRawByte(int codePoint) {
    return (codePoint & ~0xff) == RAW_BYTE;
  }

  static char rawByte(byte value) {
    return (char) (RAW_BYTE | (value & 0xff));
  }

  private static boolean isAscii(byte[] bytes) {
    for (byte value : bytes) {
      if (value < 0) {
        return false;
      }
    }
    return true;
  }
}
