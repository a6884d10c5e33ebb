package io.polarj.sql.value.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.sql.error.SqlError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Parses and prints JSON. The output sorts object keys by length and then by bytes, and has a space
 * after each comma and colon. Stateless.
 */
public final class JsonText {
  static final int MAX_DEPTH = 100;
  private static final long NODE_BYTES = 56;
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** Jackson's table of canonical names would keep the keys of all documents indefinitely. */
  private static final JsonFactory PARSERS =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxStringLength(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private JsonText() {}

  /** An estimate of the heap that parsing and printing a text need, without parsing it. */
  public static long treeBytes(String text) {
    long nodes = 1;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      nodes += c == ',' || c == ':' || c == '[' || c == '{' ? 1 : 0;
    }
    return NODE_BYTES * nodes + 3L * text.length();
  }

  /** A JSON syntax error and its position. */
  public static final class Invalid extends Exception {
    private static final long serialVersionUID = 1L;
    private final long position;

    Invalid(String problem, long position, Throwable cause) {
      super(problem, cause);
      this.position = position;
    }

    public long position() {
      return position;
    }
  }

  /** Parses a user's text. A number with a fraction or exponent is a DOUBLE. */
  public static JsonNode parse(String text) throws Invalid {
    return parse(text, false);
  }

  /** Parses a server's output, in which a DECIMAL keeps all its digits. */
  public static JsonNode parseExactly(String text) throws Invalid {
    return parse(text, true);
  }

  private static JsonNode parse(String text, boolean printed) throws Invalid {
    try (JsonParser parser = PARSERS.createParser(text)) {
      if (parser.nextToken() == null) {
        throw new Invalid("The document is empty.", 0, null);
      }
      JsonNode node = read(parser, printed, 0);
      if (parser.nextToken() != null) {
        throw new Invalid(
            "The document root must not be followed by other values.",
            parser.currentTokenLocation().getCharOffset(),
            null);
      }
      return node;
    } catch (JsonProcessingException e) {
      throw new Invalid(
          "Invalid value.",
          e.getLocation() == null ? 0 : Math.max(0, e.getLocation().getCharOffset()),
          e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Parses the output of {@link #print}, in which a DECIMAL keeps all its digits. */
  public static JsonNode parsePrinted(String text) {
    try {
      // The implicit default of a NOT NULL column is empty.
      return text.isEmpty() ? NODES.nullNode() : parse(text, true);
    } catch (Invalid e) {
      throw new IllegalArgumentException("not a JSON value: " + text, e);
    }
  }

  private static JsonNode read(JsonParser parser, boolean printed, int depth) throws IOException {
    if (!printed && depth >= MAX_DEPTH && parser.currentToken().isStructStart()) {
      throw SqlError.JSON_DOCUMENT_TOO_DEEP.with(MAX_DEPTH);
    }
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        ObjectNode object = NODES.objectNode();
        while (parser.nextValue() != JsonToken.END_OBJECT) {
          object.set(parser.currentName(), read(parser, printed, depth + 1));
        }
        yield object;
      }
      case START_ARRAY -> {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          array.add(read(parser, printed, depth + 1));
        }
        yield array;
      }
      case VALUE_STRING -> NODES.textNode(parser.getText());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber(parser, printed);
      case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
      default -> NODES.nullNode();
    };
  }

  private static JsonNode readNumber(JsonParser parser, boolean printed) throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
      BigInteger whole = parser.getBigIntegerValue();
      if (printed || whole.bitLength() <= (whole.signum() < 0 ? Long.SIZE - 1 : Long.SIZE)) {
        return NODES.numberNode(whole);
      }
    }
    String digits = parser.getText();
    JsonNode real = NODES.numberNode(Double.parseDouble(digits));
    if (Double.isInfinite(real.doubleValue())) {
      throw new JsonParseException(parser, "number out of range");
    }
    return printed && digits.indexOf('e') < 0 && !number(real).equals(digits)
        ? NODES.numberNode(new BigDecimal(digits))
        : real;
  }

  /** The value that a document has after its text is stored again: its decimals are doubles. */
  public static String asReloaded(String printed) {
    try {
      return printed.isEmpty() ? "null" : print(parse(printed));
    } catch (Invalid e) {
      throw new IllegalArgumentException("not a JSON value: " + printed, e);
    }
  }

  /** The number of levels in a document. A scalar or an empty container has one. */
  public static long depth(JsonNode node) {
    long deepest = 0;
    for (JsonNode child : node) {
      deepest = Math.max(deepest, depth(child));
    }
    return deepest + 1;
  }

  public static String print(JsonNode node) {
    return JsonPrinter.print(node, _ -> {});
  }

  /** The names of an object's members in the order in which they are printed. */
  public static List<String> keys(JsonNode object) {
    List<String> keys = new ArrayList<>();
    object.fieldNames().forEachRemaining(keys::add);
    keys.sort((a, b) -> {
      byte[] x = a.getBytes(StandardCharsets.UTF_8);
      byte[] y = b.getBytes(StandardCharsets.UTF_8);
      return x.length != y.length
          ? Integer.compare(x.length, y.length)
          : Arrays.compareUnsigned(x, y);
    });
    return keys;
  }

  static String number(JsonNode node) {
    if (node.isIntegralNumber() && node.canConvertToLong()) {
      return Long.toString(node.longValue());
    }
    if (!node.isDouble() && !node.isFloat()) {
      return node.isBigDecimal() ? node.decimalValue().toPlainString() : node.asText();
    }
    double value = node.doubleValue();
    if (value == 0) {
      return Double.toString(value);
    }
    BigDecimal decimal = shortest(value);
    int exponent = decimal.precision() - decimal.scale() - 1;
    if ((exponent >= 15 && decimal.scale() <= 0) || exponent < -15) {
      return decimal.movePointLeft(exponent).stripTrailingZeros().toPlainString() + "e" + exponent;
    }
    String plain = decimal.toPlainString();
    return plain.indexOf('.') < 0 ? plain + ".0" : plain;
  }

  /** Java prints two digits for the smallest numbers, even where one identifies the value. */
  private static BigDecimal shortest(double value) {
    BigDecimal digits = BigDecimal.valueOf(value).stripTrailingZeros();
    if (Math.abs(value) >= Double.MIN_NORMAL) {
      return digits;
    }
    BigDecimal rounded = digits.round(new MathContext(1));
    return rounded.doubleValue() == value ? rounded : digits;
  }

  /** Appends the value as a quoted JSON string. */
  public static void quote(String value, StringBuilder text) {
    text.append('"');
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '"' -> text.append("\\\"");
        case '\\' -> text.append("\\\\");
        case '\b' -> text.append("\\b");
        case '\f' -> text.append("\\f");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\t' -> text.append("\\t");
        default -> {
          if (c < ' ') {
            text.append("\\u").append(HexFormat.of().toHexDigits(c));
          } else {
            text.append(c);
          }
        }
      }
    }
    text.append('"');
  }
}
