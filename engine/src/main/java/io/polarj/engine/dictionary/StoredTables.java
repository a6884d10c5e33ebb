package io.polarj.engine.dictionary;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.PartitionName;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePBag;
import org.pcollections.PBag;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The tables of a {@link CatalogView}, by id and by name. Immutable. */
@NullMarked
final class StoredTables {
  static final StoredTables NONE =
      new StoredTables(TreePMap.empty(), TreePMap.empty(), HashTreePBag.empty(), TreePSet.empty());

  private final TreePMap<Long, StoredTable> byId;

  /**
   * TRUNCATE and a copying ALTER briefly give two tables one name. The one with the higher id has
   * it. The leaves of partitioned tables have no name.
   */
  private final TreePMap<ObjectName, TreePMap<Long, StoredTable>> byName;

  /** The id of each table that has its name, and the ids of that table's leaves. */
  private final PBag<Long> reached;

  private final TreePSet<Long> unreachableIds;

  private StoredTables(
      TreePMap<Long, StoredTable> byId,
      TreePMap<ObjectName, TreePMap<Long, StoredTable>> byName,
      PBag<Long> reached,
      TreePSet<Long> unreachableIds) {
    this.byId = byId;
    this.byName = byName;
    this.reached = reached;
    this.unreachableIds = unreachableIds;
  }

  NavigableMap<Long, StoredTable> byId() {
    return byId;
  }

  Set<Long> unreachableIds() {
    return unreachableIds;
  }

  Set<ObjectName> names() {
    return byName.keySet();
  }

  @Nullable StoredTable named(ObjectName name) {
    TreePMap<Long, StoredTable> claimants = byName.get(name);
    return claimants == null ? null : newest(claimants);
  }

  private static StoredTable newest(TreePMap<Long, StoredTable> claimants) {
    return claimants.lastEntry().getValue();
  }

  /** The tables that the names in a schema resolve to, ordered by name. */
  Stream<StoredTable> namedIn(String schema) {
    return claimantsIn(schema).stream().map(StoredTables::newest);
  }

  /** Also the tables that a newer one hides. */
  Stream<StoredTable> allIn(String schema) {
    return claimantsIn(schema).stream().flatMap(claimants -> claimants.values().stream());
  }

  private Collection<TreePMap<Long, StoredTable>> claimantsIn(String schema) {
    return byName.subMap(ObjectName.ofSchema(schema), ObjectName.ofSchema(schema + '\0')).values();
  }

  /** The names that may resolve to another definition after {@link #with}. */
  Set<ObjectName> namesChangedBy(Map<Long, @Nullable StoredTable> changed) {
    Set<ObjectName> names = new HashSet<>();
    changed.forEach((id, table) -> {
      nameOf(byId.get(id)).ifPresent(names::add);
      nameOf(table).ifPresent(names::add);
    });
    return names;
  }

  private static Optional<ObjectName> nameOf(@Nullable StoredTable table) {
    return table == null || PartitionName.of(table.def()) != null
        ? Optional.empty()
        : Optional.of(ObjectName.of(table.def()));
  }

  /** Adds or replaces the tables, and removes those that map to null. */
  StoredTables with(Map<Long, @Nullable StoredTable> changed) {
    StoredTables next = this;
    for (Map.Entry<Long, @Nullable StoredTable> entry : changed.entrySet()) {
      StoredTable table = entry.getValue();
      next = next.minus(entry.getKey());
      next = table == null ? next : next.plus(table);
    }
    return next.withReachability(this, namesChangedBy(changed), changed.keySet());
  }

  private StoredTables plus(StoredTable table) {
    return new StoredTables(
        byId.plus(table.id(), table),
        nameOf(table)
            .map(name -> withClaimants(name, claimants(name).plus(table.id(), table)))
            .orElse(byName),
        reached,
        unreachableIds);
  }

  private StoredTables minus(Long id) {
    return new StoredTables(
        byId.minus(id),
        nameOf(byId.get(id))
            .map(name -> withClaimants(name, claimants(name).minus(id)))
            .orElse(byName),
        reached,
        unreachableIds);
  }

  private TreePMap<Long, StoredTable> claimants(ObjectName name) {
    return byName.getOrDefault(name, TreePMap.empty());
  }

  private TreePMap<ObjectName, TreePMap<Long, StoredTable>> withClaimants(
      ObjectName name, TreePMap<Long, StoredTable> claimants) {
    return claimants.isEmpty() ? byName.minus(name) : byName.plus(name, claimants);
  }

  private StoredTables withReachability(
      StoredTables before, Set<ObjectName> changedNames, Set<Long> changedIds) {
    PBag<Long> nextReached = reached;
    Set<Long> affected = new HashSet<>(changedIds);
    for (ObjectName name : changedNames) {
      for (Long id : before.reachedBy(name)) {
        nextReached = nextReached.minus(id);
        affected.add(id);
      }
      nextReached = nextReached.plusAll(reachedBy(name));
      affected.addAll(reachedBy(name));
    }
    TreePSet<Long> unreachable = unreachableIds;
    for (Long id : affected) {
      unreachable =
          byId.containsKey(id) && !nextReached.contains(id)
              ? unreachable.plus(id)
              : unreachable.minus(id);
    }
    return new StoredTables(byId, byName, nextReached, unreachable);
  }

  private List<Long> reachedBy(ObjectName name) {
    StoredTable table = named(name);
    return table == null ? List.of() : table.withLeafIds();
  }
}
