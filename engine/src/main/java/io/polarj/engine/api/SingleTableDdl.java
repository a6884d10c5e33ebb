package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Expresses the single-table shorthands of {@link DdlEngine} as calls of {@link
 * DdlEngine#alterTables}.
 */
record SingleTableDdl(DdlEngine engine, ObjectName name, int waitSeconds) {
  void rebuild(TableDef definition, UnaryOperator<Object[]> conversion) {
    alter(_ -> definition.withName(name.schema(), name.table()), conversion);
  }

  void createIndex(IndexDef index) {
    IndexDef unbuilt =
        new IndexDef(
            0, index.name(), index.primary(), index.unique(), index.columns(), index.options());
    alter(
        table -> {
          List<IndexDef> indexes = new ArrayList<>(table.indexes());
          indexes.add(unbuilt);
          return table.withIndexes(indexes);
        },
        null);
  }

  void dropIndex(String indexName) {
    alter(
        table -> {
          List<IndexDef> indexes = new ArrayList<>(table.indexes());
          if (!indexes.removeIf(
              index -> !index.primary() && index.name().equalsIgnoreCase(indexName))) {
            throw new EngineException.NoSuchTable(
                table.schema(), table.name() + " index " + indexName);
          }
          return table.withIndexes(indexes);
        },
        null);
  }

  private void alter(UnaryOperator<TableDef> edit, UnaryOperator<Object[]> conversion) {
    if (engine.readOnly()) {
      throw ReadOnlyEngine.refused();
    }
    engine.runDdl(
        new DdlRequest(List.of(), false, null, null, waitSeconds, DdlRequest.ReplicaWait.DEFAULT),
        () -> {
          if (conversion == null) {
            engine.blockDdl(List.of(name), waitSeconds);
          } else {
            // The conversion may count rows, so it must see each of them once.
            engine.blockWriters(List.of(name), waitSeconds);
          }
          TableDef table = engine.catalog().table(name.schema(), name.table());
          if (table == null) {
            throw new EngineException.NoSuchTable(name.schema(), name.table());
          }
          TableChange change = new TableChange(name, edit.apply(table), conversion);
          engine.alterTables(List.of(change), TableChange.Verifier.NONE, waitSeconds);
          return null;
        });
  }
}
