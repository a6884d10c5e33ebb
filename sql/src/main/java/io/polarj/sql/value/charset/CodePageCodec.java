package io.polarj.sql.value.charset;

import io.polarj.engine.codec.CollationTable;
import io.polarj.engine.schema.CharacterSet;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * A character set outside the UTF family, such as latin1 or gbk.
 *
 * <p>The JDK's charsets differ from MySQL's in a few characters each, and some change between JDK
 * releases. The recorded weights of the set's {@code _bin} collation are MySQL's own codes, so they
 * take precedence. The JDK's charset decides which character a code stands for when several share
 * it, and converts the supplementary planes of gb18030.
 */
final class CodePageCodec extends TextCodec {
  private static final int BMP_SIZE = 0x10000;
  private static final int ASCII = 0x80;

  /** Added to a code of one or two bytes, it gives the code's placeholder. */
  private static final int SHORT_CODES = 0x100000;

  /** The same for the last two bytes of a code of three bytes, whose first is always 0x8F. */
  private static final int LONG_CODES = 0xf0000;

  private final Charset charset;

  /** The big-endian code of each non-ASCII character of the BMP; 0 if there is none. */
  private final int[] codes = new int[BMP_SIZE];

  private final Map<Integer, Character> characters = new HashMap<>();

  CodePageCodec(CharacterSet characterSet) {
    super(characterSet);
    charset = Charset.forName(characterSet.javaName());
    CollationTable recorded = CollationTable.of(characterSet.binaryCollation());
    for (int c = ASCII; c < BMP_SIZE; c++) {
      if (recorded.contains(c)) {
        String character = Character.toString(c);
        byte[] bytes = recorded.weightString(character);
        codes[c] = code(bytes, 0, bytes.length);
        if (!characters.containsKey(codes[c]) || new String(bytes, charset).equals(character)) {
          characters.put(codes[c], (char) c);
        }
      }
    }
  }

  private static int code(byte[] bytes, int from, int length) {
    int code = 0;
    for (int i = from; i < from + length; i++) {
      code = (code << 8) | (bytes[i] & 0xff);
    }
    return code;
  }

  @Override
  public boolean contains(int codePoint) {
    return codePoint < BMP_SIZE
        ? codePoint < ASCII || codes[codePoint] != 0
        : characterSet == CharacterSet.GB18030;
  }

  @Override
  boolean isPlaceholder(int codePoint) {
    if (codePoint < LONG_CODES || characterSet == CharacterSet.GB18030) {
      return false;
    }
    byte[] bytes = bytesOfPlaceholder(codePoint);
    boolean wellFormed =
        bytes.length == 1
            ? characterSet.maxBytes() == 1 && characterSet != CharacterSet.ASCII
            : sequenceLength(bytes, 0) == bytes.length;
    return wellFormed && bytes[0] < 0 && !characters.containsKey(code(bytes, 0, bytes.length));
  }

  private static byte[] bytesOfPlaceholder(int codePoint) {
    byte high = (byte) (codePoint >> 8);
    byte low = (byte) codePoint;
    if (codePoint < SHORT_CODES) {
      return new byte[] {(byte) 0x8f, high, low};
    }
    return high == 0 ? new byte[] {low} : new byte[] {high, low};
  }

  /** A code can repeat the character of another code, as many in cp932 do. */
  @Override
  public String toUnicode(String text) {
    if (!hasPlaceholder(text)) {
      return text;
    }
    StringBuilder converted = new StringBuilder(text.length());
    text.codePoints().forEach(c -> converted.appendCodePoint(isPlaceholder(c) ? equivalent(c) : c));
    return converted.toString();
  }

  private int equivalent(int placeholder) {
    String decoded = new String(bytesOfPlaceholder(placeholder), charset);
    return decoded.length() == 1 && contains(decoded.charAt(0)) ? decoded.charAt(0) : '?';
  }

  @Override
  public byte[] encode(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    if (utf8.length == text.length() && firstInvalid(text) < 0) {
      return utf8; // ASCII
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream(text.length());
    text.codePoints().forEach(codePoint -> encode(codePoint, out));
    return out.toByteArray();
  }

  private void encode(int codePoint, ByteArrayOutputStream out) {
    if (codePoint < ASCII || isRawByte(codePoint)) {
      out.write(codePoint);
    } else if (isPlaceholder(codePoint)) {
      out.writeBytes(bytesOfPlaceholder(codePoint));
    } else if (!contains(codePoint)) {
      out.write('?');
    } else if (codePoint >= BMP_SIZE) {
      out.writeBytes(Character.toString(codePoint).getBytes(charset));
    } else {
      int code = codes[codePoint];
      for (int i = 3 - Integer.numberOfLeadingZeros(code) / 8; i >= 0; i--) {
        out.write(code >>> (8 * i));
      }
    }
  }

  @Override
  String decodeNonAscii(byte[] bytes, boolean backslashEscapes) {
    StringBuilder text = new StringBuilder(bytes.length);
    boolean escaped = false;
    for (int at = 0; at < bytes.length; ) {
      int length = escaped || bytes[at] >= 0 ? 1 : sequenceLength(bytes, at);
      append(text, bytes, at, length);
      escaped = backslashEscapes && !escaped && bytes[at] == '\\';
      at += length;
    }
    return text.toString();
  }

  private void append(StringBuilder text, byte[] bytes, int at, int length) {
    if (bytes[at] >= 0) {
      text.append((char) bytes[at]);
      return;
    }
    Character character = characters.get(code(bytes, at, length));
    if (character != null) {
      text.append((char) character);
      return;
    }
    int codePoint =
        length == 4
            ? new String(bytes, at, length, charset).codePointAt(0)
            : (length == 3 ? LONG_CODES : SHORT_CODES) + (code(bytes, at, length) & 0xffff);
    if (length == 4 ? codePoint >= BMP_SIZE : isPlaceholder(codePoint)) {
      text.appendCodePoint(codePoint);
      return;
    }
    for (int i = at; i < at + length; i++) {
      text.append(rawByte(bytes[i]));
    }
  }

  /**
   * The length of a well-formed sequence, assigned or not, else 1. Drivers escape strings by these
   * ranges: they leave a second byte 0x5C alone, so it must never be read as a backslash.
   */
  private int sequenceLength(byte[] bytes, int at) {
    int to = bytes.length;
    int lead = bytes[at] & 0xff;
    int second = at + 1 < to ? bytes[at + 1] & 0xff : 0;
    int third = at + 2 < to ? bytes[at + 2] & 0xff : 0;
    if (characterSet == CharacterSet.GB18030 && in(lead, 0x81, 0xfe) && in(second, '0', '9')) {
      return in(third, 0x81, 0xfe) && at + 3 < to && in(bytes[at + 3], '0', '9') ? 4 : 1;
    }
    if (characterSet.maxBytes() == 3 && lead == 0x8f) {
      return in(second, 0xa1, 0xfe) && in(third, 0xa1, 0xfe) ? 3 : 1;
    }
    boolean low = in(second, 0x40, 0x7e);
    boolean pair =
        switch (characterSet) {
          case GBK, GB18030 -> in(lead, 0x81, 0xfe) && (low || in(second, 0x80, 0xfe));
          case BIG5 -> in(lead, 0xa1, 0xf9) && (low || in(second, 0xa1, 0xfe));
          case SJIS, CP932 ->
              (in(lead, 0x81, 0x9f) || in(lead, 0xe0, 0xfc)) && (low || in(second, 0x80, 0xfc));
          case GB2312 -> in(lead, 0xa1, 0xf7) && in(second, 0xa1, 0xfe);
          case UJIS, EUCJPMS -> (lead == 0x8e || in(lead, 0xa1, 0xfe)) && in(second, 0xa1, 0xfe);
          case EUCKR ->
              in(lead, 0x81, 0xfe)
                  && (in(second, 'A', 'Z') || in(second, 'a', 'z') || in(second, 0x81, 0xfe));
          default -> false;
        };
    return pair ? 2 : 1;
  }

  private static boolean in(int value, int first, int last) {
    return value >= first && value <= last;
  }
}
