package io.polarj.engine.api;

import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * What a {@link TableChange} does to partitions, beyond what the new definition says. There, a leaf
 * with a table id keeps its rows, and a leaf without one is created. Leaves that it omits are
 * dropped, and so are the table's own rows if it was not partitioned.
 *
 * @param placement gives the new leaf of each dropped row, after its conversion, and may throw.
 *     Writers wait while rows are moved. If it is null, the rows are discarded.
 * @param rebuilt the table ids of the kept leaves that are copied online, each into the storage
 *     that its new definition describes
 */
public record PartitionChange(ToIntFunction<Object[]> placement, Set<Long> rebuilt) {
  public static final PartitionChange NONE = new PartitionChange(null, Set.of());

  public PartitionChange {
    rebuilt = Set.copyOf(rebuilt);
  }

  public static PartitionChange moving(ToIntFunction<Object[]> placement) {
    return new PartitionChange(placement, Set.of());
  }

  public static PartitionChange rebuilding(Set<Long> tableIds) {
    return new PartitionChange(null, tableIds);
  }
}
