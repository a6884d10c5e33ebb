package io.polarj.engine.dictionary;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.TableIndex;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import java.util.List;

/**
 * The {@link Catalog} of a node: its newest {@link CatalogView}. Each call sees either all of a
 * change or none of it. Thread-safe.
 */
public final class CatalogCache implements Catalog {
  private volatile CatalogView view;

  public CatalogCache(CatalogView view) {
    this.view = view;
  }

  /** The current contents. Later changes do not appear in the result. */
  public CatalogView view() {
    return view;
  }

  /** The table with the id, or null. It may be hidden, or the leaf of a partitioned table. */
  public StoredTable stored(long id) {
    return view.byId().get(id);
  }

  synchronized void publish(CatalogChange change, long newVersion) {
    view = view.with(change, newVersion);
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
    StoredTable stored = view.table(schema, table);
    return stored == null ? null : stored.def();
  }

  @Override
  public List<TableDef> tables(String schema) {
    return view.tables(schema).map(StoredTable::def).toList();
  }

  @Override
  public List<TableDef> find(TableIndex index, String prefix) {
    CatalogView current = view;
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
