package io.polarj.sql.value.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;

/** JSON_STORAGE_SIZE: the size that a document has in MySQL's binary format. */
public final class BinaryJsonSize {
  private static final int MAX_SMALL_CONTAINER = 0xffff;

  private BinaryJsonSize() {}

  public static long of(JsonNode document) {
    return 1 + payload(document);
  }

  private static long payload(JsonNode node) {
    if (node.isContainerNode()) {
      long[] children = node.valueStream().mapToLong(BinaryJsonSize::payload).toArray();
      long small = container(node, children, Short.BYTES);
      return small <= MAX_SMALL_CONTAINER ? small : container(node, children, Integer.BYTES);
    }
    if (node.isTextual()) {
      int length = bytes(node.textValue());
      return (long) length
          + Math.max(1, Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(length), 7));
    }
    if (node.isIntegralNumber() && node.canConvertToInt()) {
      return node.intValue() == node.shortValue() ? Short.BYTES : Integer.BYTES;
    }
    return node.isNumber() ? Long.BYTES : 1;
  }

  /** A count, a size, and an entry for each key and value. Small scalars replace their offset. */
  private static long container(JsonNode node, long[] children, int offsetBytes) {
    long size = 2L * offsetBytes;
    for (String key : JsonText.keys(node)) {
      size += offsetBytes + Short.BYTES + bytes(key);
    }
    int i = 0;
    for (JsonNode child : node) {
      long payload = children[i++];
      boolean inlined = child.isValueNode() && !child.isTextual() && payload <= offsetBytes;
      size += 1 + offsetBytes + (inlined ? 0 : payload);
    }
    return size;
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
