package io.polarj.engine.instance;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableRename;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Computes the net effect of a sequence of renames without changing the dictionary. */
final class TableRenames {
  private final CatalogView catalog;

  /** The names that earlier steps changed. A vacated name maps to null. */
  private final Map<ObjectName, StoredTable> changed = new HashMap<>();

  private TableRenames(CatalogView catalog) {
    this.catalog = catalog;
  }

  /** Validates the steps in order and returns the final definitions of the affected tables. */
  static List<StoredTable> resolve(CatalogView catalog, List<TableRename> steps, long version) {
    TableRenames renames = new TableRenames(catalog);
    steps.forEach(step -> renames.apply(step.from(), step.to(), version));
    return renames.changed.values().stream().filter(Objects::nonNull).toList();
  }

  private void apply(ObjectName from, ObjectName to, long version) {
    StoredTable table = find(from);
    if (table == null) {
      throw new EngineException.NoSuchTable(from.schema(), from.table());
    }
    if (!catalog.schemas().containsKey(to.schema())) {
      throw new EngineException.NoSuchSchema(to.schema());
    }
    if (find(to) != null) {
      throw new EngineException.AlreadyExists(to.table());
    }
    TableDef def = TableDefinitions.renamed(table.def(), to.schema(), to.table(), version);
    changed.put(from, null);
    changed.put(to, new StoredTable(def, table.indexes()));
  }

  private StoredTable find(ObjectName name) {
    return changed.getOrDefault(name, catalog.table(name.schema(), name.table()));
  }
}
