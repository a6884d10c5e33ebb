package io.polarj.engine.schema;

/** The policy of a table whose last partitions are B+trees and whose earlier ones are LSM trees. */
public record Archiving(int hotPartitions) implements TableExtension {
  public Archiving {
    if (hotPartitions < 1) {
      throw new IllegalArgumentException(
          "hotPartitions is " + hotPartitions + "; it must be positive");
    }
  }

  /** The policy of a table, or null. */
  public static Archiving of(TableDef table) {
    return table.extension(Archiving.class);
  }

  /** The structure that the leaf at a position should have. */
  public IndexStructure structureOf(Partitioning partitioning, int leaf) {
    int later = partitioning.partitions().size() - 1 - leaf / partitioning.leavesPerPartition();
    return later < hotPartitions ? IndexStructure.BTREE : IndexStructure.LSM;
  }

  @Override
  public String feature() {
    return "HOT_PARTITIONS";
  }
}
