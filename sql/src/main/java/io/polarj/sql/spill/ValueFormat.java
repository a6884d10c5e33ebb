package io.polarj.sql.spill;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.api.Row;
import io.polarj.platform.spill.RecordFormat;
import io.polarj.platform.spill.SpillFile;
import io.polarj.platform.spill.SpillReader;
import io.polarj.sql.memory.CompoundValue;
import io.polarj.sql.value.json.JsonOrder;
import io.polarj.sql.value.json.JsonText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes values and rows to a temporary file, and reads back equal ones of the same class. Each
 * value is a tag and its data. One instance serves one file, and keeps the few objects that have no
 * data of their own, such as shapes and the marker for DEFAULT.
 */
final class ValueFormat<T> implements RecordFormat<T> {
  private enum Tag {
    NULL,
    LONG,
    DOUBLE,
    FLOAT,
    SHORT_DECIMAL,
    DECIMAL,
    UTF8,
    UTF16,
    BYTES,
    DATE,
    DATETIME,
    DURATION,
    INSTANT,
    JSON,
    JSON_KEY,
    ARRAY,
    COMPOUND,
    STORED_ROW,
    CONSTANT
  }

  private static final Tag[] TAGS = Tag.values();
  private static final int MAX_LONG_DIGITS = 18;

  private final Class<T> type;
  private final List<Object> constants = new ArrayList<>();
  private final Map<Object, Integer> constantNumbers = new HashMap<>();

  ValueFormat(Class<T> type) {
    this.type = type;
  }

  @Override
  public void write(T value, SpillFile file) {
    writeValue(value, file);
  }

  @Override
  public T read(SpillReader reader) {
    return type.cast(readValue(reader));
  }

  @SuppressWarnings("JavaLocalDateTimeGetNano") // The seconds are handled separately.
  private void writeValue(Object value, SpillFile file) {
    switch (value) {
      case null -> tag(Tag.NULL, file);
      case Long number -> tag(Tag.LONG, file).writeLong(number);
      case String text -> writeString(text, file);
      case byte[] bytes -> tag(Tag.BYTES, file).writeBytes(bytes);
      case Object[] row -> {
        tag(Tag.ARRAY, file).writeLong(row.length);
        for (Object field : row) {
          writeValue(field, file);
        }
      }
      case Double number -> tag(Tag.DOUBLE, file).writeLong(Double.doubleToRawLongBits(number));
      case Float number -> tag(Tag.FLOAT, file).writeLong(Float.floatToRawIntBits(number));
      case BigDecimal number -> writeDecimal(number, file);
      case LocalDate date -> tag(Tag.DATE, file).writeLong(date.toEpochDay());
      case LocalDateTime time ->
          writeTime(Tag.DATETIME, time.toEpochSecond(ZoneOffset.UTC), time.getNano(), file);
      case Duration time -> writeTime(Tag.DURATION, time.toSeconds(), time.toNanosPart(), file);
      case Instant time -> writeTime(Tag.INSTANT, time.getEpochSecond(), time.getNano(), file);
      case JsonNode node -> writeString(JsonText.print(node), tag(Tag.JSON, file));
      case JsonOrder.Key key -> writeValue(key.value(), tag(Tag.JSON_KEY, file));
      case CompoundValue compound -> {
        tag(Tag.COMPOUND, file).writeLong(numberOf(compound.shape()));
        writeValue(compound.content(), file);
      }
      case Row row when row.imageCodec() != null -> {
        tag(Tag.STORED_ROW, file).writeLong(numberOf(row.imageCodec()));
        file.writeBytes(row.imageCodec().encode(row));
      }
      default -> tag(Tag.CONSTANT, file).writeLong(numberOf(value));
    }
  }

  private Object readValue(SpillReader in) {
    return switch (TAGS[in.readByte()]) {
      case NULL -> null;
      case LONG -> in.readLong();
      case DOUBLE -> Double.longBitsToDouble(in.readLong());
      case FLOAT -> Float.intBitsToFloat((int) in.readLong());
      case SHORT_DECIMAL -> BigDecimal.valueOf(in.readLong(), (int) in.readLong());
      case DECIMAL -> new BigDecimal(new BigInteger(in.readBytes()), (int) in.readLong());
      case UTF8 -> new String(in.readBytes(), StandardCharsets.UTF_8);
      case UTF16 -> ByteBuffer.wrap(in.readBytes()).asCharBuffer().toString();
      case BYTES -> in.readBytes();
      case DATE -> LocalDate.ofEpochDay(in.readLong());
      case DATETIME ->
          LocalDateTime.ofEpochSecond(in.readLong(), (int) in.readLong(), ZoneOffset.UTC);
      case DURATION -> Duration.ofSeconds(in.readLong(), in.readLong());
      case INSTANT -> Instant.ofEpochSecond(in.readLong(), in.readLong());
      case JSON -> JsonText.parsePrinted((String) readValue(in));
      case JSON_KEY -> new JsonOrder.Key((JsonNode) readValue(in));
      case ARRAY -> readArray(in);
      case COMPOUND -> ((CompoundValue.Shape) constant(in)).withContent(readValue(in));
      case STORED_ROW -> ((Row.ImageCodec) constant(in)).decode(in.readBytes());
      case CONSTANT -> constant(in);
    };
  }

  private Object[] readArray(SpillReader in) {
    Object[] row = new Object[(int) in.readLong()];
    for (int i = 0; i < row.length; i++) {
      row[i] = readValue(in);
    }
    return row;
  }

  /** UTF-8 cannot hold an unpaired surrogate. */
  private static void writeString(String text, SpillFile file) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        ByteBuffer units = ByteBuffer.allocate(text.length() * Character.BYTES);
        units.asCharBuffer().put(text);
        tag(Tag.UTF16, file).writeBytes(units.array());
        return;
      }
    }
    tag(Tag.UTF8, file).writeBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  private static void writeDecimal(BigDecimal number, SpillFile file) {
    if (number.precision() <= MAX_LONG_DIGITS) {
      tag(Tag.SHORT_DECIMAL, file).writeLong(number.scaleByPowerOfTen(number.scale()).longValue());
    } else {
      tag(Tag.DECIMAL, file).writeBytes(number.unscaledValue().toByteArray());
    }
    file.writeLong(number.scale());
  }

  private static void writeTime(Tag tag, long seconds, int nanos, SpillFile file) {
    tag(tag, file).writeLong(seconds);
    file.writeLong(nanos);
  }

  private static SpillFile tag(Tag tag, SpillFile file) {
    file.writeByte(tag.ordinal());
    return file;
  }

  private int numberOf(Object constant) {
    return constantNumbers.computeIfAbsent(
        constant,
        _ -> {
          constants.add(constant);
          return constants.size() - 1;
        });
  }

  private Object constant(SpillReader in) {
    return constants.get((int) in.readLong());
  }
}
