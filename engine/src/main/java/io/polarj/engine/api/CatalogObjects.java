package io.polarj.engine.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An immutable snapshot of all views, routines, triggers and accounts. The engine stores each
 * definition as text that only the SQL layer interprets. Snapshots share their unchanged parts, so
 * a change takes logarithmic time.
 */
public final class CatalogObjects {
  public static final CatalogObjects NONE = new CatalogObjects(Map.of());

  private final ObjectTree tree;

  public CatalogObjects(Map<ObjectKey, String> definitions) {
    ObjectTree built = null;
    for (Map.Entry<ObjectKey, String> entry : definitions.entrySet()) {
      built = ObjectTree.with(built, entry.getKey(), entry.getValue());
    }
    this.tree = built;
  }

  private CatalogObjects(ObjectTree tree) {
    this.tree = tree;
  }

  /** The definition, or null. */
  public String definition(ObjectKey key) {
    return ObjectTree.get(tree, key);
  }

  /** A copy of all definitions. */
  public SortedMap<ObjectKey, String> definitions() {
    return from(
        new ObjectKey(Collections.min(List.of(ObjectKey.Kind.values())), "", ""), _ -> true);
  }

  /** The definitions from a key on, up to the first one whose key does not pass. */
  public SortedMap<ObjectKey, String> from(ObjectKey first, Predicate<ObjectKey> passes) {
    SortedMap<ObjectKey, String> found = new TreeMap<>();
    ObjectTree.copy(tree, first, passes, found);
    return Collections.unmodifiableSortedMap(found);
  }

  public boolean hasView(String schema, String name) {
    return definition(new ObjectKey(ObjectKey.Kind.VIEW, schema, name)) != null;
  }

  /**
   * Returns a snapshot in which the object is added or replaced, or removed if the definition is
   * null. It is this snapshot if nothing changes.
   */
  public CatalogObjects with(ObjectKey key, String definition) {
    return Objects.equals(definition, definition(key))
        ? this
        : new CatalogObjects(ObjectTree.with(tree, key, definition));
  }

  /**
   * The objects that differ between the snapshots, in order. If one was derived from the other, the
   * cost depends on the number of changes.
   */
  public List<ObjectKey> differences(CatalogObjects other) {
    List<ObjectKey> keys = new ArrayList<>();
    ObjectTree.differences(tree, other.tree, keys::add);
    return keys;
  }
}
