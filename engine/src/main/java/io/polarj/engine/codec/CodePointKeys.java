package io.polarj.engine.codec;

/** Sort keys that order by code point and ignore trailing spaces, as utf8mb4_bin does. */
final class CodePointKeys {
  /** Follows a space whose run ends at a character that sorts below a space. */
  static final int PAD_BELOW = 1;

  /** Follows the space that stands for the padding at the end of a string. */
  static final int PAD_END = 2;

  /** Follows a space whose run ends at a character that sorts above a space. */
  static final int PAD_ABOVE = 3;

  private static final int PAD = ' ';

  private CodePointKeys() {}

  /** Writes UTF-8 with a marker after each space, so that the end sorts as padding would. */
  static void writePadded(ByteSink sink, String value) {
    int end = value.length();
    while (end > 0 && value.charAt(end - 1) == PAD) {
      end--;
    }
    int i = 0;
    while (i < end) {
      int codePoint = value.codePointAt(i);
      if (codePoint != PAD) {
        writeUtf8(sink, codePoint);
        i += Character.charCount(codePoint);
        continue;
      }
      int after = i;
      while (value.charAt(after) == PAD) {
        after++;
      }
      int marker = value.charAt(after) < PAD ? PAD_BELOW : PAD_ABOVE;
      for (; i < after; i++) {
        sink.put(PAD);
        sink.put(marker);
      }
    }
    sink.put(PAD);
    sink.put(PAD_END);
  }

  /** As in UTF-8; a lone surrogate becomes the replacement character. */
  static void writeUtf8(ByteSink sink, int codePoint) {
    int c = codePoint >= 0xd800 && codePoint <= 0xdfff ? 0xfffd : codePoint;
    if (c < 0x80) {
      sink.put(c);
    } else if (c < 0x800) {
      sink.put(0xc0 | c >> 6);
      sink.put(0x80 | (c & 0x3f));
    } else if (c < 0x10000) {
      sink.put(0xe0 | c >> 12);
      sink.put(0x80 | (c >> 6 & 0x3f));
      sink.put(0x80 | (c & 0x3f));
    } else {
      sink.put(0xf0 | c >> 18);
      sink.put(0x80 | (c >> 12 & 0x3f));
      sink.put(0x80 | (c >> 6 & 0x3f));
      sink.put(0x80 | (c & 0x3f));
    }
  }
}
