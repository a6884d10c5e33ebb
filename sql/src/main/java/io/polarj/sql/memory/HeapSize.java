package io.polarj.sql.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.api.Row;
import io.polarj.sql.value.json.JsonOrder;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.Spliterator;

/** Estimates the heap that a value or row occupies, including the reference to it. */
public final class HeapSize {
  /** Shorter strings are not asked for their width. */
  private static final int LONG_STRING = 256;

  private static final long REGION_BYTES = JvmHeap.regionBytes();

  private HeapSize() {}

  public static long of(Object value) {
    return 8
        + switch (value) {
          case null -> 0;
          case Long _, Double _, Float _, LocalDate _, Duration _ -> 24;
          case String text -> ofString(text);
          case byte[] bytes -> ofArray(bytes.length, REGION_BYTES);
          case Object[] row -> ofRow(row);
          case BigDecimal number -> number.precision() > 18 ? 128 : 40;
          case CompoundValue compound -> 24 + of(compound.content());
          case Row row -> row.heapBytes();
          case JsonOrder.Key key -> ofJson(key.value());
          case JsonNode node -> ofJson(node);
          default -> 72;
        };
  }

  /** A string has one or two bytes per character, and counts at least the mean. */
  private static long ofString(String text) {
    long length = text.length();
    long mean = 40 + length * 3 / 2;
    return length < LONG_STRING
        ? mean
        : Math.max(mean, 24 + ofArray(isLatin1(text) ? length : 2 * length, REGION_BYTES));
  }

  /** Only such a string knows the number of its code points without reading them. */
  private static boolean isLatin1(String text) {
    return text.codePoints().spliterator().hasCharacteristics(Spliterator.SIZED);
  }

  /** G1 gives whole regions to an array that exceeds half of one. */
  static long ofArray(long elementBytes, long regionBytes) {
    long bytes = 16 + elementBytes;
    return regionBytes == 0 || bytes <= regionBytes / 2
        ? bytes
        : Math.ceilDiv(bytes, regionBytes) * regionBytes;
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
