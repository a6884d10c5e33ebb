package io.polarj.engine.dictionary;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.Recycled;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the dictionary as it will be once the committed batches and schema drops are finished. It
 * serves one update of the catalog.
 */
@NullMarked
final class CatalogReader {
  private final Dictionary dictionary;
  private final Set<String> dropping;
  private final Map<Long, StoredTable> batch;

  CatalogReader(Dictionary dictionary) {
    this.dictionary = dictionary;
    dropping = dictionary.droppingSchemas();
    batch = dictionary.pendingBatch();
  }

  CatalogChange read(UnpublishedChanges changed, CatalogView view) {
    Set<Long> ids = new TreeSet<>(changed.tables);
    ids.addAll(batch.keySet());
    dropping.forEach(schema -> ids.addAll(view.idsIn(schema)));
    Map<Long, @Nullable StoredTable> tables = new HashMap<>();
    ids.forEach(id -> tables.put(id, table(id)));
    SortedMap<String, Collation> schemas = changed.schemas ? dictionary.collations() : null;
    if (schemas != null) {
      schemas.keySet().removeAll(dropping);
    }
    return new CatalogChange(tables, schemas, objects(changed, view.objects()));
  }

  /** Those of the tables that exist, and their leaves. */
  Map<Long, StoredTable> withLeaves(Collection<Long> ids) {
    Map<Long, StoredTable> tables = new HashMap<>();
    for (long id : ids) {
      StoredTable table = tables.computeIfAbsent(id, this::table);
      if (table != null) {
        table.withLeafIds().forEach(leaf -> tables.computeIfAbsent(leaf, this::table));
      }
    }
    return tables;
  }

  private @Nullable StoredTable table(long id) {
    StoredTable row = dictionary.table(id);
    StoredTable table = row == null ? batch.get(id) : Dictionary.newest(row, batch);
    if (table == null || !dropping.contains(table.def().schema())) {
      return table;
    }
    Recycled origin = dictionary.recycledOrigin(table.def().schema());
    return origin == null ? null : RecycledRows.of(table, origin, table.def().version());
  }

  private CatalogObjects objects(UnpublishedChanges changed, CatalogObjects old) {
    Map<ObjectKey, @Nullable String> definitions = new TreeMap<>();
    if (changed.allObjects) {
      old.definitions().keySet().forEach(key -> definitions.put(key, null));
      definitions.putAll(dictionary.objects().load());
    } else if (!changed.objects.isEmpty()) {
      definitions.putAll(dictionary.objects().load(changed.objects));
    }
    CatalogObjects result = old;
    for (Map.Entry<ObjectKey, @Nullable String> entry : definitions.entrySet()) {
      ObjectKey key = entry.getKey();
      result = result.with(key, dropping.contains(key.schema()) ? null : entry.getValue());
    }
    return result;
  }
}
