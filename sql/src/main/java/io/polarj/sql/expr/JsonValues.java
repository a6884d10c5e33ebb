package io.polarj.sql.expr;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.geometry.GeoJsonWriter;
import io.polarj.sql.value.geometry.Geometries;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.util.Base64;

/** Converts between SQL values and JSON values. */
public final class JsonValues {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private JsonValues() {}

  /** The JSON form of a value of the given type. A string becomes a JSON string. */
  public static JsonNode of(Object value, ColumnType type) {
    if (type == MySqlTypes.TRUTH) {
      return NODES.booleanNode(Truth.isTrue(value));
    }
    return switch (type.kind()) {
      case JSON -> JsonText.parsePrinted((String) value);
      case DECIMAL -> NODES.numberNode(Values.toDecimal(value));
      case TIME, DATETIME, TIMESTAMP -> NODES.textNode(Temporals.format(value, 6));
      case GEOMETRY -> GeoJsonWriter.EXACT.write(Geometries.decode((byte[]) value, "cast_as_json"));
      case SET -> NODES.textNode(ValueText.of(value, type));
      case BIT -> opaque((byte[]) ValueText.string(value, type), type);
      default ->
          switch (value) {
            case Long number -> NODES.numberNode(number);
            case BigDecimal unsigned -> NODES.numberNode(unsigned.toBigInteger());
            case Double number -> NODES.numberNode(number);
            case byte[] bytes -> opaque(bytes, type);
            default ->
                NODES.textNode(TextCodec.of(type.collation()).toUnicode(Values.toText(value)));
          };
    };
  }

  /** MySQL prints binary data in Base64, after the protocol's number for its type. */
  private static JsonNode opaque(byte[] bytes, ColumnType type) {
    int code =
        switch (type.kind()) {
          case BIT -> 16;
          case TINYBLOB -> 249;
          case MEDIUMBLOB -> 250;
          case LONGBLOB -> 251;
          case BLOB -> 252;
          case BINARY -> 254;
          default -> 15;
        };
    return NODES.textNode("base64:type" + code + ":" + Base64.getEncoder().encodeToString(bytes));
  }

  /** The SQL value of a JSON scalar. Any other document stays text. */
  public static Object scalar(Object document) {
    JsonNode node = JsonText.parsePrinted((String) document);
    return switch (node.getNodeType()) {
      case STRING -> node.textValue();
      case BOOLEAN -> Truth.of(node.booleanValue());
      case NUMBER ->
          node.isIntegralNumber() ? Values.integer(node.bigIntegerValue()) : node.numberValue();
      default -> document;
    };
  }
}
