package io.polarj.engine.dictionary;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.schema.Collation;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.pcollections.OrderedPMap;

/**
 * The dictionary's contents at one catalog version. Immutable. The next version shares all that has
 * not changed, so a change costs only the logarithm of the number of tables, and a promoted node
 * continues from its replica's view without copying it.
 *
 * <p>A view that is not {@linkplain #isComplete complete} lacks tables that have not been read yet.
 */
public final class CatalogView {
  /** Every index costs memory, and time in each DDL statement. The oldest one is evicted. */
  private static final int MAX_INDEXES = 32;

  /** Every write needs this index, so the first one after a promotion must not have to build it. */
  private static final TableIndex PERMANENT_INDEX = Reference.byParent();

  public static final CatalogView EMPTY =
      new CatalogView(
          0,
          StoredTables.NONE,
          OrderedPMap.singleton(PERMANENT_INDEX, IndexedTables.empty(PERMANENT_INDEX)),
          Collections.emptySortedMap(),
          CatalogObjects.NONE,
          0,
          0);

  private final long version;
  private final StoredTables tables;
  private final OrderedPMap<TableIndex, IndexedTables> indexes;
  private final SortedMap<String, Collation> schemas;
  private final CatalogObjects objects;
  private final long definitionBytes;

  /** The view has all tables with a lower id. */
  private final long unreadFrom;

  private CatalogView(
      long version,
      StoredTables tables,
      OrderedPMap<TableIndex, IndexedTables> indexes,
      SortedMap<String, Collation> schemas,
      CatalogObjects objects,
      long definitionBytes,
      long unreadFrom) {
    this.version = version;
    this.tables = tables;
    this.indexes = indexes;
    this.schemas = schemas;
    this.objects = objects;
    this.definitionBytes = definitionBytes;
    this.unreadFrom = unreadFrom;
  }

  public boolean isComplete() {
    return unreadFrom == Long.MAX_VALUE;
  }

  long unreadFrom() {
    return unreadFrom;
  }

  CatalogView unreadFrom(long id) {
    return new CatalogView(version, tables, indexes, schemas, objects, definitionBytes, id);
  }

  /** Whether the table has been read, or is known not to exist. */
  boolean knows(long id) {
    return id < unreadFrom || byId().containsKey(id);
  }

  long version() {
    return version;
  }

  /**
   * All stored tables, including those of partitions and those that a newer table with the same
   * name hides.
   */
  public NavigableMap<Long, StoredTable> byId() {
    return tables.byId();
  }

  /** The table, or null. */
  public StoredTable table(String schema, String name) {
    return tables.named(new ObjectName(schema, name));
  }

  /**
   * The ids of the tables that no name resolves to, and that are not the leaves of one. A view
   * stays incomplete only if there were none.
   */
  public Set<Long> unreachableIds() {
    return isComplete() ? tables.unreachableIds() : Set.of();
  }

  /** The tables of a schema, ordered by name. */
  Stream<StoredTable> tables(String schema) {
    return tables.namedIn(schema);
  }

  /** The ids of a schema's tables, including hidden ones. */
  List<Long> idsIn(String schema) {
    return tables.allIn(schema).flatMap(table -> table.withLeafIds().stream()).toList();
  }

  SortedMap<String, Collation> schemas() {
    return schemas;
  }

  CatalogObjects objects() {
    return objects;
  }

  long heapBytes() {
    return definitionBytes + CatalogSize.ofSchemas(schemas.size());
  }

  boolean hasIndex(TableIndex index) {
    return indexes.containsKey(index);
  }

  /** The tables with a key that starts with the prefix, by name. The view must have the index. */
  Stream<StoredTable> find(TableIndex index, String prefix) {
    return indexes.get(index).find(prefix).stream().map(tables::named);
  }

  /** Builds the index, unless the view has it. Later versions maintain it. */
  CatalogView withIndex(TableIndex index) {
    if (hasIndex(index)) {
      return this;
    }
    IndexedTables entries = IndexedTables.empty(index);
    for (ObjectName name : tables.names()) {
      entries = entries.with(name, tables.named(name));
    }
    OrderedPMap<TableIndex, IndexedTables> kept = indexes.plus(index, entries);
    if (kept.size() > MAX_INDEXES) {
      kept =
          kept.minus(
              kept.keySet().stream().filter(it -> it != PERMANENT_INDEX).findFirst().orElseThrow());
    }
    return new CatalogView(version, tables, kept, schemas, objects, definitionBytes, unreadFrom);
  }

  CatalogView with(CatalogChange change, long newVersion) {
    StoredTables nextTables = tables.with(change.tables());
    Set<ObjectName> names = tables.namesChangedBy(change.tables());
    OrderedPMap<TableIndex, IndexedTables> nextIndexes = indexes;
    for (TableIndex index : indexes.keySet()) {
      IndexedTables entries = indexes.get(index);
      for (ObjectName name : names) {
        entries = entries.with(name, nextTables.named(name));
      }
      nextIndexes = nextIndexes.plus(index, entries);
    }
    long growth = CatalogSize.growth(objects, change.objects());
    for (long id : change.tables().keySet()) {
      growth += CatalogSize.of(nextTables.byId().get(id)) - CatalogSize.of(byId().get(id));
    }
    return new CatalogView(
        newVersion,
        nextTables,
        nextIndexes,
        change.schemas() == null ? schemas : change.schemas(),
        change.objects(),
        definitionBytes + growth,
        unreadFrom);
  }
}
