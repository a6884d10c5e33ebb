package io.polarj.sql.expr.aggregate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.value.json.JsonText;
import java.util.Map;

/** JSON_ARRAYAGG and JSON_OBJECTAGG. Each row supplies an array or object of one element. */
final class JsonAggregate implements Accumulator {
  private JsonNode merged;
  private Allocation allocation;

  @Override
  public void add(Object[] arguments, EvalContext context) {
    JsonNode element = JsonText.parsePrinted((String) arguments[0]);
    if (allocation == null) {
      allocation = context.memory().allocateBuffer();
    }
    // The result is one value, which must fit in memory.
    allocation.add(merged == null ? HeapSize.of(element) : growth(element));
    switch (merged) {
      case ArrayNode array -> array.addAll((ArrayNode) element);
      case ObjectNode object -> object.setAll((ObjectNode) element);
      case null, default -> merged = element;
    }
  }

  /** A member that replaces another one frees its memory. */
  private long growth(JsonNode element) {
    long bytes = 0;
    for (JsonNode child : element) {
      bytes += HeapSize.of(child);
    }
    for (Map.Entry<String, JsonNode> member : element.properties()) {
      JsonNode replaced = merged.get(member.getKey());
      bytes += replaced == null ? HeapSize.of(member.getKey()) : -HeapSize.of(replaced);
    }
    return bytes;
  }

  @Override
  public void release() {
    if (allocation != null) {
      allocation.close();
    }
    merged = null;
  }

  @Override
  public Object result(EvalContext context) {
    return merged == null ? null : JsonText.print(merged);
  }
}
