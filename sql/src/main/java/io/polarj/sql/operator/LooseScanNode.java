package io.polarj.sql.operator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * A loose index scan. Of each group of entries that agree in the index's first columns, it returns
 * only the matching rows that an aggregation above it needs: those with the lowest and the highest
 * value of the next column, or else any one. A row may be returned twice.
 *
 * @param access has a {@link GroupedKeyPlan}
 * @param descending whether the index stores the next column in descending order
 * @param filtersGroups whether the filter has the same result for all rows of a group
 */
public record LooseScanNode(
    TableAccess access, boolean lowest, boolean highest, boolean descending, boolean filtersGroups)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    Supplier<GroupedKeyPlan.Group> groups =
        ((GroupedKeyPlan) access.keys())
            .groups(
                Execution.NO_ROW,
                execution,
                access.reverse(),
                access.probe(execution, Execution.NO_ROW));
    Deque<Object[]> rows = new ArrayDeque<>();
    return RowSource.of(() -> {
      while (rows.isEmpty()) {
        GroupedKeyPlan.Group group = groups.get();
        if (group == null) {
          return null;
        }
        read(group, execution, rows);
      }
      return rows.poll();
    });
  }

  private void read(GroupedKeyPlan.Group group, Execution execution, Deque<Object[]> rows) {
    boolean needsEnds = lowest || highest;
    if (group.entry() != null && (filtersGroups || !needsEnds)) {
      Object[] any = access.matching(group.entry(), Execution.NO_ROW, execution);
      if (any == null && filtersGroups) {
        return;
      }
      if (any != null && !needsEnds) {
        rows.add(any);
        return;
      }
    }
    Object[] low = lowest ? access.first(execution, group.ranges(true), descending) : null;
    if (low != null) {
      rows.add(low);
    }
    // A group that has only NULLs still needs a row.
    if (low == null || highest) {
      Object[] high = access.first(execution, group.ranges(false), highest && !descending);
      if (high != null) {
        rows.add(high);
      }
    }
  }

  @Override
  public String label() {
    return access.label();
  }

  @Override
  public double estimatedRows() {
    return access.estimatedRows();
  }
}
