package io.polarj.sql.expr.convert;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.schema.ArrayValues;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.temporal.TemporalParser;
import io.polarj.sql.value.type.MySqlTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts JSON values to the elements of a multi-valued index. Equal JSON values give equal
 * elements in every session, so a lookup of a value's element finds every row that has the value.
 */
public record ArrayElements(ColumnType type, String index) {
  private static final int MAX_DIGITS = 400;

  private sealed interface Result {}

  private record Element(String text) implements Result {}

  private record Invalid(SqlError error) implements Result {}

  /** The value of the index's hidden column. An invalid element is an error in any sql_mode. */
  public byte[] toColumn(JsonNode document, int rowNumber) {
    if (document.isObject()) {
      throw SqlError.NOT_SUPPORTED_YET.with("CAST-ing JSON OBJECT type to array");
    }
    List<String> elements = new ArrayList<>();
    for (JsonNode item : items(document)) {
      switch (convert(item)) {
        case Element(String text) -> elements.add(text);
        case Invalid(SqlError error) -> throw error.with(index, rowNumber);
      }
    }
    return ArrayValues.of(elements);
  }

  /** The items of an array, or else the value itself. */
  public static Iterable<JsonNode> items(JsonNode document) {
    return document.isArray() ? document : List.of(document);
  }

  /** The element to look up for a value. Empty if no indexed array can contain the value. */
  public Optional<String> find(JsonNode value) {
    return convert(value) instanceof Element(String text) ? Optional.of(text) : Optional.empty();
  }

  private Result convert(JsonNode value) {
    if (value.isNull() || value.isContainerNode()) {
      return new Invalid(
          value.isNull() ? SqlError.INVALID_JSON_FOR_INDEX : SqlError.NON_SCALAR_KEY_PART);
    }
    String text =
        value.isNumber()
            ? value.decimalValue().stripTrailingZeros().toPlainString()
            : value.asText();
    return switch (type.kind()) {
      case BIGINT, DECIMAL -> number(value.isBoolean() ? (value.booleanValue() ? "1" : "0") : text);
      case DATE, DATETIME ->
          date(
              value.isNumber()
                  ? TemporalParser.date(value.decimalValue())
                  : TemporalParser.date(text));
      case TIME -> time(TemporalParser.time(text));
      default -> {
        int length =
            MySqlTypes.isBinary(type)
                ? ArrayValues.key(text).length
                : text.codePointCount(0, text.length());
        yield length > type.length()
            ? new Invalid(SqlError.FUNCTIONAL_TOO_LONG)
            : new Element(text);
      }
    };
  }

  private Result number(String text) {
    if (text.length() > MAX_DIGITS || !Values.isNumber(text)) {
      return new Invalid(SqlError.INVALID_JSON_FOR_INDEX);
    }
    BigDecimal number = Values.toDecimal(text).setScale(type.scale(), RoundingMode.HALF_UP);
    if (type.kind() == TypeKind.DECIMAL
        ? number.precision() > type.length()
        : type.unsigned() && number.signum() < 0) {
      return new Invalid(SqlError.FUNCTIONAL_OUT_OF_RANGE);
    }
    if (type.kind() == TypeKind.BIGINT
        && number.toBigInteger().bitLength() > Long.SIZE - (type.unsigned() ? 0 : 1)) {
      return new Invalid(SqlError.JSON_OUT_OF_RANGE_FOR_INDEX);
    }
    return new Element(number.toPlainString());
  }

  private Result date(TemporalParser.ParsedDate parsed) {
    if (parsed == null || parsed.truncated() || parsed.fields().isPastEndOfMonth()) {
      return new Invalid(SqlError.FUNCTIONAL_TRUNCATED);
    }
    LocalDateTime value = parsed.fields().toValue();
    return new Element(
        type.kind() == TypeKind.DATE
            ? Values.toText(value.toLocalDate())
            : Temporals.format(value, type.scale()));
  }

  private Result time(TemporalParser.ParsedTime parsed) {
    return parsed == null || parsed.truncated() || !Temporals.inRange(parsed.value())
        ? new Invalid(SqlError.FUNCTIONAL_TRUNCATED)
        : new Element(Temporals.format(parsed.value(), type.scale()));
  }
}
