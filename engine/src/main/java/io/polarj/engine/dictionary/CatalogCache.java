package io.polarj.engine.dictionary;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Supplier;

/**
 * The {@link Catalog} of a node: a {@link CatalogView} and the indexes on it. A list of tables
 * reflects either all of a change or none of it. Thread-safe.
 */
public final class CatalogCache implements Catalog {
  /** Every index costs memory, and time in each DDL statement. The oldest one is evicted. */
  private static final int MAX_INDEXES = 32;

  private final CatalogView view = new CatalogView();
  private final Map<TableIndex, IndexedTables> indexes = new ConcurrentHashMap<>();
  private final Deque<TableIndex> indexesByAge = new ArrayDeque<>();
  private final StampedLock changing = new StampedLock();
  private volatile long version;

  public CatalogView view() {
    return view;
  }

  /** Applies a change. The version is set last, so it is never newer than the definitions. */
  public synchronized void publish(CatalogChange change, long newVersion) {
    long stamp = changing.writeLock();
    try {
      for (ObjectName name : view.apply(change)) {
        indexes.values().forEach(index -> index.put(name, view.table(name)));
      }
      version = newVersion;
    } finally {
      changing.unlockWrite(stamp);
    }
  }

  private <T> T betweenChanges(Supplier<T> read) {
    long stamp = changing.tryOptimisticRead();
    T result = read.get();
    if (changing.validate(stamp)) {
      return result;
    }
    stamp = changing.readLock();
    try {
      return read.get();
    } finally {
      changing.unlockRead(stamp);
    }
  }

  /** Waits for a change in progress, so that a caller that saw a part of it gets its version. */
  @Override
  public long version() {
    return betweenChanges(() -> version);
  }

  @Override
  public List<String> schemas() {
    return view.schemas().keySet().stream().filter(name -> !name.equals(INTERNAL_SCHEMA)).toList();
  }

  @Override
  public boolean schemaExists(String schema) {
    return view.schemas().containsKey(schema);
  }

  @Override
  public Collation collation(String schema) {
    return view.schemas().getOrDefault(schema, Collation.UTF8MB4_0900_AI_CI);
  }

  @Override
  public TableDef table(String schema, String table) {
    StoredTable stored = view.table(schema, table);
    return stored == null ? null : stored.def();
  }

  @Override
  public List<TableDef> tables(String schema) {
    return betweenChanges(() -> view.tables(schema).map(StoredTable::def).toList());
  }

  @Override
  public List<TableDef> find(TableIndex index, String prefix) {
    while (true) {
      List<TableDef> found = betweenChanges(() -> lookUp(indexes.get(index), prefix));
      if (found != null) {
        return found;
      }
      build(index);
    }
  }

  /** Returns null if the index has not been built. */
  private List<TableDef> lookUp(IndexedTables index, String prefix) {
    if (index == null) {
      return null;
    }
    List<TableDef> found = new ArrayList<>(0);
    for (ObjectName name : index.find(prefix)) {
      StoredTable table = view.table(name);
      if (table != null && !name.schema().equals(INTERNAL_SCHEMA)) {
        found.add(table.def());
      }
    }
    return found;
  }

  private synchronized void build(TableIndex index) {
    if (indexes.containsKey(index)) {
      return;
    }
    IndexedTables entries = new IndexedTables(index);
    for (StoredTable table : view.byId().values()) {
      if (PartitionName.of(table.def()) == null) {
        ObjectName name = ObjectName.of(table.def());
        entries.put(name, view.table(name));
      }
    }
    indexes.put(index, entries);
    indexesByAge.add(index);
    if (indexesByAge.size() > MAX_INDEXES) {
      indexes.remove(indexesByAge.remove());
    }
  }

  @Override
  public CatalogObjects objects() {
    return view.objects();
  }

  @Override
  public long heapBytes() {
    return view.heapBytes();
  }
}
