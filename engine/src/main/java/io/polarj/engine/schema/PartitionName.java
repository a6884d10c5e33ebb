package io.polarj.engine.schema;

/**
 * Marks the hidden table of a leaf of a {@link Partitioning}. That table has the name of the
 * partitioned table, but no name resolves to it.
 *
 * @param subpartition null without subpartitions
 */
public record PartitionName(String partition, String subpartition) implements TableExtension {
  /** The mark of a table, or null if it is not the hidden table of a leaf. */
  public static PartitionName of(TableDef table) {
    return table.extension(PartitionName.class);
  }

  @Override
  public String feature() {
    return "a partitioned table";
  }

  /** The name as EXPLAIN lists it. */
  @Override
  public String toString() {
    return subpartition == null ? partition : partition + "_" + subpartition;
  }
}
