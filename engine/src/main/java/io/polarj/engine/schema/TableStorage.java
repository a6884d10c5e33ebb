package io.polarj.engine.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * How a table or a partition is stored. The ENGINE option does not decide that: releases up to 0.2
 * kept it as it was written, for tables that are all B+trees. Immutable.
 */
public record TableStorage(IndexStructure structure) implements TableExtension {
  /** The storage of a table without this extension. */
  public static final TableStorage DEFAULT = new TableStorage(IndexStructure.BTREE);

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

  public TableStorage withStructure(IndexStructure value) {
    return new TableStorage(value);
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

  @Override
  public String feature() {
    return "ENGINE=XENGINE";
  }
}
