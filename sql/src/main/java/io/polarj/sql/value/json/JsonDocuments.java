package io.polarj.sql.value.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Containment and merging of documents. Merging changes its first argument in place. */
public final class JsonDocuments {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private JsonDocuments() {}

  /** {@code check} runs for each comparison, because every pair of items may be compared. */
  public static boolean contains(JsonNode target, JsonNode candidate, Runnable check) {
    check.run();
    if (target.isArray()) {
      return items(candidate)
          .allMatch(wanted -> items(target).anyMatch(item -> contains(item, wanted, check)));
    }
    if (target.isObject() && candidate.isObject()) {
      return JsonText.keys(candidate).stream()
          .allMatch(
              name -> target.has(name) && contains(target.get(name), candidate.get(name), check));
    }
    return equal(target, candidate);
  }

  /** {@code check} runs for each comparison, because one large item may meet all others. */
  public static boolean overlaps(JsonNode a, JsonNode b, Runnable check) {
    if (a.isObject() && b.isObject()) {
      return JsonText.keys(a).stream()
          .anyMatch(name -> b.has(name) && equal(a.get(name), b.get(name)));
    }
    Set<JsonNode> left =
        new TreeSet<>((x, y) -> {
          check.run();
          return JsonOrder.INSTANCE.compare(x, y);
        });
    items(a).forEach(left::add);
    return items(b).anyMatch(left::contains);
  }

  private static Stream<JsonNode> items(JsonNode node) {
    return node.isArray() ? IntStream.range(0, node.size()).mapToObj(node::get) : Stream.of(node);
  }

  private static boolean equal(JsonNode a, JsonNode b) {
    return JsonOrder.INSTANCE.compare(a, b) == 0;
  }

  public static JsonNode patched(JsonNode target, JsonNode patch) {
    if (!patch.isObject()) {
      return patch;
    }
    ObjectNode result = target.isObject() ? (ObjectNode) target : NODES.objectNode();
    for (String name : JsonText.keys(patch)) {
      JsonNode value = patch.get(name);
      if (value.isNull()) {
        result.remove(name);
      } else {
        result.set(name, patched(result.path(name), value));
      }
    }
    return result;
  }

  public static JsonNode merged(JsonNode a, JsonNode b) {
    if (a instanceof ObjectNode object && b.isObject()) {
      for (String name : JsonText.keys(b)) {
        object.set(name, object.has(name) ? merged(object.get(name), b.get(name)) : b.get(name));
      }
      return object;
    }
    ArrayNode array = a instanceof ArrayNode own ? own : NODES.arrayNode().add(a);
    return b instanceof ArrayNode items ? array.addAll(items) : array.add(b);
  }
}
