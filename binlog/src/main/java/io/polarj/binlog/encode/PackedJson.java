package io.polarj.binlog.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.sql.json.JsonText;
import java.math.BigDecimal;
import java.util.List;

/** MySQL's binary form of a JSON document. */
final class PackedJson {
  private static final int SMALL_OBJECT = 0;
  private static final int SMALL_ARRAY = 2;
  private static final int LITERAL = 4;
  private static final int INT16 = 5;
  private static final int INT32 = 7;
  private static final int INT64 = 9;
  private static final int UINT64 = 10;
  private static final int DOUBLE = 11;
  private static final int STRING = 12;
  private static final int OPAQUE = 15;
  private static final int MAX_SMALL_BYTES = 0xffff;

  private record Value(int type, byte[] payload) {
    /** Whether the value takes the place of its offset in a container. */
    boolean inlined(int offsetBytes) {
      return type == LITERAL || type == INT16 || (type == INT32 && offsetBytes == Integer.BYTES);
    }
  }

  private final EventBody scratch = new EventBody();

  private PackedJson() {}

  /** The implicit default of a NOT NULL column is empty in both forms. */
  static byte[] of(String stored) {
    if (stored.isEmpty()) {
      return new byte[0];
    }
    Value value = new PackedJson().value(JsonText.parsePrinted(stored));
    return new EventBody().u8(value.type).bytes(value.payload).toBytes();
  }

  private Value value(JsonNode node) {
    if (node.isContainerNode()) {
      return container(node);
    }
    scratch.clear();
    if (node.isTextual()) {
      byte[] text = node.textValue().getBytes(UTF_8);
      return new Value(STRING, varint(text.length).bytes(text).toBytes());
    }
    if (node.isIntegralNumber() && node.canConvertToLong()) {
      return integer(node.longValue());
    }
    if (node.isIntegralNumber()
        && node.bigIntegerValue().signum() > 0
        && node.bigIntegerValue().bitLength() == Long.SIZE) {
      return fixed(UINT64, node.bigIntegerValue().longValue(), Long.BYTES);
    }
    if (node.isDouble()) {
      return fixed(DOUBLE, Double.doubleToLongBits(node.doubleValue()), Long.BYTES);
    }
    if (node.isNumber()) {
      return decimal(node.decimalValue());
    }
    return fixed(LITERAL, node.isNull() ? 0 : node.booleanValue() ? 1 : 2, 1);
  }

  private Value integer(long value) {
    if (value == (short) value) {
      return fixed(INT16, value, Short.BYTES);
    }
    if (value == (int) value) {
      return fixed(INT32, value, Integer.BYTES);
    }
    // MySQL's parser takes a positive number for unsigned if it needs more than 32 bits.
    return fixed(value >> Integer.SIZE > 0 ? UINT64 : INT64, value, Long.BYTES);
  }

  private Value fixed(int type, long bits, int width) {
    return new Value(type, scratch.littleEndian(bits, width).toBytes());
  }

  private Value decimal(BigDecimal value) {
    int scale = Math.max(0, value.scale());
    int precision = Math.max(1, value.precision() - value.scale()) + scale;
    EventBody number = new EventBody().u8(precision).u8(scale);
    PackedDecimal.write(number, value, precision, scale);
    scratch.u8(ColumnFormat.NEWDECIMAL);
    return new Value(OPAQUE, varint(number.length()).bytes(number.toBytes()).toBytes());
  }

  private EventBody varint(int value) {
    int rest = value;
    for (; rest >= 0x80; rest >>>= 7) {
      scratch.u8(rest | 0x80);
    }
    return scratch.u8(rest);
  }

  private Value container(JsonNode node) {
    List<String> names = JsonText.keys(node);
    List<byte[]> keys = names.stream().map(name -> name.getBytes(UTF_8)).toList();
    List<Value> values =
        (node.isObject() ? names.stream().map(node::get) : node.valueStream())
            .map(this::value)
            .toList();
    boolean large = size(keys, values, Short.BYTES) > MAX_SMALL_BYTES;
    int width = large ? Integer.BYTES : Short.BYTES;
    scratch.clear();
    scratch.littleEndian(values.size(), width).littleEndian(size(keys, values, width), width);
    int offset = headerBytes(keys, values, width);
    for (byte[] key : keys) {
      scratch.littleEndian(offset, width).littleEndian(key.length, Short.BYTES);
      offset += key.length;
    }
    for (Value value : values) {
      scratch.u8(value.type);
      if (value.inlined(width)) {
        scratch.bytes(value.payload);
        boolean negative = value.payload[value.payload.length - 1] < 0;
        scratch.littleEndian(negative ? -1 : 0, width - value.payload.length);
      } else {
        scratch.littleEndian(offset, width);
        offset += value.payload.length;
      }
    }
    keys.forEach(scratch::bytes);
    values.stream()
        .filter(value -> !value.inlined(width))
        .forEach(value -> scratch.bytes(value.payload));
    return new Value(
        (node.isObject() ? SMALL_OBJECT : SMALL_ARRAY) + (large ? 1 : 0), scratch.toBytes());
  }

  private static int headerBytes(List<byte[]> keys, List<Value> values, int width) {
    return 2 * width + keys.size() * (width + Short.BYTES) + values.size() * (1 + width);
  }

  private static int size(List<byte[]> keys, List<Value> values, int width) {
    return headerBytes(keys, values, width)
        + keys.stream().mapToInt(key -> key.length).sum()
        + values.stream().mapToInt(value -> value.inlined(width) ? 0 : value.payload.length).sum();
  }
}
