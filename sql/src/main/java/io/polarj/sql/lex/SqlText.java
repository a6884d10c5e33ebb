package io.polarj.sql.lex;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Bytes of statements as strings. They are UTF-8, but binary literals may put any byte into a
 * statement: such bytes become the lone surrogates U+DC80 to U+DCFF and turn back into bytes here.
 */
public final class SqlText {
  private static final char ESCAPE = '\udc00';

  private SqlText() {}

  /** A statement's text; every byte survives. */
  public static String decode(byte[] bytes, int from, int to) {
    int i = from;
    while (i < to && bytes[i] >= 0) {
      i++;
    }
    if (i == to) {
      return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes, from, to - from);
    CharBuffer text = CharBuffer.allocate(to - from);
    while (decoder.decode(in, text, true).isError()) {
      text.put((char) (ESCAPE | (in.get() & 0xff)));
    }
    return text.flip().toString();
  }

  /** UTF-8, with the bytes of {@link #decode} as they were. */
  public static byte[] encode(String text) {
    ByteArrayOutputStream bytes = null;
    int copied = 0;
    for (int i = 0; i < text.length(); i++) {
      if (isEscaped(text, i)) {
        if (bytes == null) {
          bytes = new ByteArrayOutputStream(text.length() + text.length() / 8);
        }
        if (copied < i) {
          bytes.writeBytes(text.substring(copied, i).getBytes(StandardCharsets.UTF_8));
        }
        bytes.write(text.charAt(i));
        copied = i + 1;
      }
    }
    byte[] rest = text.substring(copied).getBytes(StandardCharsets.UTF_8);
    if (bytes == null) {
      return rest;
    }
    bytes.writeBytes(rest);
    return bytes.toByteArray();
  }

  private static boolean isEscaped(String text, int at) {
    char c = text.charAt(at);
    return c >= '\udc80'
        && c <= '\udcff'
        && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)));
  }
}
