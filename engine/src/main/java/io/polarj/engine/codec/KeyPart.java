package io.polarj.engine.codec;

import io.polarj.engine.api.PartialValue;
import io.polarj.engine.codec.ColumnForm.Shape;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.PartialDates;
import io.polarj.engine.schema.TypeKind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;

/**
 * Encodes one column of a key. The encoding is prefix-free, so parts can be concatenated. Nullable
 * columns begin with 0 for NULL and 1 for a value. Immutable.
 *
 * <p>Numbers are big-endian with the sign flipped. Bytes and characters are escaped (0 becomes 1 1,
 * 1 becomes 1 2) and end with 0, except for self-terminating sort keys. A descending part has all
 * bits inverted.
 *
 * <p>Extended keys differ in two ways. Dates are numbered by {@link PartialDates#ordinal}. Of bytes
 * and characters that take more than {@code cut} bytes, the rest is replaced by its digest. Such
 * shortened parts are still equal exactly when their values are, but those with the same first
 * bytes are not in the order of their values; see {@link ExactScan}.
 */
final class KeyPart {
  static final int DIGEST_BYTES = 32;

  /** The cut of a part that is never shortened. */
  static final int NO_CUT = Integer.MAX_VALUE / 2;

  private static final long MICROS_PER_DAY = 86_400_000_000L;
  private static final int END = 0;
  private static final int ESCAPE = 1;

  private final int column;
  private final int prefixLength;
  private final boolean nullable;
  private final boolean descending;
  private final ColumnForm form;
  private final boolean extended;
  private final int cut;

  KeyPart(ColumnDef definition, IndexColumn part) {
    this(definition, part, false, NO_CUT);
  }

  KeyPart(ColumnDef definition, IndexColumn part, boolean extended, int cut) {
    this.extended = extended;
    this.column = part.column();
    this.descending = part.descending();
    this.nullable = definition.nullable();
    this.form = new ColumnForm(definition.type());
    int length = definition.type().length();
    boolean whole = part.prefixLength() == length && length > 0;
    this.prefixLength = whole ? 0 : part.prefixLength();
    this.cut = maxBytes() > cut ? cut : NO_CUT;
  }

  /** An upper limit for the encoding of a value with a variable length, and otherwise 0. */
  private long maxBytes() {
    TypeKind kind = form.type().kind();
    if (kind == TypeKind.BINARY || kind == TypeKind.VARBINARY) {
      return 2L * form.type().length() + 2;
    }
    return form.width() > 0 ? 0 : Long.MAX_VALUE;
  }

  int cut() {
    return cut;
  }

  /** Whether a part of this length in a key ends with a digest. */
  boolean isShortened(int length) {
    return length > cut;
  }

  int column() {
    return column;
  }

  boolean nullable() {
    return nullable;
  }

  /** Whether the column's exact value can be decoded from the key. */
  boolean decodable() {
    return switch (form.shape()) {
      case NUMBER -> !floating();
      case DECIMAL -> true;
      case BYTES -> prefixLength == 0 && cut == NO_CUT;
      case CHARACTERS -> prefixLength == 0 && collation() == Collation.BINARY && cut == NO_CUT;
    };
  }

  /** Whether the key may hold only a prefix of the value, so that different values can be equal. */
  boolean truncates(Object value) {
    if (prefixLength == 0 || value == null) {
      return false;
    }
    return value instanceof byte[] bytes
        ? bytes.length >= prefixLength
        : value instanceof String s && s.codePointCount(0, s.length()) >= prefixLength;
  }

  boolean descending() {
    return descending;
  }

  void write(ByteSink sink, Object value) {
    int start = sink.length();
    writeAscending(sink, value);
    if (isShortened(sink.length() - start)) {
      sink.digestFrom(start + cut);
    }
    if (descending) {
      sink.invertFrom(start);
    }
  }

  /** Whether the value is a partial date, which only extended keys can hold. */
  boolean lacks(Object value) {
    return !extended
        && switch (value) {
          case LocalDate date -> PartialDates.isPartial(date);
          case LocalDateTime time -> PartialDates.isPartial(time.toLocalDate());
          case null, default -> false;
        };
  }

  /** The first value of the column above one that it {@link #lacks}. */
  Object next(Object lacking) {
    return lacking instanceof LocalDateTime time
        ? PartialDates.nextInCalendar(time.toLocalDate()).atStartOfDay()
        : PartialDates.nextInCalendar((LocalDate) lacking);
  }

  /** Writes a value of a range's bound, which can be a {@link PartialValue}. */
  void writeBound(ByteSink sink, Object value) {
    if (!(value instanceof PartialValue.StartingWith(String text))) {
      write(sink, value instanceof PartialValue.Truncated truncated ? truncated.value() : value);
      return;
    }
    int start = sink.length();
    if (nullable) {
      sink.put(1);
    }
    sink.putAll(CollationOrder.prefixKey(collation(), text));
    if (descending) {
      sink.invertFrom(start);
    }
  }

  /** The key with this part in its ascending form. The later parts are not valid in the result. */
  private byte[] ascending(byte[] key, int offset) {
    if (!descending) {
      return key;
    }
    ByteSink copy = new ByteSink(key.length);
    copy.putAll(key);
    copy.invertFrom(offset);
    return copy.toArray();
  }

  private void writeAscending(ByteSink sink, Object value) {
    if (value == null) {
      if (!nullable) {
        throw new IllegalArgumentException("column " + column + " cannot be NULL");
      }
      sink.put(0);
      return;
    }
    if (nullable) {
      sink.put(1);
    }
    switch (form.shape()) {
      case NUMBER -> writeNumber(sink, toNumber(value));
      case DECIMAL -> {
        byte[] bytes = new byte[form.width()];
        form.writeDecimal((BigDecimal) value, bytes, 0);
        sink.putAll(bytes);
      }
      case BYTES -> {
        byte[] bytes = (byte[]) value;
        writeEscaped(sink, bytes, prefixLength == 0 ? bytes.length : prefixLength);
      }
      case CHARACTERS -> writeCharacters(sink, shortened((String) value));
    }
  }

  private long toNumber(Object value) {
    if (extended && form.type().kind() == TypeKind.DATE) {
      return PartialDates.ordinal((LocalDate) value);
    }
    if (extended && form.type().kind() == TypeKind.DATETIME) {
      LocalDateTime time = (LocalDateTime) value;
      return PartialDates.ordinal(time.toLocalDate()) * MICROS_PER_DAY
          + time.toLocalTime().toNanoOfDay() / 1000;
    }
    return form.toNumber(value);
  }

  private Object fromNumber(long number) {
    if (extended && form.type().kind() == TypeKind.DATE) {
      return PartialDates.ofOrdinal(number);
    }
    if (extended && form.type().kind() == TypeKind.DATETIME) {
      return PartialDates.ofOrdinal(number / MICROS_PER_DAY)
          .atTime(LocalTime.ofNanoOfDay(number % MICROS_PER_DAY * 1000));
    }
    return form.fromNumber(number);
  }

  private boolean floating() {
    return switch (form.type().kind()) {
      case FLOAT, DOUBLE -> true;
      default -> false;
    };
  }

  private Collation collation() {
    return form.type().collation();
  }

  private String shortened(String value) {
    if (!truncates(value)) {
      return value;
    }
    return value.substring(0, value.offsetByCodePoints(0, prefixLength));
  }

  private void writeNumber(ByteSink sink, long number) {
    int width = form.width();
    long bits = number;
    if (floating()) {
      bits = orderedFloat(number);
    } else if (form.signed()) {
      bits ^= 1L << (width * 8 - 1);
    }
    sink.putBigEndian(bits, width);
  }

  /** Negative numbers with all bits flipped, others with the sign flipped; −0.0 as 0.0. */
  private long orderedFloat(long bits) {
    long sign = 1L << (form.width() * 8 - 1);
    if ((bits & ~sign & (sign | (sign - 1))) == 0) {
      return sign;
    }
    return (bits & sign) != 0 ? ~bits : bits | sign;
  }

  private void writeCharacters(ByteSink sink, String value) {
    Collation collation = collation();
    if (collation == Collation.BINARY) {
      byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
      writeEscaped(sink, bytes, bytes.length);
      return;
    }
    CollationOrder.writeSortKey(sink, collation, value);
    if (!CollationOrder.selfTerminating(collation)) {
      sink.put(END);
    }
  }

  private static void writeEscaped(ByteSink sink, byte[] bytes, int limit) {
    int count = Math.min(limit, bytes.length);
    for (int i = 0; i < count; i++) {
      byte b = bytes[i];
      if (b == 0 || b == 1) {
        sink.put(ESCAPE);
        sink.put(b + 1);
      } else {
        sink.put(b);
      }
    }
    sink.put(END);
  }

  /** The offset after this part, which begins at {@code offset} in the key. */
  int skip(byte[] stored, int offset) {
    byte[] key = ascending(stored, offset);
    int at = offset;
    if (nullable) {
      require(key, at, 1);
      if (key[at++] == 0) {
        return at;
      }
    }
    if (form.width() > 0) {
      require(key, at, form.width());
      return at + form.width();
    }
    boolean padded =
        form.shape() == Shape.CHARACTERS && CollationOrder.selfTerminating(collation());
    for (boolean afterSpace = false; at < offset + cut; at++) {
      require(key, at, 1);
      if (padded ? afterSpace && key[at] == 2 : key[at] == END) {
        return at + 1;
      }
      afterSpace = !afterSpace && key[at] == ' ';
    }
    require(key, at, DIGEST_BYTES);
    return at + DIGEST_BYTES;
  }

  boolean isNull(byte[] key, int offset) {
    return nullable && key[offset] == (descending ? ~0 : 0);
  }

  /** The value of a decodable part that begins at {@code offset}. */
  Object read(byte[] stored, int offset) {
    if (isNull(stored, offset)) {
      return null;
    }
    byte[] key = ascending(stored, offset);
    int at = nullable ? offset + 1 : offset;
    return switch (form.shape()) {
      case NUMBER -> fromNumber(readNumber(key, at));
      case DECIMAL -> {
        require(key, at, form.width());
        yield form.readDecimal(key, at);
      }
      case BYTES -> readEscaped(key, at);
      case CHARACTERS -> new String(readEscaped(key, at), StandardCharsets.UTF_8);
    };
  }

  long readLong(byte[] key, int offset) {
    return readNumber(ascending(key, offset), nullable ? offset + 1 : offset);
  }

  byte[] readBytes(byte[] key, int offset) {
    Object value = read(key, offset);
    return value instanceof String s ? s.getBytes(StandardCharsets.UTF_8) : (byte[]) value;
  }

  private long readNumber(byte[] key, int offset) {
    int width = form.width();
    require(key, offset, width);
    long bits = 0;
    for (int i = 0; i < width; i++) {
      bits = bits << 8 | (key[offset + i] & 0xff);
    }
    if (form.signed()) {
      int unused = 64 - width * 8;
      bits = (bits ^ 1L << (width * 8 - 1)) << unused >> unused;
    }
    return bits;
  }

  private byte[] readEscaped(byte[] key, int offset) {
    ByteSink sink = new ByteSink(32);
    for (int at = offset; ; at++) {
      require(key, at, 1);
      if (key[at] == END) {
        return sink.toArray();
      }
      if (key[at] == ESCAPE) {
        require(key, at, 2);
        at++;
        sink.put(key[at] - 1);
      } else {
        sink.put(key[at]);
      }
    }
  }

  private static void require(byte[] key, int offset, int count) {
    if (offset + count > key.length) {
      throw new EngineException.Corruption("index key of " + key.length + " bytes is truncated");
    }
  }
}
