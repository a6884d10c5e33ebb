package io.polarj.binlog.follow.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.sql.expr.Temporals;
import java.math.BigInteger;
import java.util.Base64;

/**
 * Reads MySQL's binary JSON. Dates, times and binary data become strings, as they do in PolarJ's
 * own documents. The binlog library's parser is not used: it garbles negative times and allocates
 * by unchecked counts.
 */
final class BinaryJson {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final int MAX_DEPTH = 101;

  private final byte[] document;

  /** Every value takes a byte at least. More values than bytes mean that offsets overlap. */
  private int valuesLeft;

  private BinaryJson(byte[] document) {
    this.document = document;
    valuesLeft = document.length;
  }

  /** An empty document is the implicit default of a NOT NULL column. */
  static JsonNode parse(byte[] document) {
    return document.length == 0
        ? NODES.nullNode()
        : new BinaryJson(document).value(document[0], 1, 0);
  }

  private EventReader at(long offset) {
    EventReader in = new EventReader(document);
    in.skip(offset);
    return in;
  }

  private JsonNode value(int type, long offset, int depth) {
    if (depth > MAX_DEPTH || --valuesLeft < 0) {
      throw EventReader.invalid("a JSON document is nested too deeply or overlaps itself");
    }
    EventReader in = at(offset);
    return switch (type) {
      case 0, 1, 2, 3 -> container(type < 2, type % 2 == 0 ? 2 : 4, offset, depth);
      case 4 -> literal(in.u8());
      case 5 -> NODES.numberNode((short) in.u16());
      case 6 -> NODES.numberNode(in.u16());
      case 7 -> NODES.numberNode((int) in.unsigned(4));
      case 8 -> NODES.numberNode(in.unsigned(4));
      case 9 -> NODES.numberNode(in.unsigned(8));
      case 10 -> NODES.numberNode(new BigInteger(Long.toUnsignedString(in.unsigned(8))));
      case 11 -> NODES.numberNode(Double.longBitsToDouble(in.unsigned(8)));
      case 12 -> NODES.textNode(in.text(length(in)));
      case 15 -> opaque(in.u8(), in.slice(length(in)));
      default -> throw EventReader.invalid("a JSON value has the unknown type " + type);
    };
  }

  private static JsonNode literal(int code) {
    return code == 0 ? NODES.nullNode() : NODES.booleanNode(code == 1);
  }

  /** A count, a size, an entry for each key, and an entry for each value. */
  private JsonNode container(boolean isObject, int width, long start, int depth) {
    EventReader keys = at(start);
    long count = keys.unsigned(width);
    keys.skip(width);
    EventReader values = at(start + 2L * width + (isObject ? count * (width + 2) : 0));
    ObjectNode object = NODES.objectNode();
    ArrayNode array = NODES.arrayNode();
    for (long i = 0; i < count; i++) {
      int type = values.u8();
      boolean inlined = (type >= 4 && type <= 6) || (width == 4 && (type == 7 || type == 8));
      JsonNode value =
          value(type, inlined ? values.skip(width) : start + values.unsigned(width), depth + 1);
      if (isObject) {
        object.set(at(start + keys.unsigned(width)).text(keys.u16()), value);
      } else {
        array.add(value);
      }
    }
    return isObject ? object : array;
  }

  private static long length(EventReader in) {
    long length = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      int next = in.u8();
      length |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return length;
      }
    }
    throw EventReader.invalid("a length in a JSON document does not end");
  }

  private static JsonNode opaque(int columnType, EventReader in) {
    return switch (columnType) {
      case 246 -> decimal(in);
      case 10 ->
          NODES.textNode(PackedTimes.format(PackedTimes.dateTime(in.unsigned(8))).substring(0, 10));
      case 7, 12 -> NODES.textNode(PackedTimes.format(PackedTimes.dateTime(in.unsigned(8))));
      case 11 -> NODES.textNode(Temporals.format(PackedTimes.time(in.unsigned(8)), 6));
      default ->
          NODES.textNode(
              "base64:type"
                  + columnType
                  + ":"
                  + Base64.getMimeEncoder(76, new byte[] {'\n'})
                      .encodeToString(in.bytes(in.remaining())));
    };
  }

  private static JsonNode decimal(EventReader in) {
    int precision = in.u8();
    int scale = in.u8();
    if (precision == 0 || scale > precision) {
      throw EventReader.invalid("a JSON document has an invalid DECIMAL");
    }
    return NODES.numberNode(ColumnDecoders.decimal(in, precision, scale));
  }
}
