package io.polarj.engine.dictionary;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The catalog in memory: the newest view of the dictionary. Any thread reads, DDL publishes. */
public final class CatalogCache implements Catalog {
  private volatile CatalogView view;
  private volatile Map<ObjectName, List<Reference>> referencesByParent;

  public CatalogCache(CatalogView view) {
    publish(view);
  }

  public CatalogView view() {
    return view;
  }

  public void publish(CatalogView newer) {
    Stream<TableDef> tables =
        newer.schemas().values().stream()
            .flatMap(schema -> schema.values().stream())
            .map(StoredTable::def);
    referencesByParent =
        Reference.declaredBy(tables).stream()
            .collect(Collectors.groupingBy(Reference::parent, Collectors.toUnmodifiableList()));
    view = newer;
  }

  @Override
  public long version() {
    return view.version();
  }

  @Override
  public List<String> schemas() {
    return List.copyOf(view.schemas().keySet());
  }

  @Override
  public boolean schemaExists(String schema) {
    return view.schemas().containsKey(schema);
  }

  @Override
  public Collation collation(String schema) {
    return view.collations().getOrDefault(schema, Collation.UTF8MB4_0900_AI_CI);
  }

  @Override
  public TableDef table(String schema, String table) {
    StoredTable stored = view.table(schema, table);
    return stored == null ? null : stored.def();
  }

  @Override
  public List<TableDef> tables(String schema) {
    Map<String, StoredTable> tables = view.schemas().get(schema);
    return tables == null ? List.of() : tables.values().stream().map(StoredTable::def).toList();
  }

  @Override
  public List<Reference> referencesTo(ObjectName parent) {
    return referencesByParent.getOrDefault(parent, List.of());
  }

  @Override
  public CatalogObjects objects() {
    return view.objects();
  }
}
