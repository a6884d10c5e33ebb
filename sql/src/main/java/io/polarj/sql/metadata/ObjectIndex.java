package io.polarj.sql.metadata;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds catalog objects by a part of their definitions. The index follows the snapshot that it is
 * asked about, at a cost that depends on the differences from the previous one. Thread-safe.
 */
public final class ObjectIndex<T extends Record> {
  private final ObjectType<T> type;
  private final ObjectKey.Kind kind;
  private final Function<T, Stream<String>> keys;
  private final NavigableMap<String, Set<ObjectKey>> entries = new TreeMap<>();
  private CatalogObjects indexed = CatalogObjects.NONE;

  ObjectIndex(ObjectType<T> type, ObjectKey.Kind kind, Function<T, Stream<String>> keys) {
    this.type = type;
    this.kind = kind;
    this.keys = keys;
  }

  /** The definitions with a key that starts with one of the prefixes, by schema and name. */
  public synchronized List<T> find(CatalogObjects objects, List<String> prefixes) {
    follow(objects);
    SortedSet<ObjectKey> found = new TreeSet<>();
    for (String prefix : prefixes) {
      for (Map.Entry<String, Set<ObjectKey>> entry : entries.tailMap(prefix).entrySet()) {
        if (!entry.getKey().startsWith(prefix)) {
          break;
        }
        found.addAll(entry.getValue());
      }
    }
    return found.stream().map(key -> type.find(objects, key.schema(), key.name())).toList();
  }

  private void follow(CatalogObjects objects) {
    for (ObjectKey object : objects.differences(indexed)) {
      if (object.kind() == kind) {
        Set<String> before = keysOf(indexed, object);
        Set<String> after = keysOf(objects, object);
        before.forEach(key -> remove(key, object));
        after.forEach(key -> entries.computeIfAbsent(key, _ -> new HashSet<>()).add(object));
        // The entries stay consistent if the next definition cannot be decoded.
        indexed = indexed.with(object, objects.definition(object));
      }
    }
    indexed = objects;
  }

  private Set<String> keysOf(CatalogObjects objects, ObjectKey object) {
    T definition = type.find(objects, object.schema(), object.name());
    return definition == null ? Set.of() : keys.apply(definition).collect(Collectors.toSet());
  }

  private void remove(String key, ObjectKey object) {
    Set<ObjectKey> objects = entries.get(key);
    objects.remove(object);
    if (objects.isEmpty()) {
      entries.remove(key);
    }
  }
}
