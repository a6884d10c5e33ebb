package io.polarj.sql.value.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;

/**
 * MySQL's order of JSON values: null, numbers, strings, objects, arrays, false, true. Numbers
 * compare by value whatever their notation, strings by code points, arrays item by item, objects by
 * size and then by members. Stateless.
 */
public final class JsonOrder implements Comparator<JsonNode> {
  public static final JsonOrder INSTANCE = new JsonOrder();

  private JsonOrder() {}

  /** A wrapper whose equality is consistent with this order. */
  public record Key(JsonNode value) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      return INSTANCE.compare(value, other.value);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
      return hash(value);
    }
  }

  /** The text must be valid JSON, as every stored or computed JSON value is. */
  public static Key key(String text) {
    return new Key(JsonText.parsePrinted(text));
  }

  @Override
  public int compare(JsonNode a, JsonNode b) {
    int kinds = Integer.compare(rank(a), rank(b));
    if (kinds != 0) {
      return kinds;
    }
    return switch (a.getNodeType()) {
      case NUMBER -> a.decimalValue().compareTo(b.decimalValue());
      case STRING -> compare(a.textValue(), b.textValue());
      case OBJECT -> objects(a, b);
      case ARRAY -> arrays(a, b);
      case BOOLEAN -> Boolean.compare(a.booleanValue(), b.booleanValue());
      default -> 0;
    };
  }

  private static int rank(JsonNode node) {
    return switch (node.getNodeType()) {
      case NUMBER -> 1;
      case STRING -> 2;
      case OBJECT -> 3;
      case ARRAY -> 4;
      case BOOLEAN -> 5;
      default -> 0;
    };
  }

  /** By code points, which is the order of the UTF-8 bytes. */
  private static int compare(String a, String b) {
    int common = Math.min(a.length(), b.length());
    for (int at = 0; at < common; at++) {
      int order = Integer.compare(a.codePointAt(at), b.codePointAt(at));
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(a.length(), b.length());
  }

  private int arrays(JsonNode a, JsonNode b) {
    for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
      int items = compare(a.get(i), b.get(i));
      if (items != 0) {
        return items;
      }
    }
    return Integer.compare(a.size(), b.size());
  }

  private int objects(JsonNode a, JsonNode b) {
    if (a.size() != b.size()) {
      return Integer.compare(a.size(), b.size());
    }
    List<String> ours = JsonText.keys(a);
    List<String> theirs = JsonText.keys(b);
    for (int i = 0; i < ours.size(); i++) {
      int names = compare(ours.get(i), theirs.get(i));
      int members = names != 0 ? names : compare(a.get(ours.get(i)), b.get(theirs.get(i)));
      if (members != 0) {
        return members;
      }
    }
    return 0;
  }

  private static int hash(JsonNode node) {
    int hash = rank(node);
    switch (node.getNodeType()) {
      case NUMBER -> hash += Double.hashCode(node.doubleValue() + 0.0);
      case STRING, BOOLEAN -> hash += node.asText().hashCode();
      default -> {
        for (String name : JsonText.keys(node)) {
          hash = 31 * hash + name.hashCode() + hash(node.get(name));
        }
        for (JsonNode item : node.isArray() ? node : List.<JsonNode>of()) {
          hash = 31 * hash + hash(item);
        }
      }
    }
    return hash;
  }
}
