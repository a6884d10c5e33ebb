package io.polarj.engine.dictionary;

import io.polarj.engine.codec.RowLayout;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A table as stored in the dictionary: its definition and the roots of its trees. {@code indexes}
 * is parallel to the definition's indexes. The tablespace has the table's id. Immutable.
 */
public record StoredTable(TableDef def, List<StoredIndex> indexes, RowLayout layout) {
  /** The index is valid for snapshots at or above {@code builtLsn}. */
  public record StoredIndex(long indexId, int rootPageNo, long builtLsn) {}

  public StoredTable {
    indexes = List.copyOf(indexes);
    if (indexes.size() != def.indexes().size()) {
      throw new IllegalArgumentException(
          def.indexes().size() + " indexes with " + indexes.size() + " trees");
    }
  }

  /** A table without earlier row versions. */
  public StoredTable(TableDef def, List<StoredIndex> indexes) {
    this(def, indexes, RowLayout.longColumnsLast(def.columns()));
  }

  public long id() {
    return def.id();
  }

  /** The table's id, followed by those of its leaves if it is partitioned. */
  public List<Long> withLeafIds() {
    return Partitioning.withLeafIds(def);
  }

  public int spaceId() {
    return Math.toIntExact(def.id());
  }

  /**
   * The rows are valid for snapshots from this LSN on. That covers a partitioned table's leaves.
   */
  public long builtLsn() {
    return indexes.getFirst().builtLsn();
  }

  /**
   * Raises each index's {@code builtLsn} to that of the same index in one of the table's leaves.
   */
  public StoredTable builtNoEarlierThan(StoredTable leaf) {
    List<StoredIndex> raised = new ArrayList<>();
    for (int i = 0; i < indexes.size(); i++) {
      StoredIndex own = indexes.get(i);
      long lsn = Math.max(own.builtLsn(), leaf.indexes.get(i).builtLsn());
      raised.add(new StoredIndex(own.indexId(), own.rootPageNo(), lsn));
    }
    return new StoredTable(def, raised, layout);
  }

  /** Sets {@code builtLsn} for the selected indexes. */
  public StoredTable withBuiltLsn(Predicate<StoredIndex> selected, long lsn) {
    List<StoredIndex> changed =
        indexes.stream()
            .map(i -> selected.test(i) ? new StoredIndex(i.indexId(), i.rootPageNo(), lsn) : i)
            .toList();
    return new StoredTable(def, changed, layout);
  }

  public StoredTable withDef(TableDef value) {
    return new StoredTable(value, indexes, layout);
  }
}
