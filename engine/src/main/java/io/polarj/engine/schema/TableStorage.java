package io.polarj.engine.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * How a table or a partition is stored. The ENGINE option does not decide that: releases up to 0.2
 * kept it as it was written, for tables that are all B+trees. Immutable.
 *
 * @param cold whether the last level of each LSM tree is in the cold store
 */
public record TableStorage(IndexStructure structure, boolean cold) implements TableExtension {
  /** The storage of a table without this extension. */
  public static final TableStorage DEFAULT = new TableStorage(IndexStructure.BTREE, false);

  public TableStorage {
    if (cold && structure != IndexStructure.LSM) {
      throw new IllegalArgumentException("only LSM trees can be cold");
    }
  }

  public static TableStorage of(TableDef table) {
    return Objects.requireNonNullElse(table.extension(TableStorage.class), DEFAULT);
  }

  /** The storage of a leaf of that table. */
  public static TableStorage of(TableDef table, Partition leaf) {
    return leaf.extensions().stream()
        .filter(TableStorage.class::isInstance)
        .map(TableStorage.class::cast)
        .findFirst()
        .orElseGet(() -> of(table));
  }

  /** Whether the table or any of its leaves is cold. */
  public static boolean anyCold(TableDef table) {
    Partitioning partitioning = Partitioning.of(table);
    return of(table).cold
        || (partitioning != null
            && partitioning.leaves().stream().anyMatch(leaf -> of(table, leaf).cold));
  }

  /** B+trees are never cold. */
  public TableStorage withStructure(IndexStructure value) {
    return new TableStorage(value, cold && value == IndexStructure.LSM);
  }

  /** The table with this storage. */
  public TableDef applyTo(TableDef table) {
    return table.withExtension(TableStorage.class, equals(DEFAULT) ? null : this);
  }

  /** The leaf of that table with this storage. It records only a difference from the table. */
  public Partition applyTo(TableDef table, Partition leaf) {
    List<TableExtension> extensions = new ArrayList<>(leaf.extensions());
    extensions.removeIf(TableStorage.class::isInstance);
    if (!equals(of(table))) {
      extensions.add(this);
    }
    return leaf.withExtensions(extensions);
  }

  /** The partitioned table whose leaf at that position has this storage. */
  public TableDef applyToLeaf(TableDef table, int position) {
    Partitioning old = Partitioning.of(table);
    return table.withExtension(
        Partitioning.class,
        old.withLeaves(leaf ->
            leaf == position ? applyTo(table, old.leaves().get(leaf)) : old.leaves().get(leaf)));
  }

  @Override
  public String feature() {
    return "ENGINE=XENGINE";
  }
}
