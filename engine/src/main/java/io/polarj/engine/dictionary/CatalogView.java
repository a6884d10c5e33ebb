package io.polarj.engine.dictionary;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.PartitionName;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The dictionary's contents in memory. One thread at a time applies changes, at a cost that is
 * independent of the number of unchanged tables. Any thread may read. A change replaces each entry
 * atomically, so a name that exists before and after the change is never missing.
 */
public final class CatalogView {
  private final Map<Long, StoredTable> byId = new ConcurrentHashMap<>();
  private final Map<ObjectName, StoredTable> byName = new ConcurrentHashMap<>();

  /** TRUNCATE and a copying ALTER briefly give two tables one name. The newer table has it. */
  private final NavigableMap<ObjectName, NavigableSet<Long>> idsByName =
      new ConcurrentSkipListMap<>();

  private volatile SortedMap<String, Collation> schemas = Collections.emptySortedMap();
  private volatile CatalogObjects objects = CatalogObjects.NONE;
  private final AtomicLong heapBytes = new AtomicLong();

  /**
   * All stored tables, including those of partitions and those that a newer table with the same
   * name hides.
   */
  public Map<Long, StoredTable> byId() {
    return Collections.unmodifiableMap(byId);
  }

  /** The table, or null. */
  public StoredTable table(String schema, String name) {
    return table(new ObjectName(schema, name));
  }

  StoredTable table(ObjectName name) {
    return byName.get(name);
  }

  /** The ids of the tables that names resolve to, and of their leaves. */
  public Set<Long> reachableIds() {
    return byName.values().stream()
        .flatMap(table -> table.withLeafIds().stream())
        .collect(Collectors.toSet());
  }

  /** The tables of a schema, ordered by name. */
  Stream<StoredTable> tables(String schema) {
    return namesIn(schema).keySet().stream().map(byName::get).filter(Objects::nonNull);
  }

  /** The ids of a schema's tables, including hidden ones. Only for the changing thread. */
  List<Long> idsIn(String schema) {
    return namesIn(schema).values().stream()
        .flatMap(Set::stream)
        .flatMap(id -> byId.get(id).withLeafIds().stream())
        .toList();
  }

  private Map<ObjectName, NavigableSet<Long>> namesIn(String schema) {
    return idsByName.subMap(ObjectName.ofSchema(schema), ObjectName.ofSchema(schema + '\0'));
  }

  SortedMap<String, Collation> schemas() {
    return schemas;
  }

  CatalogObjects objects() {
    return objects;
  }

  long heapBytes() {
    return heapBytes.get() + CatalogSize.ofSchemas(schemas.size());
  }

  /** Applies a change and returns the names that may now refer to another definition. */
  Set<ObjectName> apply(CatalogChange change) {
    Set<ObjectName> names = new HashSet<>();
    change
        .tables()
        .forEach((id, table) -> {
          StoredTable old = table == null ? byId.remove(id) : byId.put(id, table);
          heapBytes.addAndGet(CatalogSize.of(table) - CatalogSize.of(old));
          if (old != null && PartitionName.of(old.def()) == null) {
            names.add(ObjectName.of(old.def()));
            idsByName.get(ObjectName.of(old.def())).remove(id);
          }
          if (table != null && PartitionName.of(table.def()) == null) {
            names.add(ObjectName.of(table.def()));
            idsByName.computeIfAbsent(ObjectName.of(table.def()), _ -> new TreeSet<>()).add(id);
          }
        });
    names.forEach(this::resolve);
    if (change.schemas() != null) {
      schemas = change.schemas();
    }
    heapBytes.addAndGet(CatalogSize.growth(objects, change.objects()));
    objects = change.objects();
    return names;
  }

  private void resolve(ObjectName name) {
    NavigableSet<Long> ids = idsByName.get(name);
    if (ids.isEmpty()) {
      idsByName.remove(name);
      byName.remove(name);
    } else {
      byName.put(name, byId.get(ids.last()));
    }
  }
}
