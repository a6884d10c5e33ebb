package io.polarj.binlog.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.protocol.reply.FieldType;
import io.polarj.sql.value.json.JsonText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * MySQL's binary JSON. Dates, times and binary data are read as strings, as they do in PolarJ's own
 * documents. The binlog library's parser is not used: it garbles negative times and allocates by
 * unchecked counts.
 */
@NullMarked
final class PackedJson {
  private static final int SMALL_OBJECT = 0;
  private static final int LARGE_OBJECT = 1;
  private static final int SMALL_ARRAY = 2;
  private static final int LARGE_ARRAY = 3;
  private static final int LITERAL = 4;
  private static final int INT16 = 5;
  private static final int UINT16 = 6;
  private static final int INT32 = 7;
  private static final int UINT32 = 8;
  private static final int INT64 = 9;
  private static final int UINT64 = 10;
  private static final int DOUBLE = 11;
  private static final int STRING = 12;
  private static final int OPAQUE = 15;
  private static final int MAX_SMALL_BYTES = 0xffff;
  private static final int MAX_DEPTH = 101;
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private PackedJson() {}

  /** The implicit default of a NOT NULL column is empty in both forms. */
  static byte[] write(String stored) {
    if (stored.isEmpty()) {
      return new byte[0];
    }
    Writer.Value value = new Writer().value(JsonText.parsePrinted(stored));
    return new FieldWriter().u8(value.type).bytes(value.payload).toBytes();
  }

  static JsonNode read(byte[] document) {
    return document.length == 0 ? NODES.nullNode() : new Reader(document).value(document[0], 1, 0);
  }

  /** Whether a value takes the place of its offset in a container. */
  private static boolean inlined(int type, int offsetBytes) {
    return type >= LITERAL && type <= (offsetBytes == Short.BYTES ? UINT16 : UINT32);
  }

  /** A container begins with a count, a size, the entries of its keys, and those of its values. */
  private static long headerBytes(long keys, long values, int width) {
    return 2L * width + keys * (width + Short.BYTES) + values * (1 + width);
  }

  private static final class Writer {
    private record Value(int type, byte[] payload) {}

    private final FieldWriter scratch = new FieldWriter();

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
      FieldWriter number = new FieldWriter().u8(precision).u8(scale);
      PackedDecimal.write(number, value, precision, scale);
      scratch.u8(FieldType.NEWDECIMAL);
      return new Value(OPAQUE, varint(number.length()).bytes(number.toBytes()).toBytes());
    }

    private FieldWriter varint(int value) {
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
      long offset = headerBytes(keys.size(), values.size(), width);
      for (byte[] key : keys) {
        scratch.littleEndian(offset, width).littleEndian(key.length, Short.BYTES);
        offset += key.length;
      }
      for (Value value : values) {
        scratch.u8(value.type);
        if (inlined(value.type, width)) {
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
          .filter(value -> !inlined(value.type, width))
          .forEach(value -> scratch.bytes(value.payload));
      return new Value(
          (node.isObject() ? SMALL_OBJECT : SMALL_ARRAY) + (large ? 1 : 0), scratch.toBytes());
    }

    private static long size(List<byte[]> keys, List<Value> values, int width) {
      return headerBytes(keys.size(), values.size(), width)
          + keys.stream().mapToInt(key -> key.length).sum()
          + values.stream()
              .mapToInt(value -> inlined(value.type, width) ? 0 : value.payload.length)
              .sum();
    }
  }

  private static final class Reader {
    private final byte[] document;

    /** Every value takes a byte at least. More values than bytes mean that offsets overlap. */
    private int valuesLeft;

    private Reader(byte[] document) {
      this.document = document;
      valuesLeft = document.length;
    }

    private FieldReader at(long offset) {
      FieldReader in = new FieldReader(document);
      in.skip(offset);
      return in;
    }

    private JsonNode value(int type, long offset, int depth) {
      if (depth > MAX_DEPTH || --valuesLeft < 0) {
        throw FieldReader.invalid("a JSON document is nested too deeply or overlaps itself");
      }
      FieldReader in = at(offset);
      return switch (type) {
        case SMALL_OBJECT, SMALL_ARRAY -> container(type == SMALL_OBJECT, 2, offset, depth);
        case LARGE_OBJECT, LARGE_ARRAY -> container(type == LARGE_OBJECT, 4, offset, depth);
        case LITERAL -> literal(in.u8());
        case INT16 -> NODES.numberNode((short) in.u16());
        case UINT16 -> NODES.numberNode(in.u16());
        case INT32 -> NODES.numberNode((int) in.unsigned(4));
        case UINT32 -> NODES.numberNode(in.unsigned(4));
        case INT64 -> NODES.numberNode(in.unsigned(8));
        case UINT64 -> NODES.numberNode(new BigInteger(Long.toUnsignedString(in.unsigned(8))));
        case DOUBLE -> NODES.numberNode(Double.longBitsToDouble(in.unsigned(8)));
        case STRING -> NODES.textNode(in.text(length(in)));
        case OPAQUE -> opaque(in.u8(), in.slice(length(in)));
        default -> throw FieldReader.invalid("a JSON value has the unknown type " + type);
      };
    }

    private static JsonNode literal(int code) {
      return code == 0 ? NODES.nullNode() : NODES.booleanNode(code == 1);
    }

    private JsonNode container(boolean isObject, int width, long start, int depth) {
      FieldReader keys = at(start);
      long count = keys.unsigned(width);
      keys.skip(width);
      FieldReader values = at(start + headerBytes(isObject ? count : 0, 0, width));
      ObjectNode object = NODES.objectNode();
      ArrayNode array = NODES.arrayNode();
      for (long i = 0; i < count; i++) {
        int type = values.u8();
        long offset = inlined(type, width) ? values.skip(width) : start + values.unsigned(width);
        JsonNode value = value(type, offset, depth + 1);
        if (isObject) {
          object.set(at(start + keys.unsigned(width)).text(keys.u16()), value);
        } else {
          array.add(value);
        }
      }
      return isObject ? object : array;
    }

    private static long length(FieldReader in) {
      long length = 0;
      for (int shift = 0; shift < 35; shift += 7) {
        int next = in.u8();
        length |= (long) (next & 0x7f) << shift;
        if (next < 0x80) {
          return length;
        }
      }
      throw FieldReader.invalid("a length in a JSON document does not end");
    }

    private static JsonNode opaque(int columnType, FieldReader in) {
      return switch (columnType) {
        case FieldType.NEWDECIMAL -> decimal(in);
        case FieldType.DATE ->
            NODES.textNode(
                PackedTemporals.format(PackedTemporals.dateTime(in.unsigned(8))).substring(0, 10));
        case FieldType.TIMESTAMP, FieldType.DATETIME ->
            NODES.textNode(PackedTemporals.format(PackedTemporals.dateTime(in.unsigned(8))));
        case FieldType.TIME ->
            NODES.textNode(Temporals.format(PackedTemporals.time(in.unsigned(8)), 6));
        default ->
            NODES.textNode(
                "base64:type"
                    + columnType
                    + ":"
                    + Base64.getMimeEncoder(76, new byte[] {'\n'})
                        .encodeToString(in.bytes(in.remaining())));
      };
    }

    private static JsonNode decimal(FieldReader in) {
      int precision = in.u8();
      int scale = in.u8();
      if (precision == 0 || scale > precision) {
        throw FieldReader.invalid("a JSON document has an invalid DECIMAL");
      }
      return NODES.numberNode(PackedDecimal.read(in, precision, scale));
    }
  }
}
