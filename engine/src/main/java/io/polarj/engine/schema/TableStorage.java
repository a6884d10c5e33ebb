package io.polarj.engine.schema;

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

  public TableStorage withStructure(IndexStructure value) {
    return new TableStorage(value);
  }

  /** The table with this storage. */
  public TableDef applyTo(TableDef table) {
    return table.withExtension(TableStorage.class, equals(DEFAULT) ? null : this);
  }

  @Override
  public String feature() {
    return "ENGINE=XENGINE";
  }
}
