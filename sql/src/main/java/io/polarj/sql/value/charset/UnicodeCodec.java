package io.polarj.sql.value.charset;

import io.polarj.engine.schema.CharacterSet;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/** UTF-8, UTF-16 and UTF-32, and their subsets utf8mb3 and ucs2. */
final class UnicodeCodec extends TextCodec {
  static final UnicodeCodec UTF8 = new UnicodeCodec(CharacterSet.UTF8MB4);

  private final Charset charset;
  private final boolean bmpOnly;

  UnicodeCodec(CharacterSet characterSet) {
    super(characterSet);
    charset = Charset.forName(characterSet.javaName());
    bmpOnly = characterSet.maxBytes() < 4;
  }

  @Override
  public boolean contains(int codePoint) {
    return Character.isBmpCodePoint(codePoint)
        ? !Character.isSurrogate((char) codePoint)
        : !bmpOnly;
  }

  @Override
  public byte[] encode(String text) {
    byte[] plain = text.getBytes(charset);
    // The first test recognizes ASCII with vectorized code, much faster than the second.
    if ((plain.length == text.length()
            && text.equals(new String(plain, StandardCharsets.ISO_8859_1)))
        || firstInvalid(text) < 0) {
      return plain;
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream(text.length() + text.length() / 8);
    int written = 0;
    for (int i = 0; i < text.length(); ) {
      int codePoint = text.codePointAt(i);
      int next = i + Character.charCount(codePoint);
      if (!contains(codePoint)) {
        if (written < i) {
          out.writeBytes(text.substring(written, i).getBytes(charset));
        }
        if (isRawByte(codePoint)) {
          out.write(codePoint);
        } else {
          out.writeBytes("?".getBytes(charset));
        }
        written = next;
      }
      i = next;
    }
    out.writeBytes(text.substring(written).getBytes(charset));
    return out.toByteArray();
  }

  @Override
  String decodeNonAscii(byte[] bytes, boolean backslashEscapes) {
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    while (decoder.decode(in, out, true).isError()) {
      for (int i = 0; i < characterSet.minBytes() && in.hasRemaining(); i++) {
        out.put(rawByte(in.get()));
      }
    }
    String text = out.flip().toString();
    return bmpOnly && firstInvalid(text) >= 0 ? supplementaryAsRawBytes(text) : text;
  }

  private String supplementaryAsRawBytes(String text) {
    StringBuilder out = new StringBuilder(text.length());
    text.codePoints()
        .forEach(codePoint -> {
          if (Character.isBmpCodePoint(codePoint)) {
            out.append((char) codePoint);
          } else {
            for (byte value : Character.toString(codePoint).getBytes(charset)) {
              out.append(rawByte(value));
            }
          }
        });
    return out.toString();
  }
}
