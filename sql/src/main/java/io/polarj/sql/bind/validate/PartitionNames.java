package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.PartitionError;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Resolves the names of partitions and subpartitions, which are not case-sensitive. */
public final class PartitionNames {
  private PartitionNames() {}

  /** The leaves of a PARTITION clause, or null if there are no names. Throws 1735 and 1747. */
  public static BitSet leaves(TableDef table, List<String> names) {
    if (names.isEmpty()) {
      return null;
    }
    Partitioning partitioning = Partitioning.of(table);
    if (partitioning == null) {
      throw PartitionError.PARTITION_CLAUSE_ON_NONPARTITIONED.with();
    }
    Set<String> wanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    wanted.addAll(names);
    BitSet leaves = new BitSet();
    for (int leaf = 0; leaf < partitioning.leaves().size(); leaf++) {
      for (String name :
          List.of(partitioning.nameOf(leaf).partition(), partitioning.leaves().get(leaf).name())) {
        if (wanted.contains(name)) {
          known.add(name);
          leaves.set(leaf);
        }
      }
    }
    for (String name : names) {
      if (!known.contains(name)) {
        throw PartitionError.UNKNOWN_PARTITION.with(name, table.name());
      }
    }
    return leaves;
  }
}
