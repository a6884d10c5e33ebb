package io.polarj.sql.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.api.Row;
import io.polarj.sql.value.json.JsonOrder;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;

/** Estimates the heap that a value or row occupies, including the reference to it. */
public final class HeapSize {
  private HeapSize() {}

  public static long of(Object value) {
    return 8
        + switch (value) {
          case null -> 0;
          case Long _, Double _, Float _, LocalDate _, Duration _ -> 24;
          // A string has one or two bytes per character, and does not tell which.
          case String text -> 40 + text.length() * 3L / 2;
          case byte[] bytes -> 16 + bytes.length;
          case Object[] row -> ofRow(row);
          case BigDecimal number -> number.precision() > 18 ? 128 : 40;
          case CompoundValue compound -> 24 + of(compound.content());
          case Row row -> row.heapBytes();
          case JsonOrder.Key key -> ofJson(key.value());
          case JsonNode node -> ofJson(node);
          default -> 72;
        };
  }

  private static long ofRow(Object[] row) {
    long bytes = 16;
    for (Object value : row) {
      bytes += of(value);
    }
    return bytes;
  }

  private static long ofJson(JsonNode node) {
    long bytes = 64 + (node.isTextual() ? of(node.textValue()) : 0);
    for (JsonNode child : node) {
      bytes += ofJson(child);
    }
    for (Map.Entry<String, JsonNode> member : node.properties()) {
      bytes += 48 + of(member.getKey());
    }
    return bytes;
  }
}
