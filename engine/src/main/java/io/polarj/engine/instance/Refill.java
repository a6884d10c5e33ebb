package io.polarj.engine.instance;

import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.table.TableRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;

/** The dictionary change of {@link io.polarj.engine.api.RecycleBin#refill}. */
@NullMarked
record Refill(
    StoredTable recycled,
    StoredTable target,
    Map<Long, Long> replacements,
    LongFunction<StoredTable> byId) {
  private boolean partitioned() {
    return Partitioning.of(target.def()) != null;
  }

  /** Older snapshots saw the target without these rows, so they cannot read it any more. */
  List<StoredTable> rows(long version, long builtLsn) {
    List<StoredTable> rows = new ArrayList<>();
    replacements.forEach((empty, filled) ->
        rows.add(replacing(byId.apply(empty).def(), byId.apply(filled), version)));
    if (partitioned()) {
      rows.add(target.withDef(withNewLeaves().withVersion(version)));
    }
    rows.replaceAll(row -> row.withBuiltLsn(_ -> true, builtLsn));
    rows.add(unreachable(partitioned() ? recycled : target, version));
    return rows;
  }

  /** The columns keep the version of their sort keys. */
  private static StoredTable replacing(TableDef def, StoredTable storage, long version) {
    List<ColumnDef> columns = new ArrayList<>();
    for (ColumnDef column : def.columns()) {
      Collation stored = storage.def().columns().get(columns.size()).type().collation();
      columns.add(column.withType(column.type().withCollation(stored)));
    }
    return PartitionExchange.redefined(storage, def.withColumns(columns), version);
  }

  private TableDef withNewLeaves() {
    TableDef def = target.def();
    Partitioning old = Partitioning.of(def);
    return def.withExtension(
        Partitioning.class,
        old.withLeaves(position -> {
          Partition leaf = old.leaves().get(position);
          Long id = replacements.get(leaf.tableId());
          return id == null
              ? leaf
              : TableStorage.of(byId.apply(id).def()).applyTo(def, leaf).withTableId(id);
        }));
  }

  /** A batch cannot remove a row. It makes the table a leaf that no table lists. */
  private static StoredTable unreachable(StoredTable table, long version) {
    return table.withDef(
        table
            .def()
            .withExtension(Partitioning.class, null)
            .withExtension(PartitionName.class, new PartitionName("", null))
            .withVersion(version));
  }

  /** The tables whose rows are removed after the commit, or else at the next start. */
  List<Long> obsoleteIds() {
    List<Long> ids = new ArrayList<>(replacements.keySet());
    if (partitioned()) {
      ids.add(recycled.id());
    }
    return ids;
  }

  /**
   * Keeps the higher AUTO_INCREMENT counter. It precedes the commit, and is harmless without it.
   */
  void adjustCounter(TableRegistry tables) {
    if (target.def().autoIncrementColumn() >= 0) {
      long next =
          AutoIncrementSequence.max(
              tables.nextAutoIncrement(target.id()), tables.nextAutoIncrement(recycled.id()));
      tables.of(partitioned() ? target : recycled).advanceAutoIncrement(_ -> next);
    }
  }
}
