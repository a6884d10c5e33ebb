package io.polarj.engine.dictionary;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The {@link Catalog} of a node: its newest {@link CatalogView}. Each call sees either all of a
 * change or none of it. Thread-safe, but one thread at a time publishes.
 *
 * <p>A start reads only the first tables. The others follow in the background, or when a call needs
 * them. A primary reads all before it changes one. On a replica, a call can find an unread table's
 * change shortly before that is published.
 */
public final class CatalogCache implements Catalog {
  /** This many definitions take a few milliseconds to read. */
  private static final int TABLES_PER_STEP = 256;

  private final Dictionary dictionary;

  /** Keeps two threads from reading the same tables. */
  private final Object completing = new Object();

  private volatile CatalogView view;

  /** Counts the publications that can outdate a table which another thread has just read. */
  private volatile long tableChanges;

  public CatalogCache(Dictionary dictionary, CatalogView view) {
    this.dictionary = dictionary;
    this.view = view;
  }

  /** What has been read so far. Later changes do not appear in the result. */
  public CatalogView loaded() {
    return view;
  }

  /** The current contents, with all tables. Later changes do not appear in the result. */
  public CatalogView complete() {
    CatalogView current = view;
    while (!current.isComplete()) {
      synchronized (completing) {
        current = loadMore();
      }
    }
    return current;
  }

  /** Reads the next few tables, unless the view is complete. */
  public CatalogView loadMore() {
    long changes = tableChanges;
    CatalogView before = view;
    if (before.isComplete()) {
      return before;
    }
    List<Long> ids = dictionary.tableIds(before.unreadFrom(), TABLES_PER_STEP);
    long end = ids.size() < TABLES_PER_STEP ? Long.MAX_VALUE : ids.getLast() + 1;
    return add(unread(ids, before), end, changes).orElse(before);
  }

  /** A view that has the tables with these ids. */
  private CatalogView having(Supplier<List<Long>> ids) {
    Optional<CatalogView> result = Optional.empty();
    while (result.isEmpty()) {
      long changes = tableChanges;
      CatalogView before = view;
      if (before.isComplete()) {
        return before;
      }
      result = add(unread(ids.get(), before), 0, changes);
    }
    return result.get();
  }

  private Map<Long, StoredTable> unread(List<Long> ids, CatalogView known) {
    List<Long> missing = ids.stream().filter(id -> !known.knows(id)).toList();
    return missing.isEmpty() ? Map.of() : new CatalogReader(dictionary).withLeaves(missing);
  }

  /** Empty if the tables must be read again. */
  private synchronized Optional<CatalogView> add(
      Map<Long, StoredTable> tables, long unreadFrom, long changesBeforeRead) {
    if (tableChanges != changesBeforeRead) {
      return Optional.empty();
    }
    Map<Long, StoredTable> added = new HashMap<>(tables);
    added.keySet().removeIf(view::knows);
    view =
        view.with(new CatalogChange(added, null, view.objects()), view.version())
            .unreadFrom(Math.max(view.unreadFrom(), unreadFrom));
    return Optional.of(view);
  }

  /** The table with the id, or null. It may be hidden, or the leaf of a partitioned table. */
  public StoredTable stored(long id) {
    CatalogView current = view;
    return (current.knows(id) ? current : having(() -> List.of(id))).byId().get(id);
  }

  /** The table with the name, or null. */
  public StoredTable stored(String schema, String name) {
    return having(() -> dictionary.nameRows().named(new ObjectName(schema, name)))
        .table(schema, name);
  }

  /** The tables and leaves whose rows are in the cold store. */
  public List<StoredTable> coldTables() {
    return having(dictionary.nameRows()::cold).byId().values().stream()
        .filter(table -> TableStorage.of(table.def()).cold())
        .toList();
  }

  /** Brings the catalog up to date without relying on noted changes. Returns the dropped ids. */
  public List<Long> reload(long newVersion) {
    UnpublishedChanges all = new UnpublishedChanges();
    all.add(ChangeScope.EVERYTHING);
    all.tables.addAll(view.byId().keySet());
    long unreadFrom = 0;
    if (!dictionary.hasNameIndex()) {
      all.tables.addAll(dictionary.tableIds(0, Integer.MAX_VALUE));
      unreadFrom = Long.MAX_VALUE;
    }
    List<Long> dropped = publish(all, OptionalLong.of(unreadFrom), newVersion, _ -> {});
    // Otherwise even the first step could include a table with thousands of partitions.
    if (dictionary.tableIds(0, TABLES_PER_STEP).size() < TABLES_PER_STEP) {
      loadMore();
    }
    return dropped;
  }

  /** Reads only the changed rows. Returns the ids of the dropped tables. */
  public List<Long> publishChanges(long newVersion) {
    return publishChanges(newVersion, _ -> {});
  }

  /** Also passes each dropped table to the consumer, while the catalog still has it. */
  public List<Long> publishChanges(long newVersion, Consumer<StoredTable> beforeDrop) {
    return publish(dictionary.unpublished(), OptionalLong.empty(), newVersion, beforeDrop);
  }

  /** Holds the monitor throughout, so that no table is added between the read and its use. */
  private synchronized List<Long> publish(
      UnpublishedChanges changed,
      OptionalLong unreadFrom,
      long newVersion,
      Consumer<StoredTable> beforeDrop) {
    CatalogChange change = new CatalogReader(dictionary).read(changed, view);
    List<Long> dropped =
        change.tables().keySet().stream()
            .filter(id -> change.tables().get(id) == null && view.byId().containsKey(id))
            .toList();
    dropped.forEach(id -> beforeDrop.accept(view.byId().get(id)));
    view = view.with(change, newVersion).unreadFrom(unreadFrom.orElse(view.unreadFrom()));
    if (!change.tables().isEmpty() || change.schemas() != null) {
      tableChanges = tableChanges + 1;
    }
    dictionary.published();
    return dropped;
  }

  @Override
  public long version() {
    return view.version();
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
    StoredTable stored = stored(schema, table);
    return stored == null ? null : stored.def();
  }

  @Override
  public List<TableDef> tables(String schema) {
    return having(() -> dictionary.nameRows().inSchema(schema))
        .tables(schema)
        .map(StoredTable::def)
        .toList();
  }

  @Override
  public List<TableDef> find(TableIndex index, String prefix) {
    Optional<ObjectName> parent =
        TableIndex.nameIn(prefix).filter(_ -> index == Reference.byParent());
    CatalogView current =
        parent.isPresent()
            ? having(() -> dictionary.nameRows().childrenOf(parent.get()))
            : complete();
    return (current.hasIndex(index) ? current : buildIndex(index))
        .find(index, prefix)
        .map(StoredTable::def)
        .filter(table -> !table.schema().equals(INTERNAL_SCHEMA))
        .toList();
  }

  private synchronized CatalogView buildIndex(TableIndex index) {
    view = view.withIndex(index);
    return view;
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
