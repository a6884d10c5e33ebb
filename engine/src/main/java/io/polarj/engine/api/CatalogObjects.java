package io.polarj.engine.api;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable snapshot of all views, routines, triggers and accounts. The engine stores each
 * definition as text that only the SQL layer interprets.
 */
public final class CatalogObjects {
  public static final CatalogObjects NONE = new CatalogObjects(Map.of());

  private final SortedMap<ObjectKey, String> definitions;

  public CatalogObjects(Map<ObjectKey, String> definitions) {
    this.definitions = Collections.unmodifiableSortedMap(new TreeMap<>(definitions));
  }

  public SortedMap<ObjectKey, String> definitions() {
    return definitions;
  }

  public boolean hasView(String schema, String name) {
    return definitions.containsKey(new ObjectKey(ObjectKey.Kind.VIEW, schema, name));
  }

  /**
   * Returns a copy in which the object is added or replaced, or removed if the definition is null.
   */
  public CatalogObjects with(ObjectKey key, String definition) {
    Map<ObjectKey, String> changed = new TreeMap<>(definitions);
    changed.compute(key, (_, _) -> definition);
    return new CatalogObjects(changed);
  }
}
