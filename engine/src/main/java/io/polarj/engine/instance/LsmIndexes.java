package io.polarj.engine.instance;

import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.table.Definitions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists the LSM trees of a catalog, on a primary or a replica. */
final class LsmIndexes {
  private LsmIndexes() {}

  /** No metadata lock is held, so an index that is dropped meanwhile is left out. */
  static List<LsmIndexStatus> of(CatalogView catalog, LsmTrees trees, Definitions definitions) {
    List<StoredTable> tables =
        catalog.byId().values().stream()
            .filter(table ->
                IndexStructure.of(table.def()) == IndexStructure.LSM
                    && Partitioning.of(table.def()) == null)
            .sorted(
                Comparator.comparing((StoredTable table) -> ObjectName.of(table.def()))
                    .thenComparingLong(StoredTable::id))
            .toList();
    List<LsmIndexStatus> found = new ArrayList<>();
    for (StoredTable table : tables) {
      for (StoredTable.StoredIndex index : table.indexes()) {
        try {
          found.add(trees.status(table.def(), index.rootPageNo(), index.indexId()));
        } catch (EngineException e) {
          if (definitions.has(table.id(), index.indexId())) {
            throw e;
          }
        }
      }
    }
    return found;
  }
}
