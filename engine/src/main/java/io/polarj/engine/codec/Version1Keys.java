package io.polarj.engine.codec;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;

/**
 * The sort keys of key version 1, kept for indexes that have not been rebuilt. They approximate
 * MySQL's weights with the JDK's Unicode data. This is an on-disk format and must not change.
 */
final class Version1Keys {
  /** Leads the UTF-8 bytes of a character outside ASCII that is neither a letter nor a digit. */
  private static final int OTHER_SYMBOL = 0x38;

  private static final String SYMBOLS = "\t\n\u000b\f\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$";
  private static final byte[] WEIGHTS = asciiWeights();

  private Version1Keys() {}

  private static byte[] asciiWeights() {
    byte[] weights = new byte[128];
    for (int i = 0; i < SYMBOLS.length(); i++) {
      weights[SYMBOLS.charAt(i)] = (byte) (2 + i);
    }
    for (int i = 0; i < 10; i++) {
      weights['0' + i] = (byte) (0x40 + i);
    }
    for (int i = 0; i < 26; i++) {
      weights['a' + i] = (byte) (0x50 + i);
      weights['A' + i] = (byte) (0x50 + i);
    }
    return weights;
  }

  static String generalFold(String value) {
    boolean ascii = true;
    for (int i = 0; i < value.length() && ascii; i++) {
      ascii = value.charAt(i) < 128;
    }
    StringBuilder folded = new StringBuilder(value.length());
    for (int i = 0; i < value.length(); ) {
      int codePoint = value.codePointAt(i);
      i += Character.charCount(codePoint);
      if (ascii || codePoint < 128) {
        folded.append((char) (codePoint >= 'a' && codePoint <= 'z' ? codePoint - 32 : codePoint));
      } else if (codePoint > 0xffff) {
        folded.append('\ufffd');
      } else {
        folded.appendCodePoint(generalFold(codePoint));
      }
    }
    return folded.toString();
  }

  private static int generalFold(int codePoint) {
    if (codePoint == 'ß') {
      return 'S';
    }
    if (Character.isLetter(codePoint) && codePoint < 0x2000) {
      String parts = Normalizer.normalize(Character.toString(codePoint), Normalizer.Form.NFD);
      int base = parts.codePointAt(0);
      return Character.toUpperCase(base);
    }
    return Character.toUpperCase(codePoint);
  }

  static void writeUca(ByteSink sink, String value) {
    int i = 0;
    for (; i < value.length(); i++) {
      int character = value.charAt(i);
      if (character >= 128) {
        break;
      }
      int weight = WEIGHTS[character];
      if (weight != 0) {
        sink.put(weight);
      }
    }
    if (i < value.length()) {
      String rest = Normalizer.normalize(value.substring(i), Normalizer.Form.NFKD);
      for (int k = 0; k < rest.length(); ) {
        int codePoint = rest.codePointAt(k);
        k += Character.charCount(codePoint);
        writeUca(sink, codePoint);
      }
    }
  }

  /** Stops at the first mark that has a weight, because normalization can reorder marks. */
  static void writeUcaPrefix(ByteSink sink, String text) {
    Normalizer.normalize(text, Normalizer.Form.NFKD)
        .codePoints()
        .takeWhile(codePoint -> !combining(codePoint) || ignorable(codePoint))
        .forEach(codePoint -> writeUca(sink, codePoint));
  }

  static int letterCount(int character) {
    return Normalizer.normalize(Character.toString(character), Normalizer.Form.NFKD)
        .codePoints()
        .filter(codePoint -> !ignorable(codePoint))
        .map(codePoint -> latinBase(codePoint) == null ? 1 : latinBase(codePoint).length())
        .sum();
  }

  private static void writeUca(ByteSink sink, int codePoint) {
    if (codePoint < 128) {
      int weight = WEIGHTS[codePoint];
      if (weight != 0) {
        sink.put(weight);
      }
      return;
    }
    if (ignorable(codePoint)) {
      return;
    }
    String latin = latinBase(codePoint);
    if (latin != null) {
      for (int i = 0; i < latin.length(); i++) {
        sink.put(WEIGHTS[latin.charAt(i)]);
      }
      return;
    }
    int folded = Character.toLowerCase(Character.toUpperCase(codePoint));
    if (folded >= 0x30a1 && folded <= 0x30f6) {
      folded -= 0x60;
    }
    if (folded < 128) {
      sink.put(WEIGHTS[folded]);
      return;
    }
    if (Character.isDigit(folded)) {
      sink.put(WEIGHTS['0' + Character.digit(folded, 10)]);
      return;
    }
    if (!Character.isLetter(folded) && !combining(folded)) {
      sink.put(OTHER_SYMBOL);
    }
    CodePointKeys.writeUtf8(sink, folded);
  }

  private static boolean combining(int codePoint) {
    int type = Character.getType(codePoint);
    return type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || type == Character.ENCLOSING_MARK;
  }

  private static boolean ignorable(int codePoint) {
    int type = Character.getType(codePoint);
    if (type == Character.CONTROL || type == Character.FORMAT) {
      return true;
    }
    if (type != Character.NON_SPACING_MARK && type != Character.ENCLOSING_MARK) {
      return false;
    }
    UnicodeScript script = UnicodeScript.of(codePoint);
    return script == UnicodeScript.INHERITED
        || script == UnicodeScript.HEBREW
        || script == UnicodeScript.ARABIC
        || script == UnicodeScript.CYRILLIC;
  }

  /** Latin letters that sort as ASCII letters but have no Unicode decomposition. */
  private static String latinBase(int codePoint) {
    return switch (codePoint) {
      case 'ß', 'ẞ' -> "ss";
      case 'æ', 'Æ' -> "ae";
      case 'œ', 'Œ' -> "oe";
      case 'ø', 'Ø' -> "o";
      case 'đ', 'Đ' -> "d";
      case 'ł', 'Ł' -> "l";
      case 'ħ', 'Ħ' -> "h";
      default -> null;
    };
  }
}
