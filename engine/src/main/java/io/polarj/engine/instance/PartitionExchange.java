package io.polarj.engine.instance;

import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.schema.AutoIncrementSequence;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.table.TableRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * EXCHANGE PARTITION: a leaf's hidden table and an ordinary table swap their definitions and keep
 * their ids, files, storage and row layouts. The caller has checked that columns and indexes agree.
 */
record PartitionExchange(StoredTable table, int position, StoredTable leaf, StoredTable other) {

  /** The dictionary rows that commit the exchange. Older snapshots can read neither side. */
  List<StoredTable> rows(long version, long builtLsn) {
    TableDef def = TableStorage.of(other.def()).applyToLeaf(table.def(), position);
    Partitioning old = Partitioning.of(def);
    Partitioning changed =
        old.withLeaves(
            i -> i == position ? old.leaves().get(i).withTableId(other.id()) : old.leaves().get(i));
    return List.of(
        table
            .withDef(
                TableDefinitions.with(
                    def.withExtension(Partitioning.class, changed),
                    def.id(),
                    version,
                    def.indexes()))
            .withBuiltLsn(_ -> true, builtLsn),
        redefined(other, leaf.def(), version).withBuiltLsn(_ -> true, builtLsn),
        redefined(leaf, other.def(), version).withBuiltLsn(_ -> true, builtLsn));
  }

  /**
   * Indexes are matched by name, because the two tables may have them in different orders. Each
   * keeps the format of its keys.
   */
  static StoredTable redefined(StoredTable storage, TableDef def, long version) {
    List<String> names = storage.def().indexes().stream().map(PartitionExchange::key).toList();
    List<StoredTable.StoredIndex> trees = new ArrayList<>();
    List<IndexDef> indexes = new ArrayList<>();
    for (IndexDef index : def.indexes()) {
      int stored = names.indexOf(key(index));

      trees.add(storage.indexes().get(stored));
      indexes.add(
          TableDefinitions.withId(
              KeyVersions.like(storage.def().indexes().get(stored), index),
              trees.getLast().indexId()));
    }
    TableDef stored = TableStorage.of(storage.def()).applyTo(def);
    return new StoredTable(
        TableDefinitions.with(stored, storage.id(), version, indexes), trees, storage.layout());
  }

  private static String key(IndexDef index) {
    return index.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Raises the AUTO_INCREMENT counters above the rows that each side receives, and to that of the
   * ordinary table, which thus reuses no value. It precedes the commit, and is harmless without it.
   */
  void adjustCounters(TableRegistry tables) {
    if (table.def().autoIncrementColumn() >= 0) {
      long received =
          AutoIncrementSequence.max(
              tables.of(other).peekAutoIncrement(),
              new TableContents(tables.of(other).data()).lowestAutoIncrement());
      tables.of(table).advanceAutoIncrement(_ -> received);
      new TableContents(tables.of(leaf).data()).resetAutoIncrement(received);
    }
  }
}
