package io.polarj.sql.plan.partition;

import io.polarj.engine.codec.CollationTable;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.value.charset.TextCodec;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/**
 * The hash of KEY partitioning. It equals MySQL's, which hashes each value in the form that it has
 * in MySQL's rows. Stored rows depend on it, so it must not change. One use.
 */
final class KeyHash {
  private static final int[] LATIN1_WEIGHTS = latin1Weights();
  private static final long FNV_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private final boolean legacy;
  private long hash = 1;
  private long step = 4;

  /** {@code legacy} is ALGORITHM = 1, which hashes numbers as bytes and members as text. */
  KeyHash(boolean legacy) {
    this.legacy = legacy;
  }

  private static int[] latin1Weights() {
    Collation latin1 = Collation.LATIN1_SWEDISH_CI;
    return IntStream.range(0, 256)
        .mapToObj(code -> TextCodec.of(latin1).decode(new byte[] {(byte) code}))
        .mapToInt(character -> CollationTable.of(latin1).weightString(character)[0] & 0xff)
        .toArray();
  }

  long value() {
    return hash & 0xffffffffL;
  }

  void add(ColumnType type, Object value) {
    if (value == null) {
      hash ^= (hash << 1) | 1;
      return;
    }
    switch (type.kind()) {
      case CHAR, VARCHAR -> addText(type, (String) value);
      case BINARY, VARBINARY -> addBytes((byte[]) value);
      case ENUM, SET -> addPacked(type, value, legacy);
      case BIT, TIME, DATETIME, TIMESTAMP -> addPacked(type, value, false);
      default -> addPacked(type, value, !legacy);
    }
  }

  /** MySQL hashes the bytes of a number or a DATE as if they were latin1 text. */
  private void addPacked(ColumnType type, Object value, boolean asLatin1) {
    byte[] bytes = PackedValues.of(type, value);
    if (!asLatin1) {
      addBytes(bytes);
      return;
    }
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == ' ') {
      length--;
    }
    for (int i = 0; i < length; i++) {
      addByte(LATIN1_WEIGHTS[bytes[i] & 0xff]);
    }
  }

  private void addByte(int value) {
    hash ^= ((hash & 63) + step) * (value & 0xff) + (hash << 8);
    step += 3;
  }

  private void addBytes(byte[] bytes) {
    for (byte value : bytes) {
      addByte(value);
    }
  }

  private void addText(ColumnType type, String value) {
    Collation collation = type.collation().current();
    if (!collation.padSpace() && !collation.isBin()) {
      addUnicode9(collation, type.kind() == TypeKind.CHAR ? padded(type, value) : value);
      return;
    }
    int length = value.length();
    while (length > 0 && value.charAt(length - 1) == ' ') {
      length--;
    }
    String text = value.substring(0, length);
    CharacterSet characterSet = collation.characterSet();
    if (collation == Collation.UTF32_BIN) {
      text.codePoints()
          .forEach(character -> addWeight(Collation.UTF32_GENERAL_CI, character, 4, true));
    } else if (collation.isBin()) {
      addBytes(TextCodec.of(collation).encode(text));
    } else if (characterSet == CharacterSet.GB18030) {
      text.codePoints().forEach(character -> addWeight(collation, character, 4, false));
    } else if (characterSet.isUnicode() && hasOneWeightPerCharacter(collation)) {
      boolean wide = characterSet == CharacterSet.UTF32;
      text.codePoints().forEach(character -> addWeight(collation, character, wide ? 4 : 2, wide));
    } else if (characterSet.isUnicode() || characterSet.maxBytes() == 1) {
      addBytes(CollationTable.of(collation).weightString(text));
    } else {
      addMultiByte(collation, text);
    }
  }

  private static boolean hasOneWeightPerCharacter(Collation unicode) {
    return unicode.sqlName().contains("_general_") || unicode == Collation.UTF8MB3_TOLOWER_CI;
  }

  /** MySQL hashes all bytes of a CHAR, and these collations do not ignore its padding. */
  private static String padded(ColumnType type, String value) {
    int bytes = type.length() * type.collation().characterSet().maxBytes();
    return value + " ".repeat(Math.max(0, bytes - value.getBytes(StandardCharsets.UTF_8).length));
  }

  private void addUnicode9(Collation collation, String text) {
    ByteBuffer weights = ByteBuffer.wrap(CollationTable.of(collation).weightString(text));
    hash ^= FNV_BASIS;
    while (weights.hasRemaining()) {
      hash = (hash ^ weights.getChar()) * FNV_PRIME;
    }
  }

  private void addWeight(Collation collation, int character, int width, boolean bigEndian) {
    int weight =
        new BigInteger(1, CollationTable.of(collation).weightString(Character.toString(character)))
            .intValue();
    for (int i = 0; i < width; i++) {
      addByte(weight >> (8 * (bigEndian ? width - 1 - i : i)));
    }
  }

  /** Each byte in the range of ASCII has that character's weight, even inside another character. */
  private void addMultiByte(Collation collation, String text) {
    CollationTable table = CollationTable.of(collation);
    for (byte value : TextCodec.of(collation).encode(text)) {
      addByte(value < 0 ? value : table.weightString(Character.toString(value))[0]);
    }
  }
}
