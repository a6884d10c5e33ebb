package io.polarj.sql.exec.write;

import io.polarj.engine.api.Table;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.plan.partition.PartitionFunction;
import io.polarj.sql.plan.partition.Partitioner;
import java.util.BitSet;

/**
 * Sends the rows of one statement to their partitions.
 *
 * @param partitioner null if the table is not partitioned
 * @param named the leaves of the statement's PARTITION clause, or null
 */
record Placement(Partitioner partitioner, BitSet named, Execution execution) {
  static Placement of(TableDef table, BitSet named, Execution execution) {
    return new Placement(
        Partitioner.of(table, BindInputs.of(execution.session())), named, execution);
  }

  /** The table in the form that accepts new rows. */
  Table writable(Table table) {
    return partitioner == null
        ? table
        : table.placedBy(this::leafOf, row -> partitioner.rangeKey(row, execution));
  }

  /** The part of the table that can hold a key of a unique index, so that no other is locked. */
  Table holding(Table table, IndexDef unique, Object[] key) {
    return partitioner == null || unique.columns().isEmpty()
        ? table
        : table.partitions(partitioner.leavesOf(unique, key, execution), false);
  }

  private int leafOf(Object[] row) {
    int leaf = partitioner.leafOf(row, execution);
    if (leaf == PartitionFunction.NONE) {
      throw new ConstraintViolation(
          PartitionError.NO_PARTITION_FOR_GIVEN_VALUE, partitioner.describe(row, execution));
    }
    if (named != null && !named.get(leaf)) {
      throw new ConstraintViolation(PartitionError.ROW_DOES_NOT_MATCH_GIVEN_PARTITION_SET);
    }
    return leaf;
  }
}
